"""Errors raised when an official asks outside agencies about an applicant, or when an agency answers."""

from shared.refusal import Forbidden, NotFound, Refused


class QuestionDoesNotApply(Refused):
    """This question to outside agencies does not apply to the case.

    For example, it is meant for another kind of applicant, or it asks about a fee that is already paid.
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
