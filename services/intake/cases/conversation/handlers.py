"""Command handlers for a case's conversation."""

from uuid import UUID, uuid4

from services.intake.access import INTAKE_API_PREFIX
from services.intake.cases.application import submission
from services.intake.cases.application.correction_requests import validate_submitted_documents
from services.intake.cases.application.refusals import DocumentsNotUploaded, UnknownDocuments
from services.intake.cases.application.registration import APPLICATION_FORM_DOCUMENT_CODE
from services.intake.cases.conversation.access import (
    authorize_involved_official,
    authorize_message_sender,
    authorize_message_with_expert,
    is_message_with_expert,
)
from services.intake.cases.conversation.commands import AddNote, PostMessage, ReplaceDocuments
from services.intake.cases.conversation.domain import Conversation
from shared.case.annulment import require_no_annulment_request
from shared.case.case import Case
from shared.case.conversation import list_documents_awaited_from_applicant
from shared.case.loading import load_case
from shared.contracts.personal import Personal
from shared.identity.roles import OFFICIAL_ROLES, Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.documents import require_stored_documents
from shared.web.case_version import require_expected_case_version
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext

router = CommandRouter(prefix=f"{INTAKE_API_PREFIX}/applications", tags=["conversation"])


@router.command(
    "/{application}/messages",
    "Write to the office or to the applicant",
    roles=[*OFFICIAL_ROLES, Role.APPLICANT, Role.INSTITUTE_EXPERT],
    description="Add a message to the case, even after it has ended. A message that asks for a document pauses no "
    "time limit. An expert can ask the applicant while the examination is under way, and is never named to them.",
)
async def post_message(work: UnitOfWork, acting: ActorContext, application: UUID, command: PostMessage) -> str:
    case, conversation = await _load_case_and_conversation(work, acting, application)
    if with_expert := is_message_with_expert(acting.caller, case, command.with_expert, work.now):
        sender = authorize_message_with_expert(work, acting.caller, case)
    else:
        sender = authorize_message_sender(work, acting.caller, case, OFFICIAL_ROLES)
    case.require_not_erased()
    require_no_annulment_request(case)
    text = Personal(person=case.person, text=command.text)
    scans = await require_stored_documents(work.store.pool, case.person, command.scans)
    conversation.post_message(sender, text, command.document, work.now, with_expert=with_expert, scans=scans)
    if command.document and command.document not in (codes := list_resubmittable_document_codes(case)):
        raise UnknownDocuments(known=submission.get_document_titles(codes, case.edition)).attach_to_field("/document")
    work.save_aggregate(conversation)
    return case.subject


@router.command(
    "/{application}/replacements",
    "Send again the documents that the office has asked for",
    roles=[Role.APPLICANT, Role.CHANCELLERY],
)
async def replace_documents(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: ReplaceDocuments
) -> str:
    """Accept requested documents from the applicant, or from a clerk, who may also take them on paper."""
    case, conversation = await _load_case_and_conversation(work, acting, application)
    is_online = authorize_message_sender(work, acting.caller, case, [Role.CHANCELLERY]) == "applicant"
    case.require_not_erased()
    require_no_annulment_request(case)
    conversation.require_documents_requested(
        [d.code for d in command.documents], list_documents_awaited_from_applicant(case)
    )
    if is_online and (on_paper := [d.code for d in command.documents if not d.digest]):
        raise DocumentsNotUploaded(codes=submission.get_document_titles(on_paper, case.edition))
    filed = await validate_submitted_documents(work, case, (), command.documents)
    conversation.receive_documents(filed, "cabinet" if is_online else "chancellery", work.now)
    work.save_aggregate(conversation)
    return case.subject


@router.command("/{application}/notes", "Leave a note that only officials can read", roles=OFFICIAL_ROLES)
async def add_note(work: UnitOfWork, acting: ActorContext, application: UUID, command: AddNote) -> str:
    case, conversation = await _load_case_and_conversation(work, acting, application)
    authorize_involved_official(work, acting.caller, case)
    case.require_not_erased()
    conversation.add_note(uuid4(), acting.account, Personal(person=case.person, text=command.text), work.now)
    work.save_aggregate(conversation)
    return case.subject


def list_resubmittable_document_codes(case: Case) -> list[str]:
    """Return the codes of the documents that the office may ask the applicant to send again: all but a form signed online."""
    is_signed_online = case.registered.channel == submission.PORTAL_CHANNEL
    codes = (document.code for document in case.procedure.documents)
    return [code for code in codes if not (is_signed_online and code == APPLICATION_FORM_DOCUMENT_CODE)]


async def _load_case_and_conversation(
    work: UnitOfWork, acting: ActorContext, application: UUID
) -> tuple[Case, Conversation]:
    """Return the case and its conversation, which is new and unsaved if nobody has written yet."""
    stream = Conversation.create_id(application)
    await work.prefetch_events([str(application)], [stream])
    case = await load_case(work, application)
    await require_expected_case_version(work, case, acting.expected_versions)
    return case, await work.find_aggregate(Conversation, stream) or Conversation(application)
