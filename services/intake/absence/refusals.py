"""Errors raised when an executor's absence or return cannot be recorded."""

from shared.refusal import Refused


class ActsForThemselves(Refused):
    """An executor cannot be their own deputy."""

    status = 422
    field = "/deputy"


class BackBeforeAway(Refused):
    """The absence would end before it began."""

    status = 422
    field = "/until"
    param_names = ("since",)


class AwayAlready(Refused):
    """Another absence of the same person covers some of these days."""

    param_names = ("since", "until")


class NotAway(Refused):
    """No absence of this person covers that day."""

    param_names = ("day",)
