"""REST routes to create a draft application, fill it in section by section, upload scans, preview it and file it."""

from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Depends, Request, Response, UploadFile

from services.intake.access import PREFIX
from services.intake.account.login import get_installation_secret
from services.intake.application.queries_api import build_scan_response
from services.intake.draft import commands, filing, handlers
from services.intake.draft.schemas import DraftLine, DraftShown, build_draft_response, build_draft_summary
from shared.eds.refusals import RevocationUnknown
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.kernel.store import documents
from shared.refusal import NotFound
from shared.web.access import allow
from shared.web.command_execution import Accepted, get_node
from shared.web.command_request import CommandRequest, command_from, plain_command_from
from shared.web.documents import PDF_ROUTE_OPTIONS, is_demo_installation, serve_pdf
from shared.web.language import RequestLanguage
from shared.web.openapi import describe_file_response

ApplicantCaller = Annotated[Caller, Depends(allow(Role.APPLICANT))]
ByApplicant = Annotated[CommandRequest, command_from(Role.APPLICANT)]
ByApplicantNoDryRun = Annotated[CommandRequest, plain_command_from(Role.APPLICANT)]

router = APIRouter(prefix=f"{PREFIX}/drafts", tags=["drafts"])


@router.post("", status_code=201, summary="Start a draft application, or resume the existing one")
async def begin(by: ByApplicant, command: commands.BeginApplication) -> Accepted:
    return await by.execute(handlers.start_draft, command)


@router.get("", name="mine", summary="List the caller's drafts, most recently changed first")
async def list_my_drafts(request: Request, caller: ApplicantCaller, language: RequestLanguage) -> list[DraftLine]:
    return [
        build_draft_summary(current_draft, language)
        for current_draft in await handlers.list_own_drafts(await get_node(request).begin_work(), caller.account)
    ]


@router.get("/{draft}", name="show", summary="Get a draft with its answers and missing parts")
async def get_draft(request: Request, draft: UUID, caller: ApplicantCaller, language: RequestLanguage) -> DraftShown:
    work = await get_node(request).begin_work()
    current_draft = await handlers.load_own_draft(work, caller.account, draft)
    scans = await documents.find_stored_documents(
        work.store.pool, caller.account, [*current_draft.content.documents.values()]
    )
    calls, zone = current_draft.edition.procedure.calls, current_draft.edition.act.zone
    call = (calls.find_open(work.now, zone), calls.find_next(work.now, zone)) if calls else (None, None)
    return build_draft_response(current_draft, scans, call, language)


@router.post("/{draft}/own-data", summary="Set the applicant's details")
async def give_own_data(draft: UUID, by: ByApplicant, command: commands.GiveOwnData) -> Accepted:
    return await by.execute(handlers.set_applicant_details, draft, command)


@router.post("/{draft}/project", summary="Set the answers to the procedure's form")
async def give_project(draft: UUID, by: ByApplicant, command: commands.GiveProject) -> Accepted:
    return await by.execute(handlers.set_project, draft, command)


@router.post("/{draft}/package", summary="Attach or remove documents")
async def give_documents(draft: UUID, by: ByApplicant, command: commands.GiveDocuments) -> Accepted:
    return await by.execute(handlers.update_documents, draft, command)


@router.post("/{draft}/representative", summary="Set or remove the applicant's representative")
async def give_representative(draft: UUID, by: ByApplicant, command: commands.GiveRepresentative) -> Accepted:
    return await by.execute(handlers.set_representative, draft, command)


@router.post("/{draft}/documents", status_code=201, summary="Upload a scan: PDF, JPEG or PNG, 20 MB at most")
async def upload(draft: UUID, by: ByApplicantNoDryRun, file: UploadFile) -> Accepted:
    content = await file.read()
    documents.detect_media_type(content)
    return await by.execute(handlers.store_draft_scan, draft, content)


@router.get(
    "/{draft}/documents/{digest}",
    name="document",
    summary="Download a scan",
    response_class=Response,
    responses=describe_file_response(*documents.MEDIA_TYPE_BY_MAGIC_BYTES.values()),
)
async def download_scan(request: Request, draft: UUID, digest: str, caller: ApplicantCaller) -> Response:
    current_draft = await handlers.load_own_draft(await get_node(request).begin_work(), caller.account, draft)
    if digest not in current_draft.content.documents.values():
        raise NotFound
    return await build_scan_response(request, caller.account, digest)


@router.get("/{draft}/paper", name="paper", summary="Preview the application form to be signed", **PDF_ROUTE_OPTIONS)
async def download_draft_application(request: Request, draft: UUID, caller: ApplicantCaller) -> Response:
    work = await get_node(request).begin_work()
    current_draft = await handlers.load_own_draft(work, caller.account, draft)
    return await serve_pdf(
        request,
        await filing.preview_application_form(
            work, get_installation_secret(request), current_draft, is_demo_installation(request)
        ),
        None,
    )


@router.post("/{draft}/filing", name="file", summary="Sign the application and file it")
async def sign_and_file(request: Request, draft: UUID, by: ByApplicant, command: commands.FileApplication) -> Accepted:
    """Sign and file the application. It gets its number immediately.

    If the certification authority does not respond, the application counts as submitted and is registered later.
    `after` is then empty.
    """
    at = await get_node(request).clock.now()
    try:
        return await by.execute(filing.file_application, draft, command, at, by.document_press)
    except RevocationUnknown:
        return await by.execute(filing.submit_pending, draft, command, at, by.document_press)


@router.post("/{draft}/end", summary="Discard a draft")
async def discard(draft: UUID, by: ByApplicant, command: commands.DiscardDraft) -> Accepted:
    return await by.execute(handlers.discard, draft, command)
