"""Records in each entitlement of a chain what the chain's balance says about it."""

from collections.abc import Iterable, Sequence
from datetime import datetime
from decimal import Decimal

from services.commission.benefits.entitlement.chain_balance import balance_chain, calculate_net_debt
from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.monthly_sums import (
    ZERO,
    cap,
    deduct,
    take,
    total,
)
from services.commission.benefits.entitlement.reservations import add_by_budget


def rebalance_chain(entitlements: Sequence[Entitlement], at: datetime) -> None:
    if granted := [entitlement for entitlement in entitlements if not entitlement.annulled]:
        for entitlement, balance in zip(granted, balance_chain([one.balance for one in granted]), strict=True):
            entitlement.set_chain_share(balance.share, at)


def correct_balance_of_earlier_release(entitlements: Sequence[Entitlement], at: datetime) -> None:
    """Rebalance a chain before it changes, so that a debt which that release overlooked is not demanded with the change."""
    stored = [entitlement.balance for entitlement in entitlements]
    right = balance_chain(stored)
    overlooked = calculate_net_debt(right) - calculate_net_debt(stored)
    for entitlement, old, new in zip(entitlements, stored, right, strict=True):
        if unclaimed := take(deduct(new.owed, old.owed), overlooked):
            entitlement.leave_debt_unclaimed(unclaimed, at)
            overlooked -= total(unclaimed)
        entitlement.set_chain_share(new.share, at)


def calculate_error_of_earlier_release(entitlements: Sequence[Entitlement]) -> Decimal:
    """Return the debt that is not claimed. It is negative if the recipient is entitled to more than is shown as due."""
    if not any(entitlement.replaced_by or entitlement.unclaimed_sums for entitlement in entitlements):
        return ZERO
    stored = [entitlement.balance for entitlement in entitlements]
    right = balance_chain(stored)
    unclaimed = sum((total(cap(case.unsettled, case.unclaimed)) for case in right), ZERO)
    return calculate_net_debt(right) - calculate_net_debt(stored) + unclaimed


def needs_correction(entitlements: Sequence[Entitlement]) -> bool:
    has_wrong_year = any(entitlement.misplaced_debt for entitlement in entitlements)
    return has_wrong_year or calculate_error_of_earlier_release(entitlements) != 0


def add_reservations(entitlements: Iterable[Entitlement]) -> dict[str, Decimal]:
    return add_by_budget(*(entitlement.reservations for entitlement in entitlements))
