"""Rounds exact fractions, for paying and for printing."""

import math
from decimal import Decimal
from fractions import Fraction

MAX_PRINTED_DECIMALS = 6


def round_half_up(number: Fraction, places: int) -> Decimal:
    """Round halves away from zero. The result is built from digits, so no decimal context limits its precision."""
    units = math.floor(abs(number) * 10**places + Fraction(1, 2))
    return Decimal(f"{-units if number < 0 else units}E-{places}")


def format_number(number: Fraction, places: int = MAX_PRINTED_DECIMALS) -> str:
    """Format a number with a decimal point and no trailing zeros."""
    return f"{round_half_up(number, places):f}".rstrip("0").rstrip(".")
