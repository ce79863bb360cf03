"""What a cell says that any table may have: text, a number of somebody, a day, an amount, a count.

A cell is text, or in a workbook also a number, a day or yes/no. What it can't be read as is refused, never guessed.
"""

import re
from datetime import date, datetime, time
from decimal import Context, Decimal

from shared.tables import refusals

Cell = str | int | float | bool | date | time | None
MAX_CELL_LENGTH = 32_767
"""Characters in a cell, as spreadsheet programs have it."""
SPREADSHEET_PRECISION_DIGITS = 15
"""How many significant digits spreadsheet programs count with and show; they write 17."""
_CONTROL_CHARACTER_PATTERN = re.compile(r"[\x00-\x08\x0b\x0c\x0e-\x1f\x7f]")
_DATE_SUFFIX_PATTERN = re.compile(r" ?([гж]\.?| 0?0:00(:00)?)$")
"""What accounting programs and people write behind one."""
_FLOAT_ARTIFACT_PATTERN = re.compile(r"-?(?=[0-9.]{17})[0-9]+\.[0-9]{3,}")


def validate_cell(cell: Cell) -> Cell:
    """The cell, if a person can have typed it. Raises CellTooLong, ControlCharacter."""
    if isinstance(cell, str) and len(cell) > MAX_CELL_LENGTH:
        raise refusals.CellTooLong(characters=MAX_CELL_LENGTH)
    if isinstance(cell, str) and _CONTROL_CHARACTER_PATTERN.search(cell):
        raise refusals.ControlCharacter
    return cell


def text(cell: Cell) -> str:
    """Text on one line; a number cell as its digits."""
    if isinstance(cell, float) and cell.is_integer():
        cell = int(cell)
    return " ".join(str(cell).split())


def read_id_digits(cell: Cell, dropped_zeros_pattern: re.Pattern[str]) -> str:
    """The digits of an IIN or BIN, still to be checked. Zeros that a spreadsheet program dropped at its beginning are put
    back: to number cells, and to text that is `without_zeros`, as such a number looks then."""
    digits = re.sub(r"\s", "", text(cell)).lstrip("'")
    if re.fullmatch(r"[0-9]+([.,][0-9]+)?E\+?[0-9]+", digits, re.IGNORECASE):
        raise refusals.DigitsLost
    is_number = isinstance(cell, int | float) and not isinstance(cell, bool) and len(digits) >= 9
    return digits.zfill(12) if is_number or dropped_zeros_pattern.fullmatch(digits) else digits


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
    return parse_date_text(_DATE_SUFFIX_PATTERN.sub("", cell.strip()))


def parse_date_text(date_text: str) -> date:
    """The day that a text is and nothing else."""
    iso_match = re.fullmatch(r"([0-9]{4})-([0-9]{1,2})-([0-9]{1,2})", date_text)
    dotted_match = re.fullmatch(r"([0-9]{1,2})\.([0-9]{1,2})\.([0-9]{4})", date_text)
    parts = iso_match.groups() if iso_match else dotted_match.groups()[::-1] if dotted_match else None
    try:
        return date(*map(int, parts)) if parts else _raise_no_day()
    except ValueError:
        return _raise_no_day()


def tenge(cell: Cell) -> Decimal:
    return parse_decimal(cell, 2, refusals.NotAnAmount)


def count(cell: Cell) -> int:
    """`2`, or `2,00` as a program shows it that gives every number two decimals."""
    if isinstance(cell, str):
        cell = re.sub(r"[.,]00?$", "", cell.strip())
    value = parse_decimal(cell, 0, refusals.NoCount)
    if value < 0:
        raise refusals.NoCount
    return int(value)


def parse_decimal(cell: Cell, places: int, refusal: type[refusals.Unimportable]) -> Decimal:
    """An exact number with at most so many digits after the point; text may have blanks between thousands and a comma."""
    if isinstance(cell, bool | date | time) or cell is None:
        raise refusal
    number_text = repr(cell) if isinstance(cell, int | float) else _normalize_number_text(cell)
    if isinstance(cell, int | float) or _FLOAT_ARTIFACT_PATTERN.fullmatch(number_text):
        number_text = _round_as_displayed(Decimal(number_text), places)
    fraction = rf"(\.[0-9]{{1,{places}}})?" if places else ""
    if not re.fullmatch(rf"-?[0-9]{{1,18}}{fraction}", number_text):
        raise refusal
    return Decimal(number_text)


def _raise_no_day() -> date:
    raise refusals.NoDay


def _round_as_displayed(exact: Decimal, places: int) -> str:
    """A number's digits as its program shows them: what is beyond is the tail of sums, unless it changes the number."""
    exact = exact.normalize()
    if len(exact.as_tuple().digits) > SPREADSHEET_PRECISION_DIGITS:
        rounded = Context(prec=SPREADSHEET_PRECISION_DIGITS).create_decimal(exact)
        if 2 * abs(exact - rounded) >= Decimal(1).scaleb(-places):
            raise refusals.DigitsLost
        exact = rounded.normalize()
    return format(exact, "f")


def _normalize_number_text(number_text: str) -> str:
    """`1 500 000,50` and `−5` as Decimal reads them. A comma beside a point, or before three digits as in `1,500`, may
    stand for thousands: it is no guess of ours and stays, to be refused."""
    digits = re.sub(r"\s", "", number_text).replace("\u2212", "-")
    if "." in digits or re.fullmatch(r"-?[1-9][0-9]*,[0-9]{3}", digits):
        return digits
    return digits.replace(",", ".", 1)
