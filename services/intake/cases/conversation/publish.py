"""Translate a conversation's domain events into integration events. Notes are left out: they stay in intake."""

from collections.abc import Iterator

from services.intake.cases.application.publish import convert_documents_for_integration_event
from services.intake.cases.conversation.domain import Conversation
from shared.contracts.common import PublicFact
from shared.contracts.conversation import DocumentReplaced, MessagePosted
from shared.kernel.commands.aggregate import DomainEvent
from shared.kernel.commands.unit_of_work import UnitOfWork


def conversation_event_to_integration_events(
    event: DomainEvent, conversation: Conversation, _: UnitOfWork
) -> Iterator[tuple[str, PublicFact]]:
    subject = str(conversation.application)
    match event:
        case Conversation.MessageAdded():
            yield (
                subject,
                MessagePosted(
                    happened_at=event.at,
                    sender=event.sender,
                    text=event.text,
                    document=event.document,
                    with_expert=event.with_expert,
                    scans=event.scans,
                ),
            )
        case Conversation.RequestedDocumentsReceived():
            documents = convert_documents_for_integration_event(event.documents)
            yield subject, DocumentReplaced(happened_at=event.at, documents=documents, handed_in_through=event.through)
