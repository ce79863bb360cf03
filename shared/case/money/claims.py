"""Finds the messages that tell of a new debt, although they announce no decision that can be contested."""

from decimal import Decimal
from uuid import UUID

from shared.case.case import Case
from shared.case.money.payment_status import lowers_a_payment
from shared.case.money.revocable_sum import get_owed_sum
from shared.contracts.commission import ApplicationDetermined, Giving
from shared.contracts.money import BenefitEvent, DebtClaimed, PaymentReturnCancelled
from shared.contracts.recalculations import BenefitRecalculated


def list_claims(case: Case) -> list[UUID]:
    """Return the events that undid a write-off, made a month count twice, or lowered a paid month without a remedy."""
    claims = []
    owed = Decimal(0)
    gives: Giving | None = None
    changes = (event for event in case.events.values() if isinstance(event.body, BenefitEvent | ApplicationDetermined))
    for event in sorted(changes, key=lambda event: event.version):
        if _is_claim(event.body, owed, gives):
            claims.append(event.id)
        if isinstance(event.body, ApplicationDetermined | BenefitRecalculated):
            gives = event.body.gives
        if isinstance(event.body, BenefitEvent) and event.body.standing:
            owed = Decimal(event.body.standing.owed)
    return claims


def _is_claim(change: object, owed_before: Decimal, before: Giving | None) -> bool:
    match change:
        case PaymentReturnCancelled() if change.standing:
            return Decimal(change.standing.owed) > owed_before
        case BenefitRecalculated(explains_complaint=False, is_carried_on=False) if change.gives and before:
            return bool(Decimal(change.owed_in_all or 0)) and lowers_a_payment(change.gives, before)
    return isinstance(change, DebtClaimed)


def list_open_claims(case: Case) -> list[UUID]:
    """A successor does not learn when an earlier case's debt is settled, so its recalculations always count."""
    if get_owed_sum(case):
        return list_claims(case)
    claims = list_claims(case) if case.registered.predecessors else []
    return [claim for claim in claims if isinstance(case.events[claim].body, BenefitRecalculated)]
