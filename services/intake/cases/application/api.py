"""Routes to upload scans, and to give an applicant a one-time code at the counter."""

from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Form, Request, UploadFile

from services.intake.access import INTAKE_API_PREFIX, ChancelleryCommandRequest
from services.intake.cases.application import (
    uploads,
)
from services.intake.cases.application.uploads import ScanUploadedResponse
from services.intake.identity.account.commands import IssuePasswordCodeAtCounter
from services.intake.identity.account.counter import issue_password_code_at_counter
from services.intake.identity.account.login import get_installation_secret
from shared.documents.scans import SCAN_FILE_DESCRIPTION, require_readable_scan
from shared.identity.roles import OFFICIAL_ROLES, Role
from shared.upload_limits import MAX_DOCUMENT_MEGABYTES
from shared.web.body_limit import declare_upload_size_limit
from shared.web.command_execution import CommandAcceptedResponse
from shared.web.command_request import CommandRequest, command_request_without_dry_run
from shared.web.person_fields import IinOrBin

ScanUploadCommandRequest = Annotated[CommandRequest, command_request_without_dry_run(*OFFICIAL_ROLES, Role.APPLICANT)]
CaseScanUploadCommandRequest = Annotated[
    CommandRequest, command_request_without_dry_run(*OFFICIAL_ROLES, Role.APPLICANT, Role.INSTITUTE_EXPERT)
]

router = APIRouter(prefix=f"{INTAKE_API_PREFIX}/applications", tags=["applications"])
uploads_router = APIRouter(prefix=INTAKE_API_PREFIX, tags=["documents"])


@router.post(
    "/{application}/password-code",
    name="give_code",
    summary="Give the applicant a one-time code for a password, at the counter",
)
async def issue_password_code_on_receipt(
    application: UUID, by: ChancelleryCommandRequest, command: IssuePasswordCodeAtCounter
) -> CommandAcceptedResponse:
    """Issue a one-time code for setting a password. It is printed on the receipt and is valid for seven days.

    If the account is already in use elsewhere, a second official must confirm the code before it can set a password.
    """
    return await by.execute(issue_password_code_at_counter, application, command)


@uploads_router.post(
    "/documents",
    name="upload",
    status_code=201,
    summary=f"Upload a scan: {SCAN_FILE_DESCRIPTION}",
    openapi_extra=declare_upload_size_limit(MAX_DOCUMENT_MEGABYTES),
)
async def upload_applicant_scan(
    request: Request, by: ScanUploadCommandRequest, number: Annotated[IinOrBin, Form()], file: UploadFile
) -> ScanUploadedResponse:
    """Upload a scan before registering an application or submitting corrected documents.

    Applicants can upload only under their own IIN or BIN.
    """
    content = await file.read()
    await require_readable_scan(content)
    accepted = await by.execute(uploads.store_scan_by_iin_or_bin, get_installation_secret(request), number, content)
    return ScanUploadedResponse.from_accepted(accepted)


@uploads_router.post(
    "/applications/{application}/documents",
    name="upload_for",
    status_code=201,
    summary="Upload a scan for an application",
    openapi_extra=declare_upload_size_limit(MAX_DOCUMENT_MEGABYTES),
)
async def upload_application_scan(
    application: UUID, by: CaseScanUploadCommandRequest, file: UploadFile
) -> ScanUploadedResponse:
    """Upload a scan for an existing application. No IIN or BIN is needed."""
    content = await file.read()
    await require_readable_scan(content)
    return ScanUploadedResponse.from_accepted(
        await by.execute(uploads.store_scan_for_application, application, content)
    )
