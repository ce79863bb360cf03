"""Routes to read a draft, upload its scans, preview it and file it."""

from contextlib import suppress
from functools import partial
from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Depends, Request, Response, UploadFile

from services.intake.access import INTAKE_API_PREFIX
from services.intake.cases.application.queries_api import build_scan_download_response
from services.intake.cases.application.scan_files import list_scan_digests_of_all_documents
from services.intake.cases.application.uploads import ScanUploadedResponse
from services.intake.cases.draft import commands, filing, handlers
from services.intake.cases.draft.missing_documents import record_documents_missing_from_draft
from services.intake.cases.draft.previous import list_covered_periods
from services.intake.cases.draft.refusals import DraftIncomplete
from services.intake.cases.draft.schemas import (
    DraftApplicationListItem,
    DraftApplicationResponse,
    build_draft_response,
    build_draft_summary,
)
from services.intake.cases.incomplete.commands import ListMissingDocuments
from services.intake.identity.account.login import get_installation_secret
from shared.documents.scans import SCAN_FILE_DESCRIPTION, require_readable_scan
from shared.eds.refusals import CertificateRevocationStatusUnknown
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.kernel.store import documents
from shared.refusal import NotFound, Refused
from shared.upload_limits import MAX_DOCUMENT_MEGABYTES
from shared.web.access import allow_roles
from shared.web.body_limit import declare_upload_size_limit
from shared.web.command_execution import CommandAcceptedResponse, get_service_node
from shared.web.command_request import CommandRequest, command_request_for_roles, command_request_without_dry_run
from shared.web.documents import PDF_ROUTE_OPTIONS, issues_specimens, serve_pdf
from shared.web.language import RequestLanguage
from shared.web.openapi import describe_file_response

ApplicantCaller = Annotated[Caller, Depends(allow_roles(Role.APPLICANT))]

router = APIRouter(prefix=f"{INTAKE_API_PREFIX}/drafts", tags=["drafts"])


@router.get("", name="mine", summary="List the caller's drafts, most recently changed first")
async def list_my_drafts(
    request: Request, caller: ApplicantCaller, language: RequestLanguage
) -> list[DraftApplicationListItem]:
    return [
        build_draft_summary(current_draft, language)
        for current_draft in await handlers.list_own_drafts(
            await get_service_node(request).begin_unit_of_work(), caller
        )
    ]


@router.get("/{draft}", name="show", summary="Get a draft with its answers and missing parts")
async def get_draft(
    request: Request, draft: UUID, caller: ApplicantCaller, language: RequestLanguage
) -> DraftApplicationResponse:
    work = await get_service_node(request).begin_unit_of_work()
    current_draft = await handlers.load_visible_draft(work, caller, draft)
    scans = await documents.find_document_metadata_by_digest(
        work.store.pool, caller.account, list_scan_digests_of_all_documents(current_draft.content.files)
    )
    calls, zone = current_draft.edition.procedure.calls, current_draft.edition.act.zone
    call = (
        (calls.find_open_application_period(work.now, zone), calls.find_next_application_period(work.now, zone))
        if calls
        else (None, None)
    )
    covered = await list_covered_periods(work, caller, current_draft.account, current_draft.edition.procedure, language)
    return build_draft_response(current_draft, scans, call, covered, language)


@router.post(
    "/{draft}/documents",
    name="upload",
    status_code=201,
    summary=f"Upload a scan: {SCAN_FILE_DESCRIPTION}",
    openapi_extra=declare_upload_size_limit(MAX_DOCUMENT_MEGABYTES),
)
async def upload_draft_scan(
    draft: UUID, by: Annotated[CommandRequest, command_request_without_dry_run(Role.APPLICANT)], file: UploadFile
) -> ScanUploadedResponse:
    content = await file.read()
    await require_readable_scan(content)
    return ScanUploadedResponse.from_accepted(await by.execute(handlers.store_draft_scan, draft, content))


@router.get(
    "/{draft}/documents/{digest}",
    name="document",
    summary="Download a scan",
    response_class=Response,
    responses=describe_file_response(*documents.MEDIA_TYPE_BY_MAGIC_BYTES.values()),
)
async def download_scan(request: Request, draft: UUID, digest: str, caller: ApplicantCaller) -> Response:
    current_draft = await handlers.load_visible_draft(
        await get_service_node(request).begin_unit_of_work(), caller, draft
    )
    if digest not in list_scan_digests_of_all_documents(current_draft.content.files):
        raise NotFound
    return await build_scan_download_response(request, caller.account, digest)


@router.get("/{draft}/paper", name="paper", summary="Preview the application form to be signed", **PDF_ROUTE_OPTIONS)
async def download_draft_application(request: Request, draft: UUID, caller: ApplicantCaller) -> Response:
    work = await get_service_node(request).begin_unit_of_work()
    current_draft = await handlers.load_visible_draft(work, caller, draft)
    return await serve_pdf(
        request,
        await filing.preview_application_form(
            work, get_installation_secret(request), current_draft, issues_specimens(request)
        ),
        None,
    )


@router.post("/{draft}/filing", name="file", summary="Sign the application and file it")
async def sign_and_file_application(
    request: Request,
    draft: UUID,
    by: Annotated[CommandRequest, command_request_for_roles(Role.APPLICANT)],
    command: commands.SignAndSubmitApplication,
) -> CommandAcceptedResponse:
    """Sign and file the application. It normally gets its application number immediately.

    If the certification authority does not respond, the application counts as submitted and is registered later. The
    response's `after` field is then empty. A draft that lacks documents is refused and, if the applicant has consented,
    leaves a record in `/incomplete-packages/mine`.
    """
    at = await get_service_node(request).read_clock()
    try:
        return await by.execute(filing.sign_and_submit_application, draft, command, at, by.document_issuer)
    except CertificateRevocationStatusUnknown:
        return await by.execute(filing.store_pending_submission, draft, command, at, by.document_issuer)
    except DraftIncomplete:
        if by.optional_key and command.consent:  # without the idempotency key, so that a retry is refused again
            record = partial(
                record_documents_missing_from_draft,
                acting=by.actor_context,
                secret=get_installation_secret(request),
                draft=draft,
            )
            with suppress(Refused):
                await get_service_node(request).execute_command(record, by.event_actor)
        raise


@router.post("/{draft}/incomplete-package", status_code=201, summary="Get the written list of what a draft lacks")
async def list_missing_documents(
    request: Request,
    draft: UUID,
    by: Annotated[CommandRequest, command_request_for_roles(Role.APPLICANT)],
    _: ListMissingDocuments,
) -> CommandAcceptedResponse:
    """Record which documents the draft lacks. The provider's officials can read that list, but not the draft.

    The applicant can still edit and file the draft.
    """
    return await by.execute(record_documents_missing_from_draft, get_installation_secret(request), draft)
