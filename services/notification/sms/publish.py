"""Publishes the acceptance and the outcome of an SMS as integration events."""

from collections.abc import Iterable

from services.notification.mail.domain import MessageDelivery
from shared.contracts.common import PublicFact
from shared.contracts.delivery import SmsAccepted, SmsDelivered, SmsNotDelivered
from shared.kernel.commands.aggregate import DomainEvent
from shared.kernel.commands.unit_of_work import UnitOfWork


def map_sms_to_integration_events(
    event: DomainEvent, delivery: MessageDelivery, work: UnitOfWork
) -> Iterable[tuple[str, PublicFact]]:
    application = str(delivery.subject)
    match event:
        case MessageDelivery.Accepted():
            yield application, SmsAccepted(happened_at=work.now, message=delivery.message)
        case MessageDelivery.Delivered():
            yield application, SmsDelivered(happened_at=work.now, message=delivery.message)
        case MessageDelivery.GivenUp(reason=reason):
            yield application, SmsNotDelivered(happened_at=work.now, message=delivery.message, reason=reason)
