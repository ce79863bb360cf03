"""Tables in which a row is a person: their columns, and one function for each `reads` of people.yaml."""

import re
from functools import cache
from pathlib import Path
from unicodedata import normalize

import yaml
from pydantic import TypeAdapter

from shared.identity.number import Iin, parse_iin
from shared.tables.cells import Cell, number, text
from shared.tables.columns import Column, Table
from shared.tables.refusals import Unimportable
from shared.tables.rows import Row

_WITHOUT_ZEROS = re.compile(r"([1-9]?(0[1-9]|1[0-2])|[1-9])(0[1-9]|[12][0-9]|3[01])[56][0-9]{5}")
"""The IIN of somebody born from 2000 to 2009 once a program took it for a number: year, month, day, and six digits more."""
_RUNNING = re.compile(r"[0-9\s.)]+")
_ACCOUNT = re.compile(r"KZ[0-9]{5}[0-9A-Z]{13}")
_LATIN = str.maketrans("АВЕКМНОРСТУХІ", "ABEKMHOPCTYXI")
"""Cyrillic letters that were typed for the Latin ones that look the same; an account has no others."""
_NAME = re.compile(r"(?=.*[^\W_])([^\W_]|[-–.,'’` ])+")
"""No letter may stand among the signs, not ʼ either: what fits both ways is tried both ways, without end."""
_UNSEEN = re.compile("[\u00ad\u200b-\u200f\u202a-\u202e\u2060-\u2064\ufeff]")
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
    return parse_iin(number(_UNSEEN.sub("", cell) if isinstance(cell, str) else cell, _WITHOUT_ZEROS))


def words(cell: Cell) -> str:
    """Text, each letter one character; nothing for a dash."""
    said = normalize("NFC", text(_UNSEEN.sub("", text(cell))))
    if re.search(r"\?[^\W\d]", said):
        raise LettersLost
    return "" if re.fullmatch(r"[-–—]+", said) else said


def name(cell: Cell) -> str:
    """A name or a part of it."""
    said = words(cell)
    if re.search(r"\d", said):
        raise DigitInName
    if "?" in said:
        raise LettersLost
    if isinstance(cell, bool) or (said and not _NAME.fullmatch(said)):
        raise NoName
    return said


def account(cell: Cell) -> str:
    """An IBAN of Kazakhstan without blanks; nothing for a dash."""
    written = re.sub(r"\s", "", words(cell)).upper().translate(_LATIN)
    if written and not _ACCOUNT.fullmatch(written):
        raise NoAccount
    if written and int("".join(str(int(sign, 36)) for sign in written[4:] + written[:4])) % 97 != 1:
        raise WrongAccount
    return written


@cache
def the_table() -> Table:
    """What every table of people has."""
    said = yaml.safe_load(Path(__file__).with_suffix(".yaml").read_text(encoding="utf-8"))
    readers = {read.__name__: read for read in (iin, name, words, account)}
    return Table(TypeAdapter(tuple[Column, ...]).validate_python(said), readers, NoIinColumn, NobodyListed)


def is_meant(row: Row) -> bool:
    """Whether a row is to be read as somebody; one that was set aside is refused."""
    if _only_counts(row):
        return False
    if row.row.set_aside:
        row.refuse("iin", RowSetAside())
    return not row.row.set_aside


def _only_counts(row: Row) -> bool:
    """Whether a row is numbered and not filled in, or numbers the columns, as forms do below their headings."""
    if row.cells.keys() <= {"position"}:
        number = row.cells.get("position")
        return not isinstance(number, str) or bool(_RUNNING.fullmatch(number))
    return all(str(cell) == str(place) for place, cell in enumerate(row.cells.values(), 1))
