"""Finds the messages that tell of a new debt, although they announce no decision that can be contested."""

from decimal import Decimal
from uuid import UUID

from shared.case.case import Case
from shared.case.money.payment_status import lowers_a_payment
from shared.case.money.revocable_sum import get_owed_sum
from shared.case.successors import find_grant_replaced_event
from shared.contracts.commission import ApplicationDetermined, Giving
from shared.contracts.money import BenefitEvent, DebtClaimed, PaymentReturnCancelled, RepaymentCancelled
from shared.contracts.recalculations import BenefitRecalculated


def list_claims(case: Case) -> list[UUID]:
    """Return the events that undid a write-off, a return or a repayment, or lowered a paid month without a remedy."""
    claims = []
    is_replaced = find_grant_replaced_event(case) is not None  # The successor may have refunded the repayment.
    owed = Decimal(0)
    gives: Giving | None = None
    changes = (event for event in case.events.values() if isinstance(event.body, BenefitEvent | ApplicationDetermined))
    for event in sorted(changes, key=lambda event: event.version):
        if _is_claim(event.body, owed, gives) or (is_replaced and isinstance(event.body, RepaymentCancelled)):
            claims.append(event.id)
        if isinstance(event.body, ApplicationDetermined | BenefitRecalculated):
            gives = event.body.gives
        if isinstance(event.body, BenefitEvent) and event.body.standing:
            owed = Decimal(event.body.standing.owed)
    return claims


def _is_claim(change: object, owed_before: Decimal, before: Giving | None) -> bool:
    match change:
        case PaymentReturnCancelled() | RepaymentCancelled() if change.standing:
            return Decimal(change.standing.owed) > owed_before
        case BenefitRecalculated(explains_complaint=False, is_carried_on=False) if change.gives and before:
            return bool(Decimal(change.owed_in_all or 0)) and lowers_a_payment(change.gives, before)
    return isinstance(change, DebtClaimed)


def list_open_claims(case: Case) -> list[UUID]:
    """A case does not learn when another case of its application is settled, so a claim that may concern one stays open."""
    if get_owed_sum(case):
        return list_claims(case)
    claims = list_claims(case) if case.registered.predecessors or find_grant_replaced_event(case) else []
    return [one for one in claims if isinstance(case.events[one].body, BenefitRecalculated | RepaymentCancelled)]
