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
    """A list item does not have the colon-separated parts that the column requires."""


class DateOutsideReportingYear(TableImportError, code="outside-period"):
    """A date must be within the reporting year but is not."""

    param_names = ("period",)


class DateLaterThanReportDate(TableImportError, code="after-its-date"):
    """A date inside a reported fact, such as a payment date, is later than the "as of" date of the report."""

    param_names = ("date",)


class SameDataReportedInEarlierRow(TableImportError, code="reported-twice"):
    """An earlier row already reports the same fact for the same organisation."""

    param_names = ("earlier",)


class OrganisationDetailsDifferBetweenRows(TableImportError, code="described-otherwise"):
    """An earlier row has the same business id (BIN) but a different organisation name, kind or region."""

    param_names = ("earlier",)
