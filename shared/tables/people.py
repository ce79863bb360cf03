"""Spreadsheets with one person per row: their column definitions and cell parsers.

The `reads` key of each column in people.yaml names one of the parsers here.
"""

import re
from collections.abc import Iterable
from decimal import Decimal
from functools import cache
from pathlib import Path
from typing import NamedTuple, Self

from pydantic import TypeAdapter

from shared.identity.number import Iin, parse_iin
from shared.refusal import Refused
from shared.tables.cells import CellValue, clean_text, read_iin_or_bin_digits, tenge, text
from shared.tables.check import TableErrorWithLocation, TableHasInvalidRows, TableValidationResult
from shared.tables.columns import ColumnDefinition, TableDefinition
from shared.tables.placeholders import is_placeholder_for_no_value
from shared.tables.refusals import ErrorInCell, TableImportError
from shared.tables.rows import TableRowReader
from shared.tables.sheets import UnreadableCell
from shared.texts.bundled_yaml import load_bundled_yaml
from shared.texts.pasted import remove_separators_from_pasted_number

NAME_COLUMN_CODES = ("name", "surname", "given-name", "patronymic")
_IIN_WITHOUT_LEADING_ZEROS_PATTERN = re.compile(r"([1-9]?(0[1-9]|1[0-2])|[1-9])(0[1-9]|[12][0-9]|3[01])[056][0-9]{5}")
"""Matches the IIN of a person born in 2000 to 2009 after a spreadsheet dropped its leading zeros.

Other short numbers are not padded: they more likely lack a digit, and one in eleven would pass as another person's IIN.
"""
_ROW_NUMBER_PATTERN = re.compile(r"[0-9\s.)]+")
_IBAN_PATTERN = re.compile(r"KZ[0-9]{5}[0-9A-Z]{13}")
_CYRILLIC_TO_LATIN = str.maketrans("АВЕКМНОРСТУХІ", "ABEKMHOPCTYXI")
"""Maps Cyrillic letters to the identical-looking Latin ones. An IBAN contains only Latin letters."""
_NAME_PATTERN = re.compile(r"(?=.*[^\W_])([^\W_]|[-–.,'’` ])+")
"""Matches a person's name.

Do not add a Unicode letter to the pattern's list of punctuation marks. The apostrophe ʼ, for example, counts as a
letter. It would match both alternatives of the pattern and cause catastrophic backtracking.
"""
_SPREADSHEET_ERROR_PATTERN = re.compile(r"#(N/A|Н/Д|[^\W\d][\w/]+[!?]|#+)")
"""Matches what a spreadsheet program writes into a CSV file for a failed formula, such as `#REF!`."""


class NoIinColumn(TableImportError):
    """The file, or a visible sheet with content, has no header row with an IIN column near its top."""


class TableContainsNoPeople(TableImportError, code="nobody-listed"):
    """The table has headings but no people."""


class KazakhLettersLostInEncoding(TableImportError, code="letters-lost"):
    """The text has question marks in place of Kazakh letters that its encoding could not store."""


class DigitInName(TableImportError):
    """A person's name in the uploaded table contains a digit, which suggests mixed-up columns or a note beside the name."""


class CellIsNotPersonName(TableImportError, code="no-name"):
    """A cell that should hold a person's name has no letters, or has symbols that a name cannot have, as in `#N/A`."""


class RowHiddenOrStruckThrough(TableImportError, code="row-set-aside"):
    """The row is hidden or struck through, so it is unclear whether the person should be included."""


class NameDiffersFromKnown(TableImportError, code="name-differs"):
    """The name in this row has no word in common with the name that is already stored for the row's IIN."""


class IinOutsideItsColumn(TableImportError):
    """An id number (IIN) in the uploaded table is outside the IIN column, so its person would be missed by the import.

    It is in a column without a heading, or in an unknown column of a row that has no other IIN.
    """


class CellIsNotKazakhIban(TableImportError, code="no-account"):
    """The cell is not a Kazakh IBAN, which is KZ, five digits, and thirteen letters or digits."""


class InvalidIbanCheckDigits(TableImportError, code="wrong-account"):
    """The IBAN's check digits are wrong, so at least one character is mistyped."""


class NameLocation(NamedTuple):
    """The sheet, cell and heading of a row's name, kept so that a later comparison with stored names can report the cell."""

    sheet: str | None = None
    cell: str | None = None
    heading: str | None = None

    @classmethod
    def from_row(cls, row: TableRowReader) -> Self:
        cell = row.get_cell_address(next((code for code in NAME_COLUMN_CODES if code in row.cells), "iin"))
        return cls(row.sheet, cell, row.headings.get_heading_above_cell(cell))


def reject_names_differing_from_stored(locations: Iterable[NameLocation]) -> None:
    """Raise TableHasInvalidRows with the error `name-differs` for each of these cells. Do nothing if there are none."""
    code = NameDiffersFromKnown.code()
    if problems := tuple(TableErrorWithLocation(at.sheet, at.cell, code, {}, at.heading) for at in locations):
        raise TableHasInvalidRows(TableValidationResult(0, problems))


def iin(cell: CellValue) -> Iin:
    """Read an IIN, restoring dropped leading zeros. The check digit confirms that they were restored correctly."""
    return parse_iin(read_iin_or_bin_digits(cell, _IIN_WITHOUT_LEADING_ZEROS_PATTERN))


def words(cell: CellValue) -> str:
    """Read a cell with optional text. A dash or a word such as «нет» (none) is read as an empty value."""
    value = clean_text(text(cell))
    if _SPREADSHEET_ERROR_PATTERN.fullmatch(value):
        raise ErrorInCell
    if re.search(r"\?[^\W\d]", value):
        raise KazakhLettersLostInEncoding
    return "" if is_placeholder_for_no_value(value) else value


def name(cell: CellValue) -> str:
    """Read a person's name or a part of it.

    A dash or a word such as «нет» (none) is read as an empty value. It is also dropped where it stands for the
    patronymic in a full name, unless it is capitalised, because then it can be a foreign name.
    """
    value = text(cell)
    parts = value.split()
    for start in range(2, len(parts))[-3:]:
        if not parts[-1].istitle() and is_placeholder_for_no_value(" ".join(parts[start:]), may_be_name=True):
            value = " ".join(parts[:start])
            break
    if is_placeholder_for_no_value(value, may_be_name=True):
        return ""
    if re.search(r"\d", value):
        raise DigitInName
    if "?" in value:
        raise KazakhLettersLostInEncoding
    if isinstance(cell, bool) or not _NAME_PATTERN.fullmatch(value):
        raise CellIsNotPersonName
    return value


def patronymic(cell: CellValue) -> str:
    """Read an optional patronymic.

    An abbreviation such as «б.о.» (none) is read as empty, but `Na` and `Х.` count as names.
    """
    value = text(cell)
    is_short_name = len(value) <= 3 and value.istitle() and value.rstrip(".").isalpha()
    return "" if is_placeholder_for_no_value(value, may_be_name=is_short_name or "?" in value) else name(cell)


def account(cell: CellValue) -> str:
    """Read a Kazakh IBAN and remove its spaces. A dash or a word such as «нет» (none) is read as an empty value."""
    iban = _compact_iban(words(cell))
    if iban and not _IBAN_PATTERN.fullmatch(iban):
        raise CellIsNotKazakhIban
    if iban and int("".join(str(int(char, 36)) for char in iban[4:] + iban[:4])) % 97 != 1:
        raise InvalidIbanCheckDigits
    return iban


def amount(cell: CellValue) -> Decimal | None:
    """Read a sum in tenge. Return None for a dash or a word such as «нет» (none), but not for zero."""
    is_nothing = isinstance(cell, str) and not re.search(r"\d", cell) and is_placeholder_for_no_value(cell)
    return None if is_nothing else tenge(cell)


def is_bank_account_number(cell: object) -> bool:
    """Return whether a cell holds nothing but something in the form of a Kazakh IBAN."""
    return isinstance(cell, str) and bool(_IBAN_PATTERN.fullmatch(_compact_iban(cell)))


def _compact_iban(value: str) -> str:
    return remove_separators_from_pasted_number(value).upper().translate(_CYRILLIC_TO_LATIN)


@cache
def load_people_table_definition() -> TableDefinition:
    """Return the definition of a table of people, loaded from people.yaml."""
    column_data = load_bundled_yaml(Path(__file__).with_suffix(".yaml"))
    readers = {reader.__name__: reader for reader in (iin, name, patronymic, words, account, amount)}
    return TableDefinition(
        TypeAdapter(tuple[ColumnDefinition, ...]).validate_python(column_data),
        readers,
        NoIinColumn,
        TableContainsNoPeople,
    )


def _find_iin_after_lost_line_break(row: TableRowReader) -> int | None:
    """Two rows on one line share a cell: the last of the first row, and the first of the second."""
    cells, last = row.row.cells, len(row.headings.row.cells) - 1
    position = last + row.headings.get_column_position("iin")
    cell = cells[position] if len(cells) > max(2 * last, position + 1) else None
    return position if isinstance(cell, str) and _is_iin(cell.strip()[-12:]) else None


def is_person_row(row: TableRowReader) -> bool:
    """Return whether a row of an uploaded list of people describes a person and should be imported.

    Record an error for a hidden or struck-through row, and for an IIN outside the table, whose person would be lost.
    """
    for position, cell in row.extra_cells.items():
        is_unexplained = "iin" not in row.cells or not row.headings.get_heading_of_unknown_column(position)
        if is_unexplained and _is_iin(cell):
            row.add_error_at(position, IinOutsideItsColumn())
    if (joint := _find_iin_after_lost_line_break(row)) is not None and not row.errors:
        row.add_error_at(joint, IinOutsideItsColumn())
    if _has_only_row_or_column_numbers(row):
        return False
    if row.row.set_aside:
        row.add_error("iin", RowHiddenOrStruckThrough())
    return not row.row.set_aside


def _is_iin(cell: CellValue | UnreadableCell) -> bool:
    try:
        return isinstance(cell, str | int | float) and len(text(cell)) >= 11 and bool(iin(cell))
    except Refused:
        return False


def _has_only_row_or_column_numbers(row: TableRowReader) -> bool:
    """Return whether a row contains only its own row number, or only column numbers (1, 2, 3 and so on).

    Official forms often have such a row of column numbers below their headings.
    """
    if row.cells.keys() <= {"position"}:
        number = row.cells.get("position")
        return not isinstance(number, str) or bool(_ROW_NUMBER_PATTERN.fullmatch(number))
    return row.row.contains_only_column_numbers
