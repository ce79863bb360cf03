"""Keeps a chain's money in the budget that paid it, when its cases are charged to different years."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from datetime import datetime
from decimal import Decimal

from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.monthly_sums import ZERO, deduct, take
from services.commission.benefits.entitlement.rebalancing import add_reservations
from services.commission.benefits.entitlement.reservations import BudgetSums, add_by_budget, negate


@contextmanager
def keep_money_in_its_budget(chain: Sequence[Entitlement], at: datetime) -> Iterator[None]:
    """The block may change any entitlement, and must leave the chain balanced."""
    for entitlement in chain:
        entitlement.charge_debts_to_paying_budgets(at)
    budgets = {budget for one in chain for budget in (one.budget, *one.earlier_reservations)}
    if len(chain) == 1 or not (len(budgets) > 1 or any(one.by_payment_year for one in chain)):
        yield
        return
    before = [_sum_excess(chain[:index]) for index in range(1, len(chain))]
    yield
    granted = [entitlement for entitlement in chain if not entitlement.annulled]
    _set_budget_shares(granted, before, at)
    _limit_repayments_to_what_was_paid(granted, at)


def _set_budget_shares(chain: Sequence[Entitlement], old_excess: Sequence[BudgetSums], at: datetime) -> None:
    uncredited: dict[str, Decimal] = {}
    for index, successor in enumerate(chain[1:], 1):
        uncredited = add_by_budget(uncredited, _spread_excess_returned_elsewhere(chain[index - 1]))
        if successor.budget:
            reserved = _adjust_earlier_reservations(successor, chain[:index], old_excess[index - 1])
            returned = take(uncredited, -successor.chain_share.voluntary_elsewhere)
            uncredited = add_by_budget(uncredited, negate(returned))
            successor.set_budget_share(reserved, returned, at)


def _limit_repayments_to_what_was_paid(chain: Sequence[Entitlement], at: datetime) -> None:
    """A successor may count a payment for a month of another year. Its repayment must then follow it."""
    newest = chain[-1]
    if not (newest.budget and any(one.repayment_count for one in chain)):
        return
    reserved = add_by_budget(add_reservations(chain), newest.moved_repayments)
    gained = take(reserved, sum((max(-one, ZERO) for one in reserved.values()), ZERO))
    lost = take(negate(reserved), sum(gained.values(), ZERO))
    if (moved := gained | negate(lost)) != newest.moved_repayments:
        newest.move_repayments(moved, at)


def _sum_excess(cases: Sequence[Entitlement]) -> BudgetSums:
    """Return what each budget has paid beyond the grant, before repayments."""
    return add_by_budget(*(one.spread_outside_grant(one.balance.beyond_grant) for one in cases))


def _adjust_earlier_reservations(
    successor: Entitlement, earlier: Sequence[Entitlement], old_excess: BudgetSums
) -> dict[str, Decimal]:
    """A debt is reserved by the case that sent it, so the successor cannot use that money while it is one.

    What the earlier cases have paid within the grant always stays in their budgets.
    """
    usable = add_by_budget(successor.earlier_reservations, old_excess, negate(_sum_excess(earlier)))
    paid = earlier[-1].transferable_reservations
    return {budget: max(usable[budget], paid.get(budget, ZERO), ZERO) for budget in successor.earlier_reservations}


def _spread_excess_returned_elsewhere(entitlement: Entitlement) -> BudgetSums:
    """Return what each budget holds for the part of this case's excess that a successor's voluntary return settles."""
    excess = deduct(entitlement.balance.beyond_grant, entitlement.repaid_excess)
    rest = entitlement.unrepaid_excess
    return add_by_budget(entitlement.spread_outside_grant(excess), negate(entitlement.spread_outside_grant(rest)))
