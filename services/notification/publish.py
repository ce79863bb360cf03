"""Maps the service's domain events (notices and deliveries) to integration events."""

from collections.abc import Iterable
from typing import Any

from services.notification.mail.domain import MessageDelivery
from services.notification.mail.publish import map_delivery_to_integration_events as publish_delivery
from services.notification.notice.publish import map_notice_to_integration_events as publish_notice
from services.notification.sms.publish import map_sms_to_integration_events as publish_sms
from shared.contracts.common import PublicFact
from shared.kernel.commands.aggregate import DomainEvent
from shared.kernel.commands.unit_of_work import UnitOfWork


def map_to_integration_events(event: DomainEvent, aggregate: Any, work: UnitOfWork) -> Iterable[tuple[str, PublicFact]]:
    """Return the integration events for a domain event that is being saved. Its case must already be loaded."""
    if not isinstance(aggregate, MessageDelivery):
        return publish_notice(event, aggregate, work)
    publish = publish_sms if aggregate.channel == "sms" else publish_delivery
    return publish(event, aggregate, work)
