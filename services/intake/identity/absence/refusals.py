"""Errors raised when an executor's absence or return cannot be recorded."""

from shared.refusal import Refused


class ExecutorCannotBeOwnDeputy(Refused, code="acts-for-themselves"):
    """The absent official was named as their own deputy, which is not allowed."""

    status = 422
    field = "/deputy"


class ReturnDateNotAfterAbsenceStart(Refused, code="back-before-away"):
    """The official's return date is not after the first day of the absence."""

    status = 422
    field = "/until"
    param_names = ("since",)


class AbsencePeriodsOverlap(Refused, code="away-already"):
    """The new absence overlaps an absence that is already recorded for the same official."""

    param_names = ("since", "until")


class ExecutorNotAbsent(Refused, code="not-away"):
    """The official has no recorded absence that includes the given day."""

    param_names = ("day",)
