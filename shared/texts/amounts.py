"""Parses every sum, share and count that a person or program writes, and formats amounts of money.

A number may come with its unit. One that the field does not have is refused, because dropping it would change the value.
"""

import re
from decimal import Decimal
from functools import lru_cache
from typing import Literal

from pydantic_core import PydanticCustomError

from shared.texts.pasted import normalize_pasted_text

Unit = Literal[
    "tenge", "mci", "percent", "points", "items", "minutes", "hours", "working_days", "days", "months", "years"
]
TENGE_DECIMAL_PLACES = 2
MAX_WHOLE_TENGE_DIGITS = 18
MAX_AMOUNT_TEXT_LENGTH = 100
_SPELLINGS_BY_UNIT: dict[Unit, str] = {
    "tenge": r"тг|тнг|те[нң]ге(мен)?|tenge|₸|kzt",
    "mci": r"мрп|аек|mci",
    "percent": r"%|процент\w*|пайыз\w*|per ?cent",
    "points": r"балл\w*|ұпай\w*|points?",
    "items": r"шт(ук[аи]?)?|ед(иниц[аы]?)?|чел(овека?)?|раза?|(рабоч\w+ )?мест[ао]?|дана|адам|рет|орын|жұмыс орны"
    r"|pcs|people|times?|jobs?",
    "minutes": r"мин(ут\w*)?|minutes?",
    "hours": r"час(а|ов|ах)?|сағат\w*|hours?",
    "working_days": r"раб(\.|оч\w+) ?(дн\w*|день)|жұмыс күн\w*|working days?",
    "days": r"(календарн\w+ )?(дн(я|ей|ях)?|день)|(күнтізбелік )?күн(мен)?|(calendar )?days?",
    "months": r"мес(яц\w*)?|ай(мен)?|months?",
    "years": r"года?|лет|жыл|жас|years?",
}
_ANY_UNIT = "|".join(f"(?P<{unit}>{spellings})" for unit, spellings in _SPELLINGS_BY_UNIT.items())
_UNIT_AT_END_PATTERN = re.compile(rf"(?<=[0-9.,]) ?(?:{_ANY_UNIT})\.?$", re.IGNORECASE)
_PERIOD_OF_RATE = r"(?:\w+ий |\w+ый )?(?:минуту|час|день|мес|месяц)\b"
_UNIT_IN_TITLE_PATTERN = re.compile(rf"[,(] ?(?:in |в (?!{_PERIOD_OF_RATE}))?(?:{_ANY_UNIT})(?!\w)", re.IGNORECASE)
_MONEY_IN_TITLE_PATTERN = re.compile(rf"\b(?:in|в) (?=те[нң]ге|tenge|мрп|mci)(?:{_ANY_UNIT})(?!\w)", re.IGNORECASE)
_SCALE_WORD_PATTERN = re.compile(r"[0-9] ?(тыс|млн|млрд|милли[оа]|мың|thousand|million|billion)", re.IGNORECASE)
_LEADING_CURRENCY_PATTERN = re.compile(r"(₸|kzt) ?", re.IGNORECASE)
_NUMBER_PATTERN = re.compile(
    r"[-+]?(?=[.,]?[0-9])([0-9]*|[0-9]{1,3}([ _][0-9]{3})+)([.,][0-9]*)?(?P<exponent>[eE][-+]?[0-9]{1,2})?"
)
_THOUSANDS_SEPARATOR_PATTERN = re.compile(r"[-+]?[1-9][0-9 _]*([.,] ?[0-9]{3})+([.,][0-9]{1,2})?")


class InvalidAmount(ValueError):
    """The value is not a number of the expected kind. `error_type` selects the message, as the type of a pydantic error does."""

    error_type = "decimal_parsing"


class ThousandsMarkInAmount(InvalidAmount):
    """A point or comma is followed by three digits, so it may be a thousands separator rather than a decimal mark."""

    error_type = "thousands_marked"


class ScaleWordInAmount(InvalidAmount):
    """Thousands or millions are written as a word."""

    error_type = "thousands_in_words"


class TooManyDecimalPlaces(InvalidAmount):
    """The amount has more than two digits after the point."""

    error_type = "decimal_max_places"


class AmountTooLong(InvalidAmount):
    """The amount has more digits than any real sum."""

    error_type = "decimal_max_digits"


class WrongUnit(InvalidAmount):
    """The number is written with a unit that its field does not have."""

    error_type = "wrong_unit"


class Quantity(Decimal):
    """A number that remembers the unit with which it was written, for a field whose own unit is known only later."""

    unit: Unit | None = None


def with_unit(number: Decimal, unit: Unit | None) -> Quantity:
    quantity = Quantity(number)
    quantity.unit = unit
    return quantity


def fits_unit(number: Decimal | None, unit: str | None) -> bool:
    """A number that was written without a unit fits any field."""
    return not isinstance(number, Quantity) or number.unit in (None, unit)


def count_decimal_places(number: Decimal) -> int:
    """Trailing zeros count, because they tell `1,000` from `1`."""
    return -int(number.as_tuple().exponent)


@lru_cache(maxsize=1000)
def find_unit_in_titles(*titles: str) -> Unit | None:
    """Return the one unit that the titles name after a comma or a bracket, as in "The largest grant, in tenge".

    Money may also be named without the comma. «В месяц» says how often, so it names no unit.
    """
    for pattern in (_UNIT_IN_TITLE_PATTERN, _MONEY_IN_TITLE_PATTERN):
        if units := {_get_matched_unit(match) for title in titles for match in pattern.finditer(title)}:
            return units.pop() if len(units) == 1 else None
    return None


def _get_matched_unit(match: re.Match[str]) -> Unit:
    return next(unit for unit in _SPELLINGS_BY_UNIT if match[unit])


def _split_off_unit(text: str) -> tuple[str, Unit | None]:
    unit: Unit | None = None
    if not text[-1:].isdigit() and (suffix := _UNIT_AT_END_PATTERN.search(text)):
        text, unit = text[: suffix.start()], _get_matched_unit(suffix)
    if unit in (None, "tenge") and (prefix := _LEADING_CURRENCY_PATTERN.match(text)):
        return text[prefix.end() :], "tenge"
    return text, unit


def read_quantity(value: object, *, is_sum: bool = False) -> Quantity:
    """Read a number or a text such as `1 500,5 МРП`. Raise InvalidAmount. The caller must check the unit.

    A sum has at most two decimals. `150.000` and `150,000` are refused as sums, because either can mean 150 or 150 000.
    Only a sum's text may have an exponent, which programs write.
    """
    if isinstance(value, bool) or not isinstance(value, str | int | float | Decimal):
        raise InvalidAmount
    if len(written := str(value)) > MAX_AMOUNT_TEXT_LENGTH:
        raise AmountTooLong
    text, unit = _split_off_unit(normalize_pasted_text(written))
    if is_sum and _THOUSANDS_SEPARATOR_PATTERN.fullmatch(text):
        raise ThousandsMarkInAmount
    match = _NUMBER_PATTERN.fullmatch(text)
    if not match and _SCALE_WORD_PATTERN.search(text):
        raise ScaleWordInAmount
    if not match or (match["exponent"] and isinstance(value, str) and not is_sum):
        raise InvalidAmount
    number = Decimal(re.sub("[ _]", "", text).replace(",", "."))
    if is_sum and count_decimal_places(number) > TENGE_DECIMAL_PLACES:
        raise TooManyDecimalPlaces
    if number.adjusted() >= MAX_WHOLE_TENGE_DIGITS:
        raise AmountTooLong
    return with_unit(number or abs(number), unit)


def parse_number(value: object, unit: str | None, *, is_sum: bool = False) -> Decimal:
    """Read a number for a field of this unit. It may be zero or negative; the caller sets its range."""
    quantity = read_quantity(value, is_sum=is_sum)
    if not fits_unit(quantity, unit):
        raise WrongUnit
    return Decimal(quantity)


def parse_tenge(value: object) -> Decimal:
    """Return the exact amount that a number or a text such as `150000.50` or `150 000,50 тг` states."""
    return parse_number(value, "tenge", is_sum=True)


def parse_count(value: object, unit: str = "items") -> int:
    """Read a whole number. `2,00` is one, but `1,000` may mean a thousand."""
    number = parse_number(value, unit)
    if number % 1 or count_decimal_places(number) > TENGE_DECIMAL_PLACES:
        raise InvalidAmount
    return int(number)


def build_field_error(error: InvalidAmount) -> PydanticCustomError:
    """Convert the error for a field of a pydantic model, so that it has a message in every language."""
    message = 'write the amount in digits, with at most two after the point, such as "150000.50"'
    if isinstance(error, WrongUnit):
        message = "write the number in this field's own unit"
    return PydanticCustomError(error.error_type, message, {"decimal_places": TENGE_DECIMAL_PLACES})


def validate_tenge(value: object) -> Decimal:
    """Call `parse_tenge` for a field of a pydantic model."""
    try:
        return parse_tenge(value)
    except InvalidAmount as error:
        raise build_field_error(error) from None


def format_money(amount: str) -> str:
    """Format an amount with spaces between thousands and a decimal comma, such as "118 920" or "46 449,90"."""
    whole, _, part = f"{Decimal(amount):,.2f}".partition(".")
    return whole.replace(",", "\N{NO-BREAK SPACE}") + (f",{part}" if int(part) else "")
