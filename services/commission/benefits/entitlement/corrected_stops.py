"""Restates the stops that were entered while a mistaken decision gave another kind of benefit."""

from collections.abc import Sequence

from services.commission.benefits.entitlement.chain import iter_earlier_entitlements
from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.updates import save_entitlement_and_budget_on_exit
from services.commission.benefits.entitlement.values import PaymentStop
from shared.case.case import Case
from shared.case.money.payment_status import is_own_month_due
from shared.kernel.commands.unit_of_work import UnitOfWork


async def fit_stops_to_corrected_grant(work: UnitOfWork, case: Case, entitlement: Entitlement) -> None:
    if not entitlement.ordinary_stops:
        return
    earlier = [one async for _, one in iter_earlier_entitlements(work, case)]
    async with save_entitlement_and_budget_on_exit(work, entitlement):
        for stop in sorted(entitlement.ordinary_stops, key=lambda one: one.arose):
            _restate_in_earlier_cases(work, earlier, entitlement, stop, case)
            keeps_month = is_own_month_due(case, stop.ground, stop.arose)
            entitlement.restate_stop(stop, entitlement.spared_payments[stop], work.now, keeps_month=keeps_month)


def _restate_in_earlier_cases(
    work: UnitOfWork, earlier: Sequence[Entitlement], newest: Entitlement, stop: PaymentStop, case: Case
) -> None:
    """A stop that is older than a case's successor stays as it is."""
    zone = case.calendar.zone
    is_one_time = not newest.gives.every
    claims = is_one_time and newest.stop_entries[stop].claims_paid_sum
    for member in earlier:
        same = member.find_payment_stop(stop.ground, stop.arose)
        if not (same and member.stop_entries[same].follows_hand_over):
            return
        spared = member.list_spared_payments(stop.arose, zone, claims_paid_sum=claims, counts_as_one_time=is_one_time)
        member.restate_stop(same, spared, work.now, keeps_month=is_own_month_due(case, stop.ground, stop.arose))
