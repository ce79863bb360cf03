"""Parses and formats amounts of money. `parse_tenge` reads every sum in tenge that a person or program writes."""

import re
from decimal import Decimal

from pydantic_core import PydanticCustomError

from shared.texts.pasted import normalize_pasted_text

TENGE_DECIMAL_PLACES = 2
MAX_WHOLE_TENGE_DIGITS = 18
MAX_AMOUNT_TEXT_LENGTH = 100
_CURRENCY_PATTERN = re.compile(r"^(₸|kzt) ?| ?(тг|тнг|тенге|теңге|tenge|₸|kzt)\.?$", re.IGNORECASE)
_AMOUNT_PATTERN = re.compile(
    r"[-+]?(?=[.,]?[0-9])([0-9]*|[0-9]{1,3}([ _][0-9]{3})+)([.,](?P<fraction>[0-9]*))?(?P<exponent>[eE][-+]?[0-9]{1,2})?"
)
_THOUSANDS_SEPARATOR_PATTERN = re.compile(r"[-+]?[1-9][0-9 _]*([.,] ?[0-9]{3})+([.,][0-9]{1,2})?")


class InvalidAmount(ValueError):
    """The value is not an amount in tenge. `error_type` selects the message, as the type of a pydantic error does."""

    error_type = "decimal_parsing"


class ThousandsMarkInAmount(InvalidAmount):
    """A point or comma is followed by three digits, so it may be a thousands separator rather than a decimal mark."""

    error_type = "thousands_marked"


class TooManyDecimalPlaces(InvalidAmount):
    """The amount has more than two digits after the point."""

    error_type = "decimal_max_places"


class AmountTooLong(InvalidAmount):
    """The amount has more digits than any real sum."""

    error_type = "decimal_max_digits"


def parse_tenge(value: object) -> Decimal:
    """Return the exact amount that a number or a text such as `150000.50` or `150 000,50 тг` states.

    Raise InvalidAmount for anything else. `150.000` and `150,000` are refused, because either can mean 150 or 150 000.
    The amount may be zero or negative; the caller sets its range.
    """
    if isinstance(value, bool) or not isinstance(value, str | int | float | Decimal):
        raise InvalidAmount
    if len(written := str(value)) > MAX_AMOUNT_TEXT_LENGTH:
        raise AmountTooLong
    text = _CURRENCY_PATTERN.sub("", normalize_pasted_text(written))
    if _THOUSANDS_SEPARATOR_PATTERN.fullmatch(text):
        raise ThousandsMarkInAmount
    if not (match := _AMOUNT_PATTERN.fullmatch(text)):
        raise InvalidAmount
    amount = Decimal(re.sub("[ _]", "", text).replace(",", "."))
    if len(match["fraction"] or "") - int((match["exponent"] or "e0")[1:]) > TENGE_DECIMAL_PLACES:
        raise TooManyDecimalPlaces
    if amount.adjusted() >= MAX_WHOLE_TENGE_DIGITS:
        raise AmountTooLong
    return amount or abs(amount)


def validate_tenge(value: object) -> Decimal:
    """Call `parse_tenge` for a field of a pydantic model, so that the error has a message in every language."""
    try:
        return parse_tenge(value)
    except InvalidAmount as error:
        message = 'write the amount in digits, with at most two after the point, such as "150000.50"'
        raise PydanticCustomError(error.error_type, message, {"decimal_places": TENGE_DECIMAL_PLACES}) from None


def reject_currency_sign(value: object) -> object:
    """Raise a validation error if a field for a quantity contains a currency sign.

    Otherwise `100 тг` would be granted as 100 monthly calculation indices.
    """
    if isinstance(value, str) and _CURRENCY_PATTERN.search(normalize_pasted_text(value[:MAX_AMOUNT_TEXT_LENGTH])):
        raise PydanticCustomError(
            "currency_in_quantity", "write the quantity in the benefit's own unit, without a currency"
        )
    return value


def format_money(amount: str) -> str:
    """Format an amount with spaces between thousands and a decimal comma, such as "118 920" or "46 449,90"."""
    whole, _, part = f"{Decimal(amount):,.2f}".partition(".")
    return whole.replace(",", "\N{NO-BREAK SPACE}") + (f",{part}" if int(part) else "")
