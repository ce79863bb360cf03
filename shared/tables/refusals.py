"""Errors raised when a table cannot be imported. They concern the whole file, a heading or a cell."""

from shared.refusal import Refused


class TableImportError(Refused, code="unimportable"):
    """The base class of all errors in the content of an uploaded table."""

    status = 422


class UnsupportedTableFileFormat(TableImportError, code="no-table"):
    """The file is neither an XLSX workbook nor CSV. Old .xls files and password-protected workbooks are not
    supported.
    """


class UnsafeWorkbook(TableImportError):
    """The workbook would unpack to an excessive size or has content that no real workbook needs, so it is not
    unpacked.
    """

    param_names = ("megabytes",)


class TableFileDamaged(TableImportError, code="broken-table"):
    """The file is damaged and cannot be read to the end."""


class UnknownEncoding(TableImportError):
    """The text is not UTF-8, UTF-16 with a byte order mark, or KZ-1048 (cp1251 with Kazakh letters)."""


class MixedTextEncodings(TableImportError, code="two-encodings"):
    """Only part of the text is UTF-8, as when files with different encodings were concatenated."""


class TextEndsInsideLetter(TableImportError):
    """The UTF-8 text ends in the middle of a letter, so the rest of the file is missing."""


class StrictXlsxFormatNotSupported(TableImportError, code="strict-workbook"):
    """The workbook is in the Strict Open XML format, which is not supported."""


class TooManyRows(TableImportError):
    """The file has more rows than one import takes."""

    param_names = ("rows",)


class TableTooLargeToValidate(TableImportError, code="too-large-to-check"):
    """Validating the table exceeded the memory or time limit."""


class TooManyTableErrors(TableImportError, code="too-many-problems"):
    """The table has so many errors that validation stopped early."""

    param_names = ("problems",)


class UnknownHeading(TableImportError):
    """The submitted form is rejected, because one of its fields matches no column of the table and its value would be lost."""


class MisspeltHeading(TableImportError):
    """A column heading in the uploaded table looks like a misspelling of an expected column that is missing.

    Ignoring it would lose that column.
    """

    param_names = ("column",)


class DittoMarkNotResolved(TableImportError, code="ditto-mark"):
    """A cell of the uploaded table says "as above", but its column does not allow that, or the cell above is empty."""


class RepeatedHeading(TableImportError):
    """Two columns have the same heading."""

    param_names = ("other",)


class BothCombinedAndSplitColumnsPresent(TableImportError, code="also-in-parts"):
    """The spreadsheet has the same data both in one column and split into several, such as a full name and a surname.

    It is unclear which columns to use.
    """

    param_names = ("other",)


class MissingColumns(TableImportError):
    """The spreadsheet lacks some required columns."""

    param_names = ("columns",)


class MergedCells(TableImportError):
    """Cells are merged. A merged range holds one value, which leaves the other rows without one."""


class CellWithoutHeading(TableImportError):
    """A cell has a value, but its column has no heading, and the value seems to belong to another column."""


class TooManyColumns(TableImportError):
    """A row has values in more columns than the import allows."""

    param_names = ("columns",)


class CellTooLong(TableImportError):
    """A cell of the uploaded table has more text than a spreadsheet program allows in one cell."""

    param_names = ("characters",)


class ControlCharacterInCell(TableImportError, code="control-character"):
    """The cell contains an invisible control character, such as NUL."""


class EmptyCell(TableImportError):
    """A required cell is empty."""


class InvalidCsvQuoting(TableImportError, code="unclear-quotes"):
    """A quoted CSV cell has an inner quote that is not doubled, or has no closing quote."""


class RowInsideCell(TableImportError):
    """A cell of several lines holds what looks like another row, as happens after a stray quotation mark in a CSV file."""


class RowAboveHeadings(TableImportError):
    """A row of data stands above the header row, as happens when a table is sorted together with its headings."""


class FormulaInCell(TableImportError):
    """The cell contains a formula. Only values are imported, because a formula's result depends on the program."""


class ErrorInCell(TableImportError):
    """The cell shows an error of the spreadsheet program, such as #N/A."""


class NumberLostDigitsInSpreadsheet(TableImportError, code="digits-lost"):
    """The number lost digits: it was saved in a form like 9.9E+11, or is too long for a numeric cell."""


class CellIsNotValidDate(TableImportError, code="no-day"):
    """The cell is not a valid date."""


class CellIsNotMoneyAmount(TableImportError, code="not-an-amount"):
    """The cell is not an amount in tenge with at most two decimals."""


class CellIsNotWholeNumber(TableImportError, code="no-count"):
    """The cell is not a non-negative whole number."""
