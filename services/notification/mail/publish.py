"""Publishes the final outcome of an e-mail delivery as an integration event. Single attempts are not published."""

from collections.abc import Iterable
from typing import Any

from services.notification.mail.domain import MessageDelivery
from shared.contracts.common import PublicFact
from shared.contracts.notification import (
    ConvocationDelivered,
    ConvocationNotDelivered,
    NewWorkDelivered,
    NewWorkNotDelivered,
    NoticeDelivered,
    NoticeNotDelivered,
)
from shared.contracts.scoring import SheetMailed
from shared.kernel.commands.aggregate import DomainEvent
from shared.kernel.commands.unit_of_work import UnitOfWork


def map_delivery_to_integration_events(
    event: DomainEvent, delivery: MessageDelivery, work: UnitOfWork
) -> Iterable[tuple[str, PublicFact]]:
    """Map a delivered or abandoned e-mail to the integration event for its recipient: applicant, member or official."""
    if delivery.subject == delivery.message:
        return
    if delivery.sending is not None:
        if isinstance(event, MessageDelivery.Delivered):
            yield (
                str(delivery.subject),
                SheetMailed(happened_at=work.now, letter=delivery.message, sending=delivery.sending),
            )
        return
    fields: dict[str, Any] = {"happened_at": work.now, "attempts": delivery.attempts}
    delivered: type[PublicFact] = NoticeDelivered
    not_delivered: type[PublicFact] = NoticeNotDelivered
    if delivery.member == delivery.subject:
        delivered, not_delivered = NewWorkDelivered, NewWorkNotDelivered
        fields |= {"letter": delivery.message, "written": delivery.tried_at}
    elif delivery.member:
        delivered, not_delivered = ConvocationDelivered, ConvocationNotDelivered
        fields |= {"letter": delivery.message, "member": delivery.member}
    else:
        fields |= {"message": delivery.message}
    match event:
        case MessageDelivery.Delivered():
            yield str(delivery.subject), delivered.model_validate(fields)
        case MessageDelivery.GivenUp(reason=reason):
            yield str(delivery.subject), not_delivered.model_validate({**fields, "reason": reason})
