"""Errors of asking and answering questions."""

from shared.refusal import Forbidden, NotFound, Refused


class QuestionDoesNotApply(Refused):
    """Agencies cannot be asked this question: it does not fit the kind of applicant, or the case has no unconfirmed fee to ask
    about.
    """

    field = "/question"


class NoAgencyAnswersQuestion(Refused):
    """The question about the applicant cannot be asked, because no outside agency answers it for the case's procedure."""

    field = "/question"


class UnknownQuestion(NotFound):
    """The case does not exist in the agency's procedures, or it has no question with this id."""


class QuestionIsForOtherAgencies(Forbidden):
    """The operator has not allowed this agency to answer this kind of question."""


class QuestionAlreadyAnswered(Refused):
    """The agency's answer cannot be recorded, because the agency has already given a different answer to this question."""

    field = "/answer"


class QuestionClosed(Refused):
    """The question can no longer be answered, because its case has ended or was annulled."""
