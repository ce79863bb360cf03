"""Spreadsheets with one person per row: their column definitions and cell parsers.

The `reads` key of each column in people.yaml names one of the parsers here.
"""

import re
from functools import cache
from pathlib import Path
from unicodedata import normalize

import yaml
from pydantic import TypeAdapter

from shared.identity.number import Iin, parse_iin
from shared.tables.cells import CellValue, read_iin_or_bin_digits, text
from shared.tables.columns import ColumnDefinition, TableDefinition
from shared.tables.refusals import TableImportError
from shared.tables.rows import TableRowReader

_IIN_WITHOUT_ZEROS_PATTERN = re.compile(r"([1-9]?(0[1-9]|1[0-2])|[1-9])(0[1-9]|[12][0-9]|3[01])[56][0-9]{5}")
"""Matches the IIN of a person born in 2000 to 2009 after a spreadsheet dropped its leading zeros."""
_ROW_NUMBER_PATTERN = re.compile(r"[0-9\s.)]+")
_IBAN_PATTERN = re.compile(r"KZ[0-9]{5}[0-9A-Z]{13}")
_CYRILLIC_TO_LATIN = str.maketrans("АВЕКМНОРСТУХІ", "ABEKMHOPCTYXI")
"""Maps Cyrillic letters to the identical-looking Latin ones. An IBAN contains only Latin letters."""
_NAME_PATTERN = re.compile(r"(?=.*[^\W_])([^\W_]|[-–.,'’` ])+")
"""Matches a person's name.

Do not add a Unicode letter to the pattern's list of punctuation marks. The apostrophe ʼ, for example, counts as a
letter. It would match both alternatives of the pattern and cause catastrophic backtracking.
"""
_INVISIBLE_CHARACTER_PATTERN = re.compile("[\u00ad\u200b-\u200f\u202a-\u202e\u2060-\u2064\ufeff]")
"""Matches zero-width characters, which come with text copied from emails and web pages."""


class NoIinColumn(TableImportError):
    """The file, or a visible sheet with content, has no header row with an IIN column near its top."""


class TableContainsNoPeople(TableImportError, code="nobody-listed"):
    """The table has headings but no people."""


class KazakhLettersLostInEncoding(TableImportError, code="letters-lost"):
    """The text has question marks in place of Kazakh letters that its encoding could not store."""


class DigitInName(TableImportError):
    """The name has a digit, as when columns were mixed up or something else was written beside it."""


class CellIsNotPersonName(TableImportError, code="no-name"):
    """The cell is not a name: it has no letters, or has other symbols, such as a spreadsheet error or a note."""


class RowHiddenOrStruckThrough(TableImportError, code="row-set-aside"):
    """The row is hidden or struck through, so it is unclear whether the person should be included."""


class CellIsNotKazakhIban(TableImportError, code="no-account"):
    """The cell is not a Kazakh IBAN, which is KZ, five digits, and thirteen letters or digits."""


class InvalidIbanCheckDigits(TableImportError, code="wrong-account"):
    """The IBAN's check digits are wrong, so at least one character is mistyped."""


def iin(cell: CellValue) -> Iin:
    """Read an IIN, restoring dropped leading zeros. The check digit confirms that they were restored correctly."""
    return parse_iin(
        read_iin_or_bin_digits(
            _INVISIBLE_CHARACTER_PATTERN.sub("", cell) if isinstance(cell, str) else cell, _IIN_WITHOUT_ZEROS_PATTERN
        )
    )


def words(cell: CellValue) -> str:
    """Read text in Unicode NFC form. A dash is read as an empty value."""
    value = normalize("NFC", text(_INVISIBLE_CHARACTER_PATTERN.sub("", text(cell))))
    if re.search(r"\?[^\W\d]", value):
        raise KazakhLettersLostInEncoding
    return "" if re.fullmatch(r"[-–—]+", value) else value


def name(cell: CellValue) -> str:
    """Read a person's name or a part of it."""
    value = words(cell)
    if re.search(r"\d", value):
        raise DigitInName
    if "?" in value:
        raise KazakhLettersLostInEncoding
    if isinstance(cell, bool) or (value and not _NAME_PATTERN.fullmatch(value)):
        raise CellIsNotPersonName
    return value


def account(cell: CellValue) -> str:
    """Read a Kazakh IBAN and remove its spaces. A dash is read as an empty value."""
    iban = re.sub(r"\s", "", words(cell)).upper().translate(_CYRILLIC_TO_LATIN)
    if iban and not _IBAN_PATTERN.fullmatch(iban):
        raise CellIsNotKazakhIban
    if iban and int("".join(str(int(char, 36)) for char in iban[4:] + iban[:4])) % 97 != 1:
        raise InvalidIbanCheckDigits
    return iban


@cache
def load_people_table_definition() -> TableDefinition:
    """Return the definition of a table of people, loaded from people.yaml."""
    column_data = yaml.safe_load(Path(__file__).with_suffix(".yaml").read_text(encoding="utf-8"))
    readers = {reader.__name__: reader for reader in (iin, name, words, account)}
    return TableDefinition(
        TypeAdapter(tuple[ColumnDefinition, ...]).validate_python(column_data),
        readers,
        NoIinColumn,
        TableContainsNoPeople,
    )


def is_person_row(row: TableRowReader) -> bool:
    """Return whether a row should be read as a person. Record an error for a hidden or struck-through row."""
    if _has_only_row_or_column_numbers(row):
        return False
    if row.row.set_aside:
        row.add_error("iin", RowHiddenOrStruckThrough())
    return not row.row.set_aside


def _has_only_row_or_column_numbers(row: TableRowReader) -> bool:
    """Return whether a row contains only its own row number, or only column numbers (1, 2, 3 and so on).

    Official forms often have such a row of column numbers below their headings.
    """
    if row.cells.keys() <= {"position"}:
        number = row.cells.get("position")
        return not isinstance(number, str) or bool(_ROW_NUMBER_PATTERN.fullmatch(number))
    return all(str(cell) == str(position) for position, cell in enumerate(row.cells.values(), 1))
