"""Applies the rules of money to a chain that is already loaded, and says what its budgets must reserve or release.

A chain is a list of entitlements, oldest first. Nothing here loads or saves.
"""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import replace
from datetime import datetime
from decimal import Decimal
from typing import NamedTuple
from uuid import UUID

from services.commission.benefits.entitlement.budget import YearlyBudget
from services.commission.benefits.entitlement.budget_shares import keep_money_in_its_budget
from services.commission.benefits.entitlement.chain_balance import balance_chain
from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.monthly_sums import ZERO, MonthlySums, deduct
from services.commission.benefits.entitlement.rebalancing import (
    add_reservations,
    correct_balance_of_earlier_release,
    rebalance_chain,
)
from services.commission.benefits.entitlement.reservations import BudgetSums, add_by_budget, negate
from services.commission.benefits.entitlement.write_offs import (
    ChainChange,
    let_needless_write_offs_lapse,
    list_months_of_new_debt,
)
from shared.contracts.commission import Giving


class ReservationChange(NamedTuple):
    """What an application has reserved in each yearly budget `before` a command, and what it needs `after` it."""

    application: UUID
    gives: Giving
    before: BudgetSums
    after: BudgetSums
    may_overdraw: bool = False

    @property
    def differences(self) -> dict[str, Decimal]:
        """The budgets that change, earliest year first."""
        sums = add_by_budget(self.after, negate(self.before))
        return {stream: sums[stream] for stream in sorted(sums) if sums[stream]}

    def apply_to(self, budget: YearlyBudget, at: datetime) -> None:
        """Raises InsufficientBudget.

        A payment of a coming year overdraws that year's budget until the head enters its amount.
        """
        difference = self.differences[budget.id]
        if difference < 0:
            budget.release_reserved_money(self.application, -difference)
        elif self.may_overdraw or (budget.year > at.year and budget.awaits_amount):
            budget.reserve_spent_money(self.application, difference)
        else:
            budget.reserve_money(self.application, difference)


@contextmanager
def change_chain(
    chain: Sequence[Entitlement],
    entitlement: Entitlement,
    at: datetime,
    *,
    unconfirmed_raise: MonthlySums,
    is_correctable: bool,
    may_overdraw: bool = False,
    rehearsal: ChainChange | None = None,
) -> Iterator[list[ReservationChange]]:
    """Balance the chain after the block, which may change any member. The yielded list is complete on exit.

    The new cost is reserved in the name of `entitlement`. A change that costs no more in all may overdraw one year.
    """
    changes = _prepare_for_change(chain, at)
    reserved = add_reservations(chain)
    with keep_money_in_its_budget(chain, at):
        if len(chain) > 1:
            correct_balance_of_earlier_release(chain, at)
        if any(member.write_offs for member in chain):
            months = list_months_of_new_debt(chain, entitlement, rehearsal) if rehearsal else ()
            let_needless_write_offs_lapse(chain, unconfirmed_raise, months, at, is_correctable=is_correctable)
        yield changes
        if len(chain) > 1:
            rebalance_chain(chain, at)
    needed = add_reservations(chain)
    may_overdraw |= sum(needed.values()) <= sum(reserved.values())
    changes.append(ReservationChange(entitlement.application, entitlement.gives, reserved, needed, may_overdraw))


@contextmanager
def hand_over_chain(
    chain: Sequence[Entitlement], number: str, decided_at: datetime, now: datetime
) -> Iterator[list[ReservationChange]]:
    """Hand the chain to its last member, which has reserved nothing yet. The yielded list is complete on exit.

    `number` is that of the successor's case. The block gives the successor the chain's stops and account.
    """
    *replaced, successor = chain
    changes = _prepare_for_change(chain, now)
    reserved = add_reservations(replaced)
    _take_over_payments(successor, replaced, decided_at)
    with keep_money_in_its_budget(chain, decided_at):
        replaced[-1].hand_over(successor.application, number, decided_at)
        yield changes
        rebalance_chain(chain, decided_at)
    changes.append(ReservationChange(successor.application, successor.gives, reserved, add_reservations(chain)))


def _prepare_for_change(chain: Sequence[Entitlement], at: datetime) -> list[ReservationChange]:
    """Pin the successors' journal entries, and move any debt that an earlier release charged to the wrong year.

    That money has been spent, so moving it may overdraw a budget, and must not fail the change.
    """
    for member in chain:
        member.pin_successors_entries()
    moves = []
    for member in chain:
        if member.misplaced_debt:
            before = member.reservations
            member.charge_debts_to_paying_budgets(at)
            after = member.reservations
            moves.append(ReservationChange(member.application, member.gives, before, after, may_overdraw=True))
    return moves


def _take_over_payments(successor: Entitlement, chain: Sequence[Entitlement], at: datetime) -> None:
    """Count the chain's payments for the successor's months, and give it what the chain has reserved.

    The recount can reopen months of the cancelled decision. They were never reserved, so the successor's budget pays.
    """
    earlier = chain[-1]
    with keep_money_in_its_budget(chain, at):
        correct_balance_of_earlier_release(chain, at)
        reserved = add_reservations(chain)
        inheriting = replace(successor.balance, forfeited=earlier.balance.forfeited)
        *replaced, own = balance_chain([*(member.balance for member in chain), inheriting])
        for member, balance in zip(chain, replaced, strict=True):
            member.set_chain_share(balance.share, at)
    reopened = deduct(add_reservations(chain), reserved)
    offered = earlier.transferable_reservations
    inherited = {budget: max(amount - reopened.get(budget, ZERO), ZERO) for budget, amount in offered.items()}
    successor.take_over(inherited, own.share.earlier, at, earlier.forfeits)
