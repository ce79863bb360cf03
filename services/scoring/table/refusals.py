"""Errors specific to the import table of facts. Errors common to all tables are in shared.tables."""

from shared.tables.refusals import TableImportError


class TableHeadingRowMissing(TableImportError, code="no-headings"):
    """The file, or one of its visible non-empty sheets, has no heading row with a BIN column near the top."""


class NothingToImport(TableImportError):
    """The table has headings but no data rows."""


class IndicatorValueNotANumber(TableImportError, code="no-measure"):
    """An indicator's planned or reached value is not a number with at most six decimal places."""


class UnknownKeywordInCell(TableImportError, code="unknown-word"):
    """The cell does not hold one of the expected words."""

    param_names = ("expected",)


class InvalidDataSourceFormat(TableImportError, code="unclear-source"):
    """A source must be written as document, register or audit, then a colon and its reference."""


class DataSourceMissing(TableImportError, code="no-source"):
    """A reported fact names no source, such as a document.

    Its own source cell and the row's default source cell are empty.
    """


class ListItemMissingRequiredParts(TableImportError, code="not-in-parts"):
    """An item in a cell that holds a list lacks the required parts, which are separated by colons.

    For example, a payment needs a date and an amount: `2022-04-10: 1500000`.
    """


class DateOutsideReportingYear(TableImportError, code="outside-period"):
    """A date must be within the reporting year but is not."""

    param_names = ("period",)


class DateLaterThanReportDate(TableImportError, code="after-its-date"):
    """A reported payment, audit or submission is dated later than the report that mentions it."""

    param_names = ("date",)


class SameDataReportedInEarlierRow(TableImportError, code="reported-twice"):
    """An earlier row already reports the same fact for the same organisation."""

    param_names = ("earlier",)


class OrganisationDetailsDifferBetweenRows(TableImportError, code="described-otherwise"):
    """An earlier row has the same business id (BIN) but a different organisation name, kind or region."""

    param_names = ("earlier",)
