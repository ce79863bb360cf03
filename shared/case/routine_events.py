"""Recognises the frequent events that change little, so that a read model or a service's reactions can ignore them.

Each type is named, so a new one wakes everything. `verify` ignores nothing, and so finds a wrong exclusion.
"""

from pydantic_core import from_json

from shared.contracts.commission import PaymentMade
from shared.contracts.delivery import NoticeShown, SmsAccepted, SmsDelivered, SmsNotDelivered
from shared.contracts.notification import (
    ActionDueSoon,
    ActionEscalated,
    BenefitEndAnnounced,
    EscalationWithdrawn,
    NoticeDelivered,
    NoticeNotDelivered,
)
from shared.contracts.payment_orders import ORDERS_PATH, PaymentConfirmed
from shared.contracts.recalculations import BenefitRecalculated
from shared.identity.roles import Role
from shared.kernel.store.event_store import EventRow

REMINDER_NAMES = frozenset(
    event.name() for event in (ActionDueSoon, ActionEscalated, EscalationWithdrawn, BenefitEndAnnounced)
)
EMAIL_OUTCOME_NAMES = frozenset({NoticeDelivered.name(), NoticeNotDelivered.name()})
DELIVERY_REPORT_NAMES = EMAIL_OUTCOME_NAMES.union(
    event.name() for event in (NoticeShown, SmsAccepted, SmsDelivered, SmsNotDelivered)
)
BENEFIT_PAYMENT_NAMES = frozenset({PaymentMade.name(), BenefitRecalculated.name()})


def is_pay_list_confirmation(row: EventRow) -> bool:
    """Return whether a treasury reports a benefit's payment as paid. That changes nothing that is due or owed."""
    return (
        row.type == PaymentConfirmed.name()
        and from_json(row.meta).get("role") == Role.PAYER
        and from_json(row.data)["order"].startswith(f"{ORDERS_PATH}/pay-lists/")
    )


def is_reminder_or_confirmation(row: EventRow) -> bool:
    """Outside notification, only the feed reads these."""
    return row.type in REMINDER_NAMES or is_pay_list_confirmation(row)


def is_reminder_or_benefit_payment(row: EventRow) -> bool:
    """A payment can change an obligation, the deadline for paying, and who last acted in the case."""
    return row.type in BENEFIT_PAYMENT_NAMES or is_reminder_or_confirmation(row)


def is_routine_event(row: EventRow) -> bool:
    """None of these changes a case's steps or custody. A delivery can move the period of a hearing or a complaint."""
    return row.type in DELIVERY_REPORT_NAMES or is_reminder_or_benefit_payment(row)
