"""Tables in which a row is a person: their columns, and one function for each `reads` of people.yaml."""

import re
from functools import cache
from pathlib import Path
from unicodedata import normalize

import yaml
from pydantic import TypeAdapter

from shared.identity.number import Iin, parse_iin
from shared.tables.cells import Cell, read_id_digits, text
from shared.tables.columns import Column, Table
from shared.tables.refusals import Unimportable
from shared.tables.rows import Row

_IIN_WITHOUT_ZEROS_PATTERN = re.compile(r"([1-9]?(0[1-9]|1[0-2])|[1-9])(0[1-9]|[12][0-9]|3[01])[56][0-9]{5}")
"""The IIN of somebody born from 2000 to 2009 once a program took it for a number: year, month, day, and six digits more."""
_ROW_NUMBER_PATTERN = re.compile(r"[0-9\s.)]+")
_IBAN_PATTERN = re.compile(r"KZ[0-9]{5}[0-9A-Z]{13}")
_CYRILLIC_TO_LATIN = str.maketrans("АВЕКМНОРСТУХІ", "ABEKMHOPCTYXI")
"""Cyrillic letters that were typed for the Latin ones that look the same; an account has no others."""
_NAME_PATTERN = re.compile(r"(?=.*[^\W_])([^\W_]|[-–.,'’` ])+")
"""No letter may stand among the signs, not ʼ either: what fits both ways is tried both ways, without end."""
_INVISIBLE_PATTERN = re.compile("[\u00ad\u200b-\u200f\u202a-\u202e\u2060-\u2064\ufeff]")
"""Marks without width, which come with what is copied from letters and pages."""


class NoIinColumn(Unimportable):
    """A visible sheet with something in it, or the file, has no row of headings with the IIN among them near its top."""


class NobodyListed(Unimportable):
    """There are headings and nobody below them."""


class LettersLost(Unimportable):
    """Question marks stand where an encoding has no Kazakh letters."""


class DigitInName(Unimportable):
    """The name has a digit, as when columns were mixed up or something else was written beside it."""


class NoName(Unimportable):
    """It has no letter, or signs that no name has: an error of a program, or a note beside it."""


class RowSetAside(Unimportable):
    """Hidden or struck through: nobody can tell whether this person is meant."""


class NoAccount(Unimportable):
    """The cell doesn't hold an account in Kazakhstan: KZ, five digits, thirteen letters or digits."""


class WrongAccount(Unimportable):
    """The third and fourth character of the account don't follow from the others: at least one is mistyped."""


def iin(cell: Cell) -> Iin:
    """An IIN; its check digit tells whether zeros were rightly put back."""
    return parse_iin(
        read_id_digits(_INVISIBLE_PATTERN.sub("", cell) if isinstance(cell, str) else cell, _IIN_WITHOUT_ZEROS_PATTERN)
    )


def words(cell: Cell) -> str:
    """Text, each letter one character; nothing for a dash."""
    value = normalize("NFC", text(_INVISIBLE_PATTERN.sub("", text(cell))))
    if re.search(r"\?[^\W\d]", value):
        raise LettersLost
    return "" if re.fullmatch(r"[-–—]+", value) else value


def name(cell: Cell) -> str:
    """A name or a part of it."""
    value = words(cell)
    if re.search(r"\d", value):
        raise DigitInName
    if "?" in value:
        raise LettersLost
    if isinstance(cell, bool) or (value and not _NAME_PATTERN.fullmatch(value)):
        raise NoName
    return value


def account(cell: Cell) -> str:
    """An IBAN of Kazakhstan without blanks; nothing for a dash."""
    iban = re.sub(r"\s", "", words(cell)).upper().translate(_CYRILLIC_TO_LATIN)
    if iban and not _IBAN_PATTERN.fullmatch(iban):
        raise NoAccount
    if iban and int("".join(str(int(char, 36)) for char in iban[4:] + iban[:4])) % 97 != 1:
        raise WrongAccount
    return iban


@cache
def people_table() -> Table:
    """What every table of people has."""
    column_data = yaml.safe_load(Path(__file__).with_suffix(".yaml").read_text(encoding="utf-8"))
    readers = {reader.__name__: reader for reader in (iin, name, words, account)}
    return Table(TypeAdapter(tuple[Column, ...]).validate_python(column_data), readers, NoIinColumn, NobodyListed)


def is_person_row(row: Row) -> bool:
    """Whether a row is to be read as somebody; one that was set aside is refused."""
    if _is_numbering_row(row):
        return False
    if row.row.set_aside:
        row.add_error("iin", RowSetAside())
    return not row.row.set_aside


def _is_numbering_row(row: Row) -> bool:
    """Whether a row is numbered and not filled in, or numbers the columns, as forms do below their headings."""
    if row.cells.keys() <= {"position"}:
        number = row.cells.get("position")
        return not isinstance(number, str) or bool(_ROW_NUMBER_PATTERN.fullmatch(number))
    return all(str(cell) == str(position) for position, cell in enumerate(row.cells.values(), 1))
