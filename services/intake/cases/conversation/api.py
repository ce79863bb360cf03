"""Routes to read a case's messages and the officials' notes."""

from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Depends, Request

from services.intake.access import INTAKE_API_PREFIX
from services.intake.cases.application.message_files import can_read_messages_with_expert
from services.intake.cases.application.queries_api import load_case_without_access_check
from services.intake.cases.conversation.domain import Conversation
from services.intake.cases.conversation.schemas import (
    CaseNoteResponse,
    CaseNotesResponse,
    ConversationPresenter,
    ConversationResponse,
)
from shared.case.events import CaseEvent
from shared.case.people.expert_secrecy import can_know_experts
from shared.case.people.officials import load_names_of_officials
from shared.case.people.parties import require_caller_not_party_to_case
from shared.case.people.read_access import (
    READER_ROLES_BY_CASE_PART,
    CaseAccessScope,
    CasePart,
    can_read_case_part,
    require_may_read_case_part,
)
from shared.case.people.representation import can_act_for_applicant
from shared.contracts.conversation import DocumentRemoved, DocumentReplaced, MessagePosted
from shared.identity.roles import INSTITUTE_ROLES, Role
from shared.identity.tokens import Caller
from shared.web.access import allow_roles
from shared.web.command_request import (
    begin_unit_of_work_for_reading,
    identify_caller,
    log_data_access,
)
from shared.web.language import RequestLanguage

CallerAllowedToReadMessages = Annotated[
    Caller, Depends(allow_roles(Role.APPLICANT, *READER_ROLES_BY_CASE_PART[CasePart.CONVERSATION], *INSTITUTE_ROLES))
]
CallerAllowedToReadNotes = Annotated[Caller, Depends(allow_roles(*READER_ROLES_BY_CASE_PART[CasePart.CONVERSATION]))]
CONVERSATION_EVENT_TYPES = (MessagePosted, DocumentReplaced, DocumentRemoved)

router = APIRouter(prefix=f"{INTAKE_API_PREFIX}/applications", tags=["conversation"])


@router.get("/{application}/messages", summary="List the messages between the applicant and the office")
async def list_case_messages(
    request: Request, application: UUID, caller: CallerAllowedToReadMessages, language: RequestLanguage
) -> ConversationResponse:
    """The institute gets only the experts' questions and the answers to them."""
    case, work = (
        await load_case_without_access_check(request, application),
        await begin_unit_of_work_for_reading(request, caller),
    )
    if can_act_for_applicant(case, caller, work.now):
        return ConversationPresenter(case, None, language).build_response()
    scope = CaseAccessScope.from_case(case)
    reads_all = can_read_case_part(caller, CasePart.CONVERSATION, scope)
    knows_experts = await can_know_experts(work, identify_caller(request, caller), case, CasePart.EXAMINATION)
    if not can_read_messages_with_expert(caller, scope):
        require_may_read_case_part(caller, CasePart.CONVERSATION, scope)
    entries = [event for event in case.events.values() if isinstance(event.body, CONVERSATION_EVENT_TYPES)]
    if entries := [event for event in entries if reads_all or _is_with_expert(event)]:
        await log_data_access(request, caller, [application])
    authors = {event.author for event in entries if event.author and (knows_experts or not _is_with_expert(event))}
    officials = await load_names_of_officials(work, authors)
    presenter = ConversationPresenter(case, {a: o.name for a, o in officials.items()}, language)
    return presenter.build_response() if reads_all else presenter.build_response_for_institute()


def _is_with_expert(event: CaseEvent) -> bool:
    return isinstance(event.body, MessagePosted) and event.body.with_expert


@router.get("/{application}/notes", summary="List the officials' notes on the case")
async def list_case_notes(request: Request, application: UUID, caller: CallerAllowedToReadNotes) -> CaseNotesResponse:
    """List the officials' private notes on a case. An official who is a party to the case is refused."""
    case, work = (
        await load_case_without_access_check(request, application),
        await begin_unit_of_work_for_reading(request, caller),
    )
    require_may_read_case_part(caller, CasePart.CONVERSATION, CaseAccessScope.from_case(case))
    await require_caller_not_party_to_case(work, identify_caller(request, caller), case)
    conversation = await work.find_aggregate(Conversation, Conversation.create_id(application))
    notes = conversation.notes if conversation else []
    if notes:
        await log_data_access(request, caller, [application])
    authors, zone = await load_names_of_officials(work, {note.author for note in notes}), case.calendar.zone
    return CaseNotesResponse(
        items=[
            CaseNoteResponse(id=n.id, author=authors[n.author].name, text=n.text.text, at=n.at.astimezone(zone))
            for n in notes
        ]
    )
