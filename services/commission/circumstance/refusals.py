"""Why a circumstance isn't taken."""

from shared.refusal import Refused
from shared.tables.refusals import Unimportable


class TooLongAgo(Refused):
    """A mistyped year, or a day of birth: it would make all that was ever paid a debt."""

    status = 422
    field = "/since"


class WrongRegistry(Refused):
    """Rows of the table can't be taken; each is listed with its cell, and nothing was stopped."""

    status = 422
    field = "/table"
    param_names = ("problems",)


class OfAnotherGround(Unimportable):
    """The heading of its days tells of deaths and another ground was chosen, or the other way round."""
