"""Finds what an official has to settle in a chain. Most of it only earlier releases could cause."""

from collections.abc import Iterable, Iterator
from typing import Literal

from services.commission.benefits.entitlement.chain import BenefitChain
from services.commission.payments.contract.balance import ContractBalance
from shared.case.annulment import is_annulled

FindingKind = Literal["stopped-in-part", "two-accounts", "sent-too-much", "successor-annulled"]


def iter_findings(chain: BenefitChain, contracts: Iterable[ContractBalance]) -> Iterator[FindingKind]:
    if _has_sent_too_much(chain) or any(contract.outstanding > contract.granted for contract in contracts):
        yield "sent-too-much"
    if not chain.case.registered.predecessors:
        return
    if is_annulled(chain.case):
        yield "successor-annulled"
    if not all(chain.is_stopped_for(stop.ground, stop.arose) for one in chain.entitlements for stop in one.stops):
        yield "stopped-in-part"
    if chain.grants and chain.find_newer_details(*chain.grants[-1]):
        yield "two-accounts"


def _has_sent_too_much(chain: BenefitChain) -> bool:
    if not (entitlements := chain.entitlements):
        return False
    kept = sum(sum(one.paid_sum_by_month.values()) - one.repaid_amount for one in entitlements)
    return kept > sum(entitlements[-1].granted_sums.values())
