"""Formats amounts of money for display."""

from decimal import Decimal


def format_money(amount: str) -> str:
    """Format an amount with spaces between thousands and a decimal comma, such as "118 920" or "46 449,90"."""
    whole, _, part = f"{Decimal(amount):,.2f}".partition(".")
    return whole.replace(",", "\N{NO-BREAK SPACE}") + (f",{part}" if int(part) else "")
