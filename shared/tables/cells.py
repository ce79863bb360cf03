"""Parsers for cell types that any table may have: text, IIN or BIN, date, amount and count.

A cell is text, or in a workbook also a number, a date or a boolean. An ambiguous value is rejected, never guessed.
"""

import re
from datetime import date, datetime, time
from decimal import Context, Decimal
from unicodedata import normalize

from shared.tables import refusals
from shared.texts.amounts import (
    TENGE_DECIMAL_PLACES,
    InvalidAmount,
    count_decimal_places,
    parse_count,
    parse_number,
    parse_tenge,
)
from shared.texts.dates import find_written_date, remove_date_suffix
from shared.texts.pasted import normalize_pasted_text, remove_invisible_characters

CellValue = str | int | float | bool | date | time | None
MAX_CELL_LENGTH = 32_767
"""The number of characters that spreadsheet programs allow in a cell."""
SPREADSHEET_PRECISION_DIGITS = 15
"""The number of significant digits that spreadsheet programs calculate with and show.

They save 17 digits in the file, but the last two are floating-point noise.
"""
_CONTROL_CHARACTER_PATTERN = re.compile(r"[\x00-\x08\x0b\x0c\x0e-\x1f\x7f]")
_FLOAT_ARTIFACT_PATTERN = re.compile(r"-?(?=[0-9.,]{17})[0-9]+[.,][0-9]{3,}")
_COMMA_BEFORE_THOUSANDS_PATTERN = re.compile(r"\W?[1-9][0-9\s]*,[0-9]{3}")
_EXPONENT_PATTERN = re.compile(r"[0-9][eE][-+]?[0-9]")
"""Matches text such as `1,5E+06`, which a spreadsheet program writes after rounding the number."""


def validate_cell(cell: CellValue) -> CellValue:
    """Return the cell's value, with text in Unicode NFC form and without zero-width characters.

    Raise CellTooLong if it is too long, or ControlCharacterInCell if it contains one.
    """
    if isinstance(cell, str) and len(cell) > MAX_CELL_LENGTH:
        raise refusals.CellTooLong(characters=MAX_CELL_LENGTH)
    if isinstance(cell, str) and _CONTROL_CHARACTER_PATTERN.search(cell):
        raise refusals.ControlCharacterInCell
    return clean_text(cell) if isinstance(cell, str) else cell


def clean_text(value: str) -> str:
    """Return the text in Unicode NFC form and without zero-width characters, so that equal texts compare equal."""
    return normalize("NFC", remove_invisible_characters(value))


def text(cell: CellValue) -> str:
    """Return the cell as one line of text. A whole number is written without decimals."""
    if isinstance(cell, float) and cell.is_integer():
        cell = int(cell)
    return " ".join(str(cell).split())


def drop_zero_decimals(number_text: str) -> str:
    """Return a whole number without the `.0` or `,00` that some programs add to it. Any other text is unchanged."""
    return re.sub(r"(?<=[0-9])[.,]00?$", "", number_text)


def read_iin_or_bin_digits(cell: CellValue, dropped_zeros_pattern: re.Pattern[str]) -> str:
    """Return the digits of an IIN or BIN, without validating them.

    Leading zeros that a spreadsheet program dropped are restored in numeric cells, and in text that matches
    `dropped_zeros_pattern`.
    """
    digits = re.sub(r"(?<=[0-9]{9})[.,]0+$", "", re.sub(r"\s", "", text(cell)).lstrip("'"))
    if re.fullmatch(r"[0-9]+([.,][0-9]+)?E\+?[0-9]+", digits, re.IGNORECASE):
        raise refusals.NumberLostDigitsInSpreadsheet
    is_number = isinstance(cell, int | float) and not isinstance(cell, bool) and len(digits) >= 9
    return digits.zfill(12) if is_number or dropped_zeros_pattern.fullmatch(digits) else digits


def day(cell: CellValue) -> date:
    """Parse a date cell, or text such as `2022-12-31` or `31.12.2022`. Raise CellIsNotValidDate for anything else."""
    if isinstance(cell, datetime):
        if cell.time() != time():
            raise refusals.CellIsNotValidDate
        return cell.date()
    if isinstance(cell, date):
        return cell
    if not isinstance(cell, str):  # a number such as 44926 may or may not be a date
        raise refusals.CellIsNotValidDate
    return parse_date_text(remove_date_suffix(cell))


def parse_date_text(date_text: str) -> date:
    """Parse text that consists only of a date, in ISO or day.month.year form. Raise CellIsNotValidDate otherwise."""
    if (found := find_written_date(date_text)) is None:
        raise refusals.CellIsNotValidDate
    return found


def tenge(cell: CellValue) -> Decimal:
    """Parse an amount in tenge with at most two decimals. Raise CellIsNotMoneyAmount otherwise."""
    if isinstance(cell, str) and _EXPONENT_PATTERN.search(cell):
        raise refusals.CellIsNotMoneyAmount
    try:
        return parse_tenge(_drop_float_noise(cell, TENGE_DECIMAL_PLACES))
    except InvalidAmount:
        raise refusals.CellIsNotMoneyAmount from None


def count(cell: CellValue) -> int:
    """Parse a non-negative whole number.

    `2,00` is accepted, because some programs show every number with two decimals.
    """
    try:
        value = parse_count(_drop_float_noise(cell, 0))
    except InvalidAmount:
        raise refusals.CellIsNotWholeNumber from None
    if value < 0:
        raise refusals.CellIsNotWholeNumber
    return value


def parse_decimal(cell: CellValue, places: int, refusal: type[refusals.TableImportError]) -> Decimal:
    """Parse an exact number without a unit and with at most `places` decimals."""
    if isinstance(cell, str) and _COMMA_BEFORE_THOUSANDS_PATTERN.fullmatch(cell.strip()):
        raise refusal
    try:
        number = parse_number(_drop_float_noise(cell, places), None)
    except InvalidAmount:
        raise refusal from None
    if count_decimal_places(number) > places:
        raise refusal
    return number


def _drop_float_noise(cell: CellValue, places: int) -> CellValue:
    """Round away floating-point noise, as in 0.30000000000000004, and return the number as a spreadsheet would show it."""
    if isinstance(cell, int | float) and not isinstance(cell, bool):
        return _round_to_spreadsheet_precision(Decimal(repr(cell)), places)
    if isinstance(cell, str) and _FLOAT_ARTIFACT_PATTERN.fullmatch("".join(normalize_pasted_text(cell).split())):
        return _round_to_spreadsheet_precision(parse_number(cell, None), places)
    return cell


def _round_to_spreadsheet_precision(exact: Decimal, places: int) -> str:
    """Round a number to the digits that a spreadsheet shows, dropping floating-point noise.

    Raise NumberLostDigitsInSpreadsheet if that changes the value at `places` decimals.
    """
    exact = exact.normalize()
    if len(exact.as_tuple().digits) > SPREADSHEET_PRECISION_DIGITS:
        rounded = Context(prec=SPREADSHEET_PRECISION_DIGITS).create_decimal(exact)
        if 2 * abs(exact - rounded) >= Decimal(1).scaleb(-places):
            raise refusals.NumberLostDigitsInSpreadsheet
        exact = rounded.normalize()
    return format(exact, "f")
