"""Why a table of people can't be taken, beside what may be wrong with any table."""

from shared.refusal import Refused
from shared.tables.refusals import Unimportable


class NoIinInRow(Unimportable):
    """The row lacks somebody's IIN, or is about nobody: a subtitle, a total, a signature."""


class NoDayOfBirth(Unimportable):
    """The IIN begins with no day on which anybody can have been born: it is mistyped, or a BIN."""


class ListedTwice(Unimportable):
    """The same IIN stands in an earlier row too, with another name or account."""

    param_names = ("earlier",)


class WrongList(Refused):
    """People of the table can't be taken; each is listed with its cell, and nobody was taken."""

    status = 422
    field = "/table"
    param_names = ("problems",)


class NobodyProposed(Refused):
    """The application is for the people on a list, and there is none yet."""


class AnotherList(Refused):
    """The application has a list already."""


class ListIncomplete(Refused):
    """The list broke off while it was taken: it is gone on with by sending the same file again."""

    is_temporary = True


class NotOnTheList(Refused):
    """Nobody with this IIN is on the list."""

    status = 422
    field = "/number"


class StruckAlready(Refused):
    """This person was struck from the list before."""
