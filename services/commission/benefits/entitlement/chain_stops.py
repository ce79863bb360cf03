"""Writes a stop to every entitlement of a chain that is already loaded."""

from collections.abc import Iterator, Sequence
from datetime import datetime

from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.recipient import ReasonToStopBenefits
from services.commission.benefits.entitlement.values import PaymentStop, StopEntry
from shared.case.case import Case
from shared.case.money.payment_status import is_own_month_due


def would_stop_claim_money(
    chain: Sequence[Entitlement], reason: ReasonToStopBenefits, case: Case, *, claims_paid_sum: bool
) -> bool:
    terms = _build_terms(chain, claims_paid_sum=claims_paid_sum)
    keeps_month = is_own_month_due(case, reason.ground, reason.since)
    for member in chain:
        spared = member.list_spared_payments(reason.since, case.calendar.zone, **terms)
        if member.list_months_claimed_by_stop(reason.since, spared, keeps_month=keeps_month):
            return True
    return False


def stop_entitlements(
    chain: Sequence[Entitlement],
    reason: ReasonToStopBenefits,
    at: datetime,
    case: Case,
    *,
    claims_paid_sum: bool,
    spares_paid: bool = False,
) -> None:
    terms = _build_terms(chain, claims_paid_sum=claims_paid_sum)
    terms["spares_paid"] = spares_paid
    terms["keeps_month"] = is_own_month_due(case, reason.ground, reason.since)
    for member in chain:
        member.stop_benefit(reason.ground, reason.since, reason.by, at, case.calendar.zone, **terms)


def _build_terms(chain: Sequence[Entitlement], *, claims_paid_sum: bool) -> dict[str, bool]:
    return {"claims_paid_sum": claims_paid_sum, "counts_as_one_time": not chain[-1].gives.every}


def copy_missing_stops(chain: Sequence[Entitlement], entitlement: Entitlement, at: datetime, case: Case) -> None:
    for stop, entry in iter_missing_stops(chain, entitlement):
        if any(stop == other.revocation_stop for other in chain):
            entitlement.stop_for_revocation(stop.ground, stop.arose, entry.by, at)
        else:
            terms = {
                "claims_paid_sum": entry.claims_paid_sum,
                "spares_paid": entry.spares_paid,
                "keeps_month": is_own_month_due(case, stop.ground, stop.arose),
            }
            entitlement.stop_benefit(stop.ground, stop.arose, entry.by, at, case.calendar.zone, **terms)


def iter_missing_stops(
    chain: Sequence[Entitlement], entitlement: Entitlement
) -> Iterator[tuple[PaymentStop, StopEntry]]:
    for other in chain:
        for stop in other.stops:
            if not entitlement.find_payment_stop(stop.ground, stop.arose):
                yield stop, other.stop_entries[stop]
