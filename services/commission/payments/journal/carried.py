"""Finds the part of a benefit that one year's budget holds for the payments of a later year."""

from collections import defaultdict
from collections.abc import Iterator
from decimal import Decimal
from typing import NamedTuple

from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.payments.journal.posting import get_fund_of_budget


class CarriedSum(NamedTuple):
    year: int
    payment_year: int
    sum: Decimal


def iter_carried_sums(entitlement: Entitlement, year_of_grant: int) -> Iterator[CarriedSum]:
    """Match a chain's months with the budgets that hold them, both in order. Pass the chain's newest entitlement."""
    reserved = {get_fund_of_budget(budget).year: held for budget, held in entitlement.transferable_reservations.items()}
    funds = reserved or {year_of_grant: entitlement.balance.cost_within_grant}
    carried = defaultdict[tuple[int, int], Decimal](Decimal)
    for month, rest in sorted(entitlement.charged_sum_by_month.items()):
        for year in sorted(funds):
            taken = min(rest, funds[year])
            funds[year], rest = funds[year] - taken, rest - taken
            if taken and month.year > year:
                carried[year, month.year] += taken
    return (CarriedSum(*years, amount) for years, amount in carried.items())
