"""Errors of reporting on an obligation and reviewing it."""

from shared.refusal import Refused


class UnknownObligationReview(Refused):
    """The grant has no such obligation, or an earlier review of it is still open."""


class ObligationInOtherState(Refused):
    """The review's `state` does not allow this command."""

    param_names = ("state",)


class ReportPeriodNotBegun(Refused):
    """The period that the report covers begins on `since`."""

    is_temporary = True
    param_names = ("since",)


class ObligationReportEmpty(Refused):
    """The report has no answer, text or file."""

    status = 422
    field = "/text"


class ObligationReportChanged(Refused):
    """The report was replaced after the executor had read it."""


class ReportShowsBreach(Refused):
    """By the act's condition, the report's answers are a breach."""


class ReportShowsNoBreach(Refused):
    """By the act's condition, the report's answers are no breach. Any other breach needs `beyond_calculation`."""


class NothingLeftToReturn(Refused):
    """All that the report's answers ask back has been returned or demanded already."""


class ExtensionNotLater(Refused):
    """The new last day must lie from `earliest` to `latest`."""

    status = 422
    field = "/until"
    param_names = ("earliest", "latest")
