"""Errors specific to lists of benefit recipients. Errors common to all spreadsheets are in `shared.tables.refusals`."""

from shared.refusal import Forbidden, Refused
from shared.tables.refusals import TableImportError


class NoIinInRow(TableImportError):
    """The row has no IIN. It may not describe a person at all, but be a subtitle, a total or a signature."""


class BinInsteadOfIin(TableImportError, code="no-day-of-birth"):
    """The number's fifth digit shows that it is an organisation's BIN."""


class AccountInUnreadColumn(TableImportError):
    """The row's only bank account is in a column that is not read, so the person would be listed without one."""


class SumDiffersFromAct(TableImportError):
    """The row states another sum than the act gives. The row's sum would not be paid."""

    param_names = ("stated", "given")


class MciDiffersFromAct(TableImportError):
    """The row states another multiple of the monthly calculation index than the act gives."""

    param_names = ("stated", "given")


class SumCannotBeCompared(TableImportError):
    """The table states sums, but the act's sum is not fixed, or depends on an index that has not been entered."""


class DuplicateIinWithDifferentDetails(TableImportError, code="listed-twice"):
    """An earlier row has the same IIN with a different name or bank account."""

    param_names = ("earlier",)


class InvalidRecipientSpreadsheet(Refused, code="wrong-list"):
    """The spreadsheet of benefit recipients has errors, so no one was imported. Each error is listed with its cell."""

    status = 422
    field = "/table"
    param_names = ("problems",)


class RecipientListNotUploaded(Refused, code="nobody-proposed"):
    """The application needs a list of benefit recipients, but none has been uploaded yet."""


class RecipientListAlreadyUploaded(Refused, code="another-list"):
    """A list of benefit recipients was already uploaded for this application."""


class RecipientListImportIncomplete(Refused, code="list-incomplete"):
    """The import of the list of benefit recipients was interrupted. Send the same file again to resume it."""

    is_temporary = True


class PersonNotOnRecipientList(Refused, code="not-on-the-list"):
    """The list of benefit recipients has no person with this IIN."""

    status = 422
    field = "/number"


class RecipientAlreadyExcluded(Refused, code="struck-already"):
    """This person was already excluded from the list of benefit recipients."""


class ListNamesUploader(Forbidden):
    """The list of benefit recipients names the official who uploads it."""


class NoEarlierRecipientList(Refused):
    """The case succeeds no case that has a complete list of benefit recipients."""
