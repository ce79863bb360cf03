"""Writes a stop to every entitlement of a chain that is already loaded."""

from collections.abc import Iterator, Sequence
from datetime import date, datetime, tzinfo

from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.recipient import ReasonToStopBenefits
from services.commission.benefits.entitlement.values import PaymentStop, StopEntry


def list_months_claimed_from_chain(
    chain: Sequence[Entitlement], arose: date, zone: tzinfo, *, claims_paid_sum: bool
) -> set[date]:
    terms = _build_terms(chain, claims_paid_sum=claims_paid_sum)
    claimed = set()
    for member in chain:
        claimed |= member.list_months_claimed_by_stop(arose, member.list_spared_payments(arose, zone, **terms))
    return claimed


def stop_entitlements(
    chain: Sequence[Entitlement], reason: ReasonToStopBenefits, at: datetime, zone: tzinfo, *, claims_paid_sum: bool
) -> None:
    terms = _build_terms(chain, claims_paid_sum=claims_paid_sum)
    for member in chain:
        member.stop_benefit(reason.ground, reason.since, reason.by, at, zone, **terms)


def _build_terms(chain: Sequence[Entitlement], *, claims_paid_sum: bool) -> dict[str, bool]:
    return {"claims_paid_sum": claims_paid_sum, "counts_as_one_time": not chain[-1].gives.every}


def copy_missing_stops(chain: Sequence[Entitlement], entitlement: Entitlement, at: datetime, zone: tzinfo) -> None:
    for stop, entry in iter_missing_stops(chain, entitlement):
        if any(stop == other.revocation_stop for other in chain):
            entitlement.stop_for_revocation(stop.ground, stop.arose, entry.by, at)
        else:
            entitlement.stop_benefit(stop.ground, stop.arose, entry.by, at, zone, claims_paid_sum=entry.claims_paid_sum)


def iter_missing_stops(
    chain: Sequence[Entitlement], entitlement: Entitlement
) -> Iterator[tuple[PaymentStop, StopEntry]]:
    for other in chain:
        for stop in other.stops:
            if not entitlement.find_payment_stop(stop.ground, stop.arose):
                yield stop, other.stop_entries[stop]
