"""Errors raised when the register of cases is filtered or exported."""

from shared.refusal import Refused


class TooManyToExport(Refused):
    """More cases match than one export can hold. The export is refused, because a truncated file would give wrong totals."""

    status = 422
    param_names = ("found", "most")


class PeriodReversed(Refused, ValueError):
    """The filter is refused, because its period ends before it begins. An empty result would suggest that there were no cases."""

    status = 422
