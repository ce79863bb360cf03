"""Errors for commands that record a circumstance of a benefit recipient."""

from shared.refusal import Refused
from shared.tables.refusals import Unimportable


class TooLongAgo(Refused):
    """The date is too long ago, probably a mistyped year or a date of birth.

    It would turn all past payments into a debt.
    """

    status = 422
    field = "/since"


class WrongRegistry(Refused):
    """The registry table has invalid rows. Each is listed with its cell, and no payments were stopped."""

    status = 422
    field = "/table"
    param_names = ("problems",)


class OfAnotherGround(Unimportable):
    """The heading of the date column does not match the chosen ground: only one of the two refers to deaths."""
