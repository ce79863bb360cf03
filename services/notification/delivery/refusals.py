"""Errors of the command that records a hand-over."""

from shared.refusal import Refused


class HandOverDayImpossible(Refused):
    """The day is before the notice was made, or in the future."""

    status = 422
    field = "/on"
    param_names = ("first", "last")


class HandOverNeedsNote(Refused):
    """A failed delivery or a correction must say what happened."""

    status = 422
    field = "/note"


class HandOverAlreadyRecorded(Refused):
    """An official has recorded this notice already, and the command is no correction."""

    param_names = ("day",)
