"""Finds what an official has to settle in a chain. Most of it only earlier releases could cause."""

from collections.abc import Iterable, Iterator
from typing import Literal

from services.commission.benefits.entitlement.chain import BenefitChain
from services.commission.benefits.entitlement.domain import Entitlement
from services.commission.benefits.entitlement.monthly_sums import total
from services.commission.benefits.entitlement.rebalancing import calculate_error_of_earlier_release
from services.commission.benefits.entitlement.stop_rules import find_stop_ground
from services.commission.payments.contract.balance import ContractBalance
from shared.case.annulment import is_annulled
from shared.case.case import Case
from shared.case.disputes.stops import derive_stop_id
from shared.procedure.general_law import is_paid_sum_claimed

FindingKind = Literal[
    "stopped-in-part",
    "two-accounts",
    "sent-too-much",
    "successor-annulled",
    "wrong-balance",
    "wrong-year",
    "claimed-without-ground",
    "granted-above-proposal",
]


def iter_findings(chain: BenefitChain, contracts: Iterable[ContractBalance]) -> Iterator[FindingKind]:
    if _has_sent_too_much(chain) or any(one.outstanding - one.written_off > one.granted for one in contracts):
        yield "sent-too-much"
    if any(_is_claimed_without_ground(case, entitlement) for case, entitlement in chain.grants):
        yield "claimed-without-ground"
    if any(entitlement.misplaced_debt for entitlement in chain.entitlements):
        yield "wrong-year"
    if not chain.case.registered.predecessors:
        return
    if is_annulled(chain.case):
        yield "successor-annulled"
    if not all(chain.is_stopped_for(stop.ground, stop.arose) for one in chain.entitlements for stop in one.stops):
        yield "stopped-in-part"
    if chain.grants and chain.find_newer_details(*chain.grants[-1]):
        yield "two-accounts"
    if calculate_error_of_earlier_release(chain.entitlements):
        yield "wrong-balance"


def _has_sent_too_much(chain: BenefitChain) -> bool:
    if not (entitlements := chain.entitlements):
        return False
    balances = [entitlement.balance for entitlement in entitlements]
    kept = sum(total(one.paid) - one.unrefunded - total(one.written_off) for one in balances)
    return kept > total(entitlements[-1].granted_sums)


def _is_claimed_without_ground(case: Case, entitlement: Entitlement) -> bool:
    """Return whether an earlier release's stop claims a one-time sum that was sent in time, against its ground."""
    return not entitlement.gives.every and any(
        case.calendar.to_local_date(payment.at) <= stop.arose
        and payment.ordinal not in entitlement.spared_payments[stop]
        for stop in entitlement.ordinary_stops
        if entitlement.stop_entries[stop].id == derive_stop_id(stop.ground, stop.since)
        if (ground := find_stop_ground(case, stop.ground)) and not is_paid_sum_claimed(ground)
        for payment in entitlement.unreturned_payments
    )
