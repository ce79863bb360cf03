"""Keeps a write-off from forgiving a later debt, once its own debt has gone."""

from collections.abc import Callable, Collection, Sequence
from copy import deepcopy
from datetime import date, datetime
from decimal import Decimal

from services.commission.benefits.entitlement.chain_balance import balance_chain, balance_with_sums
from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.monthly_sums import MonthlySums, add, cap, deduct, group_by_month

type ChainChange = Callable[[Sequence[Entitlement], Entitlement], None]
"""Makes a change that may cause a new debt. It gets the chain and the command's member, or copies in a rehearsal."""


def list_months_of_new_debt(
    chain: Sequence[Entitlement], entitlement: Entitlement, rehearsal: ChainChange
) -> set[date]:
    """Return the months in which a write-off could forgive more after the change."""
    copies, copy = deepcopy((chain, entitlement))
    rehearsal(copies, copy)
    return set(deduct(_sum_forgivable(copies), _sum_forgivable(chain)))


def _sum_forgivable(chain: Sequence[Entitlement]) -> MonthlySums:
    return add(*(case.forgivable for case in balance_chain([member.balance for member in chain])))


def let_needless_write_offs_lapse(
    chain: Sequence[Entitlement],
    unconfirmed_raise: MonthlySums,
    new_debt_months: Collection[date],
    at: datetime,
    *,
    is_correctable: bool,
) -> None:
    """Call this before the chain changes. It changes no sum.

    A write-off is still needed while its own debt may come back: behind an unconfirmed raise, a successor's decision
    that can be corrected, or a return that can be cancelled. The last two give way in the `new_debt_months`.
    """
    confirmed = deduct(chain[-1].granted_sums, unconfirmed_raise)
    balances = balance_with_sums([member.balance for member in chain], confirmed)
    returned = group_by_month((part.month, part.sum) for member in chain for part in member.returned_payments)
    unused = deduct(add(*(one.write_offs for one in balances)), add(*(one.forgivable for one in balances)))
    needless = {} if is_correctable else deduct(unused, returned)
    needless |= {month: amount for month, amount in unused.items() if month in new_debt_months}
    for member in reversed(chain):
        needless = _let_unused_sums_lapse(member, needless, at)


def _let_unused_sums_lapse(
    entitlement: Entitlement, needless: dict[date, Decimal], at: datetime
) -> dict[date, Decimal]:
    """Start with the latest write-off, but keep those of a sent refund longest. Return what is left of `needless`."""
    has_refund = bool(entitlement.balance.refunded)
    latest_first = reversed(entitlement.write_offs.values())
    for write_off in sorted(latest_first, key=lambda one: has_refund and one.covers_refund):
        balance = entitlement.balance
        unused = cap(write_off.sums, deduct(balance.write_offs, balance.forgivable))
        if lapsed := cap(unused, needless):
            entitlement.let_write_off_lapse(write_off.ordinal, lapsed, at)
            needless = deduct(needless, lapsed)
    return needless
