"""Why a table can't be taken: of the whole file, of a heading, of a cell."""

from shared.refusal import Refused


class Unimportable(Refused):
    """Something in the file isn't as it has to be; the base of the reasons."""

    status = 422


class NoTable(Unimportable):
    """The file is neither an XLSX workbook nor a table as text (CSV); an old .xls or one under a password isn't either."""


class UnsafeWorkbook(Unimportable):
    """The workbook unpacks to more than anybody fills in, or holds what no workbook needs; it isn't unpacked."""

    param_names = ("megabytes",)


class BrokenTable(Unimportable):
    """The file can't be read to its end as what it says it is."""


class UnknownEncoding(Unimportable):
    """The text is neither UTF-8, UTF-16 with its mark, nor the Kazakh KZ-1048 (cp1251 with the Kazakh letters)."""


class TwoEncodings(Unimportable):
    """The text is UTF-8 in part only, as when files were joined that had been saved differently."""


class StrictWorkbook(Unimportable):
    """The workbook is of the kind «Strict Open XML», which few programs read."""


class TooManyRows(Unimportable):
    """The file has more rows than one import takes."""

    param_names = ("rows",)


class TooLargeToCheck(Unimportable):
    """The check would take more memory or time than any table that people fill in."""


class TooManyProblems(Unimportable):
    """So much is wrong that the rest wasn't looked at."""

    param_names = ("problems",)


class UnknownHeading(Unimportable):
    """A column has a heading that says nothing to us, so its values would be lost."""


class RepeatedHeading(Unimportable):
    """Two columns have the same heading."""

    param_names = ("other",)


class AlsoInParts(Unimportable):
    """A column stands beside others that are its parts, so it isn't clear which count."""

    param_names = ("other",)


class MissingColumns(Unimportable):
    """Columns are missing that every row needs."""

    param_names = ("columns",)


class MergedCells(Unimportable):
    """Merged cells hold one value, so the rows beside it have none."""


class CellWithoutHeading(Unimportable):
    """A value stands in a column that has no heading."""


class TooManyColumns(Unimportable):
    """A value stands farther to the right than any table goes."""

    param_names = ("columns",)


class CellTooLong(Unimportable):
    """The cell has more text than a cell of a spreadsheet program holds."""

    param_names = ("characters",)


class ControlCharacter(Unimportable):
    """The cell has a character that nobody sees nor types, such as NUL."""


class EmptyCell(Unimportable):
    """Every row needs this value."""


class UnclearQuotes(Unimportable):
    """A cell in quotation marks has others within that aren't doubled, or none at its end."""


class FormulaInCell(Unimportable):
    """A formula's result depends on the program that last opened the file; only values are imported."""


class ErrorInCell(Unimportable):
    """The cell shows an error of the spreadsheet program, such as #N/A."""


class DigitsLost(Unimportable):
    """The number was kept as something like 9.9E+11 or has more digits than a number cell holds."""


class NoDay(Unimportable):
    """The cell holds no day of the calendar."""


class NotAnAmount(Unimportable):
    """The cell holds no amount in tenge, or more than two digits after the point."""


class NoCount(Unimportable):
    """The cell holds no whole number from 0."""
