"""Errors of asking and answering questions."""

from shared.refusal import Forbidden, NotFound, Refused


class QuestionDoesNotApply(Refused):
    """The question does not apply to this kind of applicant, or it asks about a fee and the case has no unconfirmed fee."""

    field = "/question"


class NoAgencyAnswersQuestion(Refused):
    """No agency answers this question for the case's procedure."""

    field = "/question"


class UnknownQuestion(NotFound):
    """The case does not exist in the agency's procedures, or it has no question with this id."""


class QuestionIsForOtherAgencies(Forbidden):
    """The operator has not allowed this agency to answer this kind of question."""


class QuestionAlreadyAnswered(Refused):
    """The agency has already given a different answer to this question."""

    field = "/answer"


class QuestionClosed(Refused):
    """The question can no longer be answered, because its case has ended or was annulled."""
