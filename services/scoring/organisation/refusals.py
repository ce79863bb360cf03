"""Errors for reporting facts about an organisation."""

from shared.refusal import Forbidden, Refused


class WrongOrganisationKind(Refused, code="other-kind-of-organisation"):
    """The organisation cannot be reported here, because this part of the evaluation sheet covers another kind (legal form)."""

    status = 422
    param_names = ("organisation", "kind")


class ConflictingValuesInOneReport(Refused, code="said-twice"):
    """The reported data is rejected, because it gives two different values for the same fact from the same source."""

    status = 422
    param_names = ("organisation", "fact")


class ReportedDataDoesNotMatchYear(Refused, code="misplaced-fact"):
    """The reported fact is rejected, because its year or dates do not fit the year that is being evaluated.

    Either it belongs to another year, or it says that the organisation did not exist in the evaluated year.
    """

    status = 422
    param_names = ("organisation", "fact", "period")


class OnlyEvaluatorMayAssumeValues(Forbidden, code="assumed-by-others"):
    """Only the evaluating authority may enter an assumed value for a fact that is missing or contradictory."""

    param_names = ("organisation", "fact")


class OrganisationExcludedFromEvaluation(Refused, code="left-out-counts-nowhere"):
    """The organisation is excluded from the evaluation, so changing its facts cannot affect the scores."""

    param_names = ("organisation",)


class SameFileAlreadyBeingImported(Refused, code="import-under-way"):
    """The same file is already being imported. Retry later to get the result of that import."""

    param_names = ("file",)
    default_retry_after = 10


class ImportFileHasInvalidRows(Refused, code="wrong-file"):
    """The file has invalid rows, so nothing was imported. Each error is listed with its cell."""

    status = 422
    param_names = ("problems",)


class OrganisationFormHasInvalidValues(Refused, code="wrong-cells"):
    """Some values entered in the form for an organisation are invalid. Each error is listed with its field."""

    status = 422
    field = "/cells"


class ScopeNotInEdition(Refused):
    """A fact that would leave an organisation out of the scores is rejected: this evaluation's rules count every organisation."""

    param_names = ("organisation",)
