"""Keeps a chain's money in the budget that paid it, when its cases are charged to different years."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from datetime import datetime
from decimal import Decimal
from typing import NamedTuple

from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.monthly_sums import ZERO, deduct, take
from services.commission.benefits.entitlement.reservations import BudgetSums, add_by_budget, negate


class EarlierMoney(NamedTuple):
    """What the cases before a successor have paid within its grant, and what they reserve outside it."""

    within: BudgetSums
    outside: BudgetSums


@contextmanager
def keep_money_in_its_budget(chain: Sequence[Entitlement], at: datetime) -> Iterator[None]:
    """The block may change any entitlement, and must leave the chain balanced."""
    budgets = {budget for one in chain for budget in (one.budget, *one.earlier_reservations)}
    if len(chain) == 1 or not (len(budgets) > 1 or any(one.by_payment_year for one in chain)):
        yield
        return
    before = [_sum_earlier_money(chain[:index]) for index in range(1, len(chain))]
    yield
    uncredited: dict[str, Decimal] = {}
    for index, successor in enumerate(chain[1:], 1):
        uncredited = add_by_budget(uncredited, _spread_excess_returned_elsewhere(chain[index - 1]))
        if successor.budget and not successor.annulled:
            reserved = _adjust_earlier_reservations(successor, before[index - 1], _sum_earlier_money(chain[:index]))
            returned = _take_from_earliest_budgets(uncredited, -successor.chain_share.voluntary_elsewhere)
            uncredited = add_by_budget(uncredited, negate(returned))
            successor.set_budget_share(reserved, returned, at)


def _sum_earlier_money(earlier: Sequence[Entitlement]) -> EarlierMoney:
    outside = add_by_budget(*(one.reservations_outside_grant for one in earlier))
    return EarlierMoney(earlier[-1].transferable_reservations, outside)


def _adjust_earlier_reservations(successor: Entitlement, old: EarlierMoney, new: EarlierMoney) -> dict[str, Decimal]:
    """A payment that becomes a debt is reserved by the case that sent it, so the successor can no longer use that money."""
    reserved = dict(successor.earlier_reservations)
    within, outside = add_by_budget(new.within, negate(old.within)), add_by_budget(new.outside, negate(old.outside))
    for budget in reserved:
        gained, freed = within.get(budget, ZERO), -outside.get(budget, ZERO)
        if gained * freed > 0:  # Otherwise money was sent or came back, instead of changing sides.
            reserved[budget] = max(reserved[budget] + min(gained, freed, key=abs), ZERO)
    return reserved


def _spread_excess_returned_elsewhere(entitlement: Entitlement) -> BudgetSums:
    """Return what each budget holds for the part of this case's excess that a successor's voluntary return settles."""
    excess = entitlement.reserved_excess
    rest = deduct(excess, take(excess, entitlement.chain_share.voluntary_elsewhere))
    return add_by_budget(entitlement.spread_outside_grant(excess), negate(entitlement.spread_outside_grant(rest)))


def _take_from_earliest_budgets(sums: BudgetSums, amount: Decimal) -> dict[str, Decimal]:
    taken = {}
    for budget in sorted(sums):
        if (part := min(amount, sums[budget])) > 0:
            taken[budget] = part
            amount -= part
    return taken
