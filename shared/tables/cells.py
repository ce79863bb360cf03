"""What a cell says that any table may have: text, a number of somebody, a day, an amount, a count.

A cell is text, or in a workbook also a number, a day or yes/no. What it can't be read as is refused, never guessed.
"""

import re
from datetime import date, datetime, time
from decimal import Context, Decimal

from shared.tables import refusals

Cell = str | int | float | bool | date | time | None
LONGEST = 32_767
"""Characters in a cell, as spreadsheet programs have it."""
HELD = 15
"""How many significant digits spreadsheet programs count with and show; they write 17."""
_CONTROL = re.compile(r"[\x00-\x08\x0b\x0c\x0e-\x1f\x7f]")
_AFTER_A_DAY = re.compile(r" ?([гж]\.?| 0?0:00(:00)?)$")
"""What accounting programs and people write behind one."""
_FRACTION_OF_A_PROGRAM = re.compile(r"-?(?=[0-9.]{17})[0-9]+\.[0-9]{3,}")


def typed(cell: Cell) -> Cell:
    """The cell, if a person can have typed it. Raises CellTooLong, ControlCharacter."""
    if isinstance(cell, str) and len(cell) > LONGEST:
        raise refusals.CellTooLong(characters=LONGEST)
    if isinstance(cell, str) and _CONTROL.search(cell):
        raise refusals.ControlCharacter
    return cell


def text(cell: Cell) -> str:
    """Text on one line; a number cell as its digits."""
    if isinstance(cell, float) and cell.is_integer():
        cell = int(cell)
    return " ".join(str(cell).split())


def number(cell: Cell, without_zeros: re.Pattern[str]) -> str:
    """The digits of an IIN or BIN, still to be checked. Zeros that a spreadsheet program dropped at its beginning are put
    back: to number cells, and to text that is `without_zeros`, as such a number looks then."""
    digits = re.sub(r"\s", "", text(cell)).lstrip("'")
    if re.fullmatch(r"[0-9]+([.,][0-9]+)?E\+?[0-9]+", digits, re.IGNORECASE):
        raise refusals.DigitsLost
    is_number = isinstance(cell, int | float) and not isinstance(cell, bool) and len(digits) >= 9
    return digits.zfill(12) if is_number or without_zeros.fullmatch(digits) else digits


def day(cell: Cell) -> date:
    """A day cell, or `2022-12-31` or `31.12.2022` as text."""
    if isinstance(cell, datetime):
        if cell.time() != time():
            raise refusals.NoDay
        return cell.date()
    if isinstance(cell, date):
        return cell
    if not isinstance(cell, str):  # 44926 may be a day or anything else
        raise refusals.NoDay
    return written_day(_AFTER_A_DAY.sub("", cell.strip()))


def written_day(written: str) -> date:
    """The day that a text is and nothing else."""
    found = re.fullmatch(r"([0-9]{4})-([0-9]{1,2})-([0-9]{1,2})", written)
    turned = re.fullmatch(r"([0-9]{1,2})\.([0-9]{1,2})\.([0-9]{4})", written)
    parts = found.groups() if found else turned.groups()[::-1] if turned else None
    try:
        return date(*map(int, parts)) if parts else _refuse_day()
    except ValueError:
        return _refuse_day()


def tenge(cell: Cell) -> Decimal:
    return decimal(cell, 2, refusals.NotAnAmount)


def count(cell: Cell) -> int:
    """`2`, or `2,00` as a program shows it that gives every number two decimals."""
    if isinstance(cell, str):
        cell = re.sub(r"[.,]00?$", "", cell.strip())
    found = decimal(cell, 0, refusals.NoCount)
    if found < 0:
        raise refusals.NoCount
    return int(found)


def decimal(cell: Cell, places: int, refused: type[refusals.Unimportable]) -> Decimal:
    """An exact number with at most so many digits after the point; text may have blanks between thousands and a comma."""
    if isinstance(cell, bool | date | time) or cell is None:
        raise refused
    written = repr(cell) if isinstance(cell, int | float) else _without_blanks(cell)
    if isinstance(cell, int | float) or _FRACTION_OF_A_PROGRAM.fullmatch(written):
        written = _shown(Decimal(written), places)
    fraction = rf"(\.[0-9]{{1,{places}}})?" if places else ""
    if not re.fullmatch(rf"-?[0-9]{{1,18}}{fraction}", written):
        raise refused
    return Decimal(written)


def _refuse_day() -> date:
    raise refusals.NoDay


def _shown(exact: Decimal, places: int) -> str:
    """A number's digits as its program shows them: what is beyond is the tail of sums, unless it changes the number."""
    exact = exact.normalize()
    if len(exact.as_tuple().digits) > HELD:
        shown = Context(prec=HELD).create_decimal(exact)
        if 2 * abs(exact - shown) >= Decimal(1).scaleb(-places):
            raise refusals.DigitsLost
        exact = shown.normalize()
    return format(exact, "f")


def _without_blanks(written: str) -> str:
    """`1 500 000,50` and `−5` as Decimal reads them. A comma beside a point, or before three digits as in `1,500`, may
    stand for thousands: it is no guess of ours and stays, to be refused."""
    digits = re.sub(r"\s", "", written).replace("\u2212", "-")
    if "." in digits or re.fullmatch(r"-?[1-9][0-9]*,[0-9]{3}", digits):
        return digits
    return digits.replace(",", ".", 1)
