"""Errors shared by all parts of the scoring service."""

from shared.refusal import Forbidden, NotFound, Refused


class NotYourOrganisation(Forbidden):
    """A user with the reporter role may see and report on only the organisations named in their role grants."""

    param_names = ("organisation",)


class TextHasUnprintableCharacters(Refused, ValueError, code="cant-be-printed"):
    """A text has characters that the documents' font cannot print.

    It is also a ValueError, so that pydantic reports which field is invalid.
    """

    status = 422


class StateBodyAlreadyRegistered(Refused, code="body-there"):
    """The state body cannot be registered, because a different one already has this business id (BIN)."""

    status = 422
    field = "/bin"
    param_names = ("name",)


class UnknownStateBody(NotFound, code="unknown-body"):
    """No state body with this id is registered."""


class UnknownEvaluation(NotFound):
    """There is no evaluation with this id."""


class UnknownEvaluationSheetRow(Refused, code="unknown-row"):
    """This part of the evaluation sheet has no row with this number that awards points."""

    status = 422
    param_names = ("rows",)


class UnknownOrganisation(NotFound):
    """No facts were reported for this organisation in this evaluation."""

    param_names = ("organisation",)


class ReportedDataProcessingFailed(Refused, code="cant-be-counted"):
    """Scores cannot be computed, because the facts reported for these organisations could not be added to the read model.

    They are left out of the scores until an operator fixes the problem.
    """

    param_names = ("organisations",)


class ReadModelNotUpToDate(Refused, code="view-behind"):
    """Scores cannot be computed yet, because the read model lacks some reported facts. It catches up by itself, so retry."""

    param_names = ("organisations",)
    default_retry_after = 1
    is_temporary = True
