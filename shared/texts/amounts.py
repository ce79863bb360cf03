"""Sums as people read them."""

from decimal import Decimal


def format_money(amount: str) -> str:
    """«118 920», «46 449,90»."""
    whole, _, part = f"{Decimal(amount):,.2f}".partition(".")
    return whole.replace(",", "\N{NO-BREAK SPACE}") + (f",{part}" if int(part) else "")
