"""Arithmetic on sums by month. A month without money has no key."""

from collections.abc import Iterable, Mapping
from datetime import date
from decimal import Decimal

ZERO = Decimal(0)

MonthlySums = Mapping[date, Decimal]


def total(sums: MonthlySums) -> Decimal:
    return sum(sums.values(), ZERO)


def group_by_month(pairs: Iterable[tuple[date, Decimal]]) -> dict[date, Decimal]:
    sums: dict[date, Decimal] = {}
    for month, amount in pairs:
        sums[month] = sums.get(month, ZERO) + amount
    return {month: sums[month] for month in sorted(sums) if sums[month]}


def add(*parts: MonthlySums) -> dict[date, Decimal]:
    return group_by_month(pair for part in parts for pair in part.items())


def deduct[Period: (date, str)](
    sums: Mapping[Period, Decimal], taken: Mapping[Period, Decimal]
) -> dict[Period, Decimal]:
    """No sum falls below zero."""
    return {period: rest for period, amount in sums.items() if (rest := amount - taken.get(period, ZERO)) > 0}


def cap(sums: MonthlySums, limits: MonthlySums) -> dict[date, Decimal]:
    return {month: part for month, amount in sums.items() if (part := min(amount, limits.get(month, ZERO))) > 0}


def take[Period: (date, str)](
    sums: Mapping[Period, Decimal], amount: Decimal, *, latest_first: bool = False
) -> dict[Period, Decimal]:
    """Return the part of `sums` that adds up to `amount`, or all of them if they are less."""
    taken = {}
    for period in sorted(sums, reverse=latest_first):
        if (part := min(amount, sums[period])) > 0:
            taken[period] = part
            amount -= part
    return taken
