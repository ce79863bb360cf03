"""Parse and format exact numbers as decimal strings."""

import re
from collections.abc import Callable
from decimal import Decimal

from pydantic_core import PydanticCustomError

NOT_DECIMAL_ERROR_TYPE = "no_decimal_text"


def make_decimal_parser(pattern: str) -> Callable[[object], Decimal]:
    """Return a parser for decimal strings that match the pattern.

    It raises ValueError for anything else, even floats.
    """

    def parse(value: object) -> Decimal:
        if isinstance(value, Decimal):
            value = format_decimal_canonically(value)
        if not isinstance(value, str) or not re.fullmatch(pattern, value):
            raise PydanticCustomError(
                NOT_DECIMAL_ERROR_TYPE, 'write the number as text with a point, such as "-1250000.50"'
            )
        return Decimal(format_decimal_canonically(Decimal(value)))

    return parse


def format_decimal_canonically(value: Decimal) -> str:
    """Format a number in one canonical way, without an exponent or trailing zeros."""
    text = format(value, "f")
    return (text.rstrip("0").rstrip(".") if "." in text else text) if value else "0"
