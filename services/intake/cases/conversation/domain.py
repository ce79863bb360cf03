"""The conversation aggregate: the messages of a case, the documents sent again, and the officials' private notes."""

# ruff: noqa: ARG002 (events carry more data than the aggregate needs to keep)

from collections.abc import Collection
from datetime import datetime
from typing import NamedTuple
from uuid import UUID

from eventsourcing.domain import event

from services.intake.cases.application.domain import ApplicantRequestChannel
from services.intake.cases.application.registration import StoredFiledDocument
from services.intake.cases.conversation.refusals import (
    DocumentNotRequested,
    MessageIsEmpty,
    OnlyOfficeRequestsDocuments,
    TooManyUnansweredMessages,
)
from shared.contracts.conversation import MessageSender
from shared.contracts.personal import Personal
from shared.kernel.commands.aggregate import Aggregate, DomainEvent

MAX_UNANSWERED_MESSAGES = 20
"""The maximum number of messages that an applicant can send before the office replies.

Each message adds an event, which makes the case slower to load in every service.
"""


class Note(NamedTuple):
    id: UUID
    author: UUID
    text: Personal
    at: datetime


class Conversation(Aggregate):
    """The messages, resubmitted documents and officials' notes of one case.

    It accepts commands whichever service is responsible for the case, and also after the case has ended.
    """

    class ConversationStarted(Aggregate.Created):
        application: UUID

    class MessageAdded(Aggregate.Event):
        sender: MessageSender
        text: Personal
        document: str | None
        at: datetime
        with_expert: bool = False
        scans: tuple[str, ...] = ()

    class RequestedDocumentsReceived(Aggregate.Event):
        documents: tuple[StoredFiledDocument, ...]
        through: ApplicantRequestChannel
        at: datetime

    class NoteAdded(Aggregate.Event):
        """An official added a private note. This event is never published, so that the applicant's pages cannot show it."""

        note: UUID
        author: UUID
        text: Personal
        at: datetime

    @staticmethod
    def create_id(application: UUID) -> str:
        return f"conversation:{application}"

    @event(ConversationStarted)
    def __init__(self, application: UUID) -> None:
        self.application = application
        self.notes: list[Note] = []
        self.unanswered_count = 0

    def post_message(
        self,
        sender: MessageSender,
        text: Personal,
        document: str | None,
        at: datetime,
        *,
        with_expert: bool = False,
        scans: tuple[str, ...] = (),
    ) -> None:
        """Add a message. Raise MessageIsEmpty, OnlyOfficeRequestsDocuments or TooManyUnansweredMessages."""
        if not (text.text or scans):
            raise MessageIsEmpty
        if document and (sender == "applicant" or with_expert):
            raise OnlyOfficeRequestsDocuments
        if sender == "applicant" and self.unanswered_count >= MAX_UNANSWERED_MESSAGES:
            raise TooManyUnansweredMessages(messages=MAX_UNANSWERED_MESSAGES)
        self._apply_message_added(sender, text, document, at, with_expert, scans)

    @staticmethod
    def require_documents_requested(codes: Collection[str], requested: Collection[str]) -> None:
        """Raise DocumentNotRequested unless the office has asked the applicant to resubmit each of these documents."""
        if not set(codes) <= set(requested):
            raise DocumentNotRequested

    @event(RequestedDocumentsReceived)
    def receive_documents(
        self, documents: tuple[StoredFiledDocument, ...], through: ApplicantRequestChannel, at: datetime
    ) -> None:
        """Record resubmitted documents. The caller must have checked them with `require_documents_requested`."""

    @event(NoteAdded)
    def add_note(self, note: UUID, author: UUID, text: Personal, at: datetime) -> None:
        self.notes.append(Note(note, author, text, at))

    @event(MessageAdded)
    def _apply_message_added(
        self,
        sender: MessageSender,
        text: Personal,
        document: str | None,
        at: datetime,
        with_expert: bool,
        scans: tuple[str, ...],
    ) -> None:
        self.unanswered_count = self.unanswered_count + 1 if sender == "applicant" else 0


EVENT_CLASSES_BY_STORED_NAME: dict[str, type[DomainEvent]] = {
    "conversation.started": Conversation.ConversationStarted,
    "conversation.message-added": Conversation.MessageAdded,
    "conversation.documents-received": Conversation.RequestedDocumentsReceived,
    "conversation.note-added": Conversation.NoteAdded,
}
