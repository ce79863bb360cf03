"""Response schemas for a case's conversation."""

from collections.abc import Mapping
from uuid import UUID

from pydantic import AwareDatetime, BaseModel, ConfigDict, Field

from services.intake.cases.application.schemas import PersonalText, get_corrected_registration_fields
from shared.case.case import Case
from shared.case.conversation import (
    is_applicant_message_unanswered,
    list_case_messages,
    list_documents_awaited_from_applicant,
)
from shared.case.corrections import iter_document_versions, list_digests_of_removed_files
from shared.case.events import CaseEvent
from shared.case.people.representation import get_representative_name, list_representatives
from shared.contracts.conversation import DocumentRemoved, DocumentReplaced, MessagePosted, MessageSender
from shared.contracts.intake import Document
from shared.procedure.display_names import get_display_names
from shared.texts.languages import Language

AuthorNames = Mapping[UUID | None, str]
"""The names of the officials who wrote in a case's conversation, by account id."""


class ConversationEntry(BaseModel):
    model_config = ConfigDict(validate_by_name=True)

    id: UUID
    sender: MessageSender = Field(alias="from")
    author: str | None = Field(
        description="The name of the representative or the official who wrote; only officials get an official's, "
        "and only those who may read the examination get an expert's"
    )
    at: AwareDatetime
    position: int = Field(description="Orders the messages and the changes of documents among each other")


class CaseMessageResponse(ConversationEntry):
    text: PersonalText = Field(description="Empty if only files were sent; null after an erasure")
    document: str | None = Field(description="The code of a document that the office asks for")
    document_title: str | None
    scans: list[str] = Field(description="The digests of the attached files that can still be downloaded")
    removed_scans: int = Field(description="How many of its files were removed or erased")
    with_expert: bool = Field(description="An expert's question, or the applicant's answer to one")


class DocumentChangeResponse(ConversationEntry):
    """An entry in a case's conversation, which says that a document was replaced or one of its files was removed.

    `digests` and `earlier_digests` list only the files that can still be downloaded.
    """

    document: str
    document_title: str
    removed: bool
    reason: PersonalText = Field(description="Why a file was removed; only officials get it")
    digests: list[str]
    earlier_digests: list[str]


class ConversationResponse(BaseModel):
    items: list[CaseMessageResponse] = Field(description="Oldest first")
    changes: list[DocumentChangeResponse] = Field(description="Oldest first")
    requested: list[str] = Field(description="The codes of the documents that the office waits for")
    unanswered: bool = Field(description="Whether the last message is the applicant's")
    language: PersonalText = Field(description="The language that the applicant chose")


class CaseNoteResponse(BaseModel):
    id: UUID
    author: str = Field(description="The official's name", examples=["Ольга Ким"])
    text: PersonalText
    at: AwareDatetime


class CaseNotesResponse(BaseModel):
    items: list[CaseNoteResponse] = Field(description="Oldest first")


class ConversationPresenter:
    """Builds the API response with a case's messages and document changes.

    `authors` holds the officials' names. It is None for the applicant, who must not see them.
    """

    def __init__(self, case: Case, authors: AuthorNames | None, language: Language) -> None:
        self._case, self._authors, self._language = case, authors, language
        self._representatives: dict[UUID | None, str | None] = {
            r.account: get_representative_name(case, r) for r in list_representatives(case) if r and r.account
        }
        self._removed_digests = list_digests_of_removed_files(case)

    def build_response(self) -> ConversationResponse:
        case, fields = self._case, get_corrected_registration_fields(self._case)
        return ConversationResponse(
            items=[self._build_message_response(event, body) for event, body in list_case_messages(case)],
            changes=[
                self._build_document_change_response(event, before.get(code), after[code])
                for event, before, after in iter_document_versions(case)
                for code in _list_changed_documents(event, before)
            ],
            requested=list_documents_awaited_from_applicant(case),
            unanswered=is_applicant_message_unanswered(case),
            language=fields["applicant.language"] or None,
        )

    def build_response_for_institute(self) -> ConversationResponse:
        """Return only the experts' questions and the answers to them."""
        messages = [
            self._build_message_response(e, body) for e, body in list_case_messages(self._case) if body.with_expert
        ]
        language = get_corrected_registration_fields(self._case)["applicant.language"]
        return ConversationResponse(
            items=messages, changes=[], requested=[], unanswered=False, language=language or None
        )

    def _build_message_response(self, event: CaseEvent, body: MessagePosted) -> CaseMessageResponse:
        title = body.document and self._get_document_title(body.document)
        scans = [] if self._case.is_erased else [digest for digest in body.scans if digest not in self._removed_digests]
        content = {
            "text": body.text.text,
            "scans": scans,
            "removed_scans": len(body.scans) - len(scans),
            "document": body.document,
            "document_title": title,
            "with_expert": body.with_expert,
        }
        return CaseMessageResponse.model_validate(self._describe_sender_and_time(event, body.sender) | content)

    def _build_document_change_response(
        self, event: CaseEvent, before: Document | None, after: Document
    ) -> DocumentChangeResponse:
        body = event.body
        is_online = isinstance(body, DocumentReplaced) and body.handed_in_through == "cabinet"
        removal = body if isinstance(body, DocumentRemoved) else None
        content = {
            "document": after.code,
            "document_title": self._get_document_title(after.code),
            "removed": removal is not None,
            "reason": removal.reason.text if removal and self._authors is not None else None,
            "digests": self._list_digests_of_downloadable_files(None if removal else after),
            "earlier_digests": self._list_digests_of_downloadable_files(None if removal else before),
        }
        entry = self._describe_sender_and_time(event, "applicant" if is_online else "office")
        return DocumentChangeResponse.model_validate(entry | content)

    def _describe_sender_and_time(self, event: CaseEvent, sender: MessageSender) -> dict[str, object]:
        author = ((self._authors or {}) if sender == "office" else self._representatives).get(event.author)
        at = event.at.astimezone(self._case.calendar.zone)
        return {"id": event.id, "sender": sender, "author": author, "at": at, "position": event.version}

    def _list_digests_of_downloadable_files(self, document: Document | None) -> list[str]:
        digests = document.digests if document and not self._case.is_erased else ()
        return [digest for digest in digests if digest not in self._removed_digests]

    def _get_document_title(self, code: str) -> str:
        return str(getattr(get_display_names(self._case.edition).documents[code].title, self._language))


def _list_changed_documents(event: CaseEvent, before: Mapping[str, Document]) -> list[str]:
    if isinstance(event.body, DocumentRemoved):
        return [code for code, document in before.items() if event.body.digest in document.digests]
    return [document.code for document in event.body.documents] if isinstance(event.body, DocumentReplaced) else []
