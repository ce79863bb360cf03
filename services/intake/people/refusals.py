"""Errors specific to lists of benefit recipients. Errors common to all spreadsheets are in `shared.tables.refusals`."""

from shared.refusal import Refused
from shared.tables.refusals import Unimportable


class NoIinInRow(Unimportable):
    """The row has no IIN. It may not describe a person at all, but be a subtitle, a total or a signature."""


class NoDayOfBirth(Unimportable):
    """The IIN does not begin with a possible date of birth. It is mistyped, or it is a BIN."""


class ListedTwice(Unimportable):
    """An earlier row has the same IIN with a different name or bank account."""

    param_names = ("earlier",)


class WrongList(Refused):
    """The spreadsheet of benefit recipients has errors, so no one was imported. Each error is listed with its cell."""

    status = 422
    field = "/table"
    param_names = ("problems",)


class NobodyProposed(Refused):
    """The application needs a list of benefit recipients, but none has been uploaded yet."""


class AnotherList(Refused):
    """A list of benefit recipients was already uploaded for this application."""


class ListIncomplete(Refused):
    """The import of the list of benefit recipients was interrupted. Send the same file again to resume it."""

    is_temporary = True


class NotOnTheList(Refused):
    """The list of benefit recipients has no person with this IIN."""

    status = 422
    field = "/number"


class StruckAlready(Refused):
    """This person was already excluded from the list of benefit recipients."""
