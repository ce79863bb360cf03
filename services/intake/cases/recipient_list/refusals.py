"""Errors specific to lists of benefit recipients. Errors common to all spreadsheets are in `shared.tables.refusals`."""

from shared.refusal import Forbidden, Refused
from shared.tables.refusals import TableImportError


class NoIinInRow(TableImportError):
    """The row has no IIN. It may not describe a person at all, but be a subtitle, a total or a signature."""


class BinInsteadOfIin(TableImportError, code="no-day-of-birth"):
    """The row has an organisation's BIN instead of a person's IIN. The number's fifth digit shows the difference."""


class AccountInUnreadColumn(TableImportError):
    """The row's only bank account is in a column that is not read, so the person would be listed without one."""


class SumDiffersFromAct(TableImportError):
    """The row's sum differs from the sum that the legal act gives each person. Only the act's sum would be paid."""

    param_names = ("stated", "given")


class MciDiffersFromAct(TableImportError):
    """The row states another multiple of the monthly calculation index than the act gives."""

    param_names = ("stated", "given")


class SumCannotBeCompared(TableImportError):
    """The table's sums cannot be checked: the act fixes no sum, or the year's monthly calculation index is not entered."""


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
    """A different list of benefit recipients cannot be uploaded, because this application already has one."""


class RecipientListImportIncomplete(Refused, code="list-incomplete"):
    """The import of the list of benefit recipients was interrupted. Send the same file again to resume it."""

    is_temporary = True


class PersonNotOnRecipientList(Refused, code="not-on-the-list"):
    """The person cannot be excluded, because the list of benefit recipients has nobody with this IIN."""

    status = 422
    field = "/number"


class RecipientAlreadyExcluded(Refused, code="struck-already"):
    """This person was already excluded from the list of benefit recipients."""


class ListNamesUploader(Forbidden):
    """An official cannot upload a list of benefit recipients that includes the official themselves."""


class NoEarlierRecipientList(Refused):
    """There is no list to copy, because this case replaces no earlier case with a fully imported list of recipients."""
