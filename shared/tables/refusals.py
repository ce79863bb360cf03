"""Errors raised when a table cannot be imported. They concern the whole file, a heading or a cell."""

from shared.refusal import Refused


class Unimportable(Refused):
    """The base class of all errors in the content of an uploaded table."""

    status = 422


class NoTable(Unimportable):
    """The file is neither an XLSX workbook nor CSV. Old .xls files and password-protected workbooks are not
    supported.
    """


class UnsafeWorkbook(Unimportable):
    """The workbook would unpack to an excessive size or has content that no real workbook needs, so it is not
    unpacked.
    """

    param_names = ("megabytes",)


class BrokenTable(Unimportable):
    """The file is damaged and cannot be read to the end."""


class UnknownEncoding(Unimportable):
    """The text is not UTF-8, UTF-16 with a byte order mark, or KZ-1048 (cp1251 with Kazakh letters)."""


class TwoEncodings(Unimportable):
    """Only part of the text is UTF-8, as when files with different encodings were concatenated."""


class StrictWorkbook(Unimportable):
    """The workbook is in the Strict Open XML format, which is not supported."""


class TooManyRows(Unimportable):
    """The file has more rows than one import takes."""

    param_names = ("rows",)


class TooLargeToCheck(Unimportable):
    """Validating the table exceeded the memory or time limit."""


class TooManyProblems(Unimportable):
    """The table has so many errors that validation stopped early."""

    param_names = ("problems",)


class UnknownHeading(Unimportable):
    """A column has an unknown heading, so its values would be lost."""


class RepeatedHeading(Unimportable):
    """Two columns have the same heading."""

    param_names = ("other",)


class AlsoInParts(Unimportable):
    """The spreadsheet has the same data both in one column and split into several, such as a full name and a surname.

    It is unclear which columns to use.
    """

    param_names = ("other",)


class MissingColumns(Unimportable):
    """The spreadsheet lacks some required columns."""

    param_names = ("columns",)


class MergedCells(Unimportable):
    """Cells are merged. A merged range holds one value, which leaves the other rows without one."""


class CellWithoutHeading(Unimportable):
    """A cell has a value, but its column has no heading."""


class TooManyColumns(Unimportable):
    """A row has values in more columns than the import allows."""

    param_names = ("columns",)


class CellTooLong(Unimportable):
    """The cell has more text than a cell of a spreadsheet program holds."""

    param_names = ("characters",)


class ControlCharacter(Unimportable):
    """The cell contains an invisible control character, such as NUL."""


class EmptyCell(Unimportable):
    """A required cell is empty."""


class UnclearQuotes(Unimportable):
    """A quoted CSV cell has an inner quote that is not doubled, or has no closing quote."""


class FormulaInCell(Unimportable):
    """The cell contains a formula. Only values are imported, because a formula's result depends on the program."""


class ErrorInCell(Unimportable):
    """The cell shows an error of the spreadsheet program, such as #N/A."""


class DigitsLost(Unimportable):
    """The number lost digits: it was saved in a form like 9.9E+11, or is too long for a numeric cell."""


class NoDay(Unimportable):
    """The cell is not a valid date."""


class NotAnAmount(Unimportable):
    """The cell is not an amount in tenge with at most two decimals."""


class NoCount(Unimportable):
    """The cell is not a non-negative whole number."""
