"""REST routes for commands on applications and for uploading scans."""

from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Form, Request, UploadFile

from services.intake.access import INTAKE_API_PREFIX, ChancelleryCommandRequest, OfficialCommandRequest
from services.intake.cases.application import (
    commands,
    correction_requests,
    handlers,
    later_documents,
    representatives,
    uploads,
)
from services.intake.cases.application.registering import register_application
from services.intake.identity.account.commands import IinOrBin, IssuePasswordCodeAtCounter
from services.intake.identity.account.counter import issue_password_code_at_counter
from services.intake.identity.account.login import get_installation_secret
from shared.documents.scans import SCAN_FILE_DESCRIPTION, require_readable_scan
from shared.identity.roles import OFFICIAL_ROLES, Role
from shared.upload_limits import MAX_DOCUMENT_MEGABYTES
from shared.web.body_limit import declare_upload_size_limit
from shared.web.command_execution import CommandAcceptedResponse
from shared.web.command_request import CommandRequest, command_request_for_roles, command_request_without_dry_run

ApplicantOrChancelleryCommandRequest = Annotated[
    CommandRequest, command_request_for_roles(Role.APPLICANT, Role.CHANCELLERY)
]
ScanUploadCommandRequest = Annotated[CommandRequest, command_request_without_dry_run(*OFFICIAL_ROLES, Role.APPLICANT)]

router = APIRouter(prefix=f"{INTAKE_API_PREFIX}/applications", tags=["applications"])
uploads_router = APIRouter(prefix=INTAKE_API_PREFIX, tags=["documents"])


@router.post("", name="register", status_code=201, summary="Receive and register a package")
async def register_paper_application(
    request: Request, by: OfficialCommandRequest, command: commands.RegisterApplication
) -> CommandAcceptedResponse:
    return await by.execute(register_application, get_installation_secret(request), command)


@router.post("/{application}/corrections", name="correct", summary="Correct a data-entry error in the registration")
async def correct_application_registration(
    application: UUID, by: ChancelleryCommandRequest, command: commands.CorrectRegistration
) -> CommandAcceptedResponse:
    return await by.execute(handlers.correct_registration, application, command)


@router.post(
    "/{application}/correction-requests",
    name="ask_for_corrections",
    summary="Request corrected documents; time limits are paused",
)
async def request_document_corrections(
    application: UUID, by: OfficialCommandRequest, command: commands.RequestDocumentCorrections
) -> CommandAcceptedResponse:
    return await by.execute(correction_requests.request_document_corrections, application, command)


@router.post("/{application}/corrected-documents", name="correct_package", summary="Submit the corrected documents")
async def submit_corrected_documents(
    application: UUID, by: ApplicantOrChancelleryCommandRequest, command: commands.SubmitCorrectedDocuments
) -> CommandAcceptedResponse:
    return await by.execute(correction_requests.accept_corrected_documents, application, command)


@router.post(
    "/{application}/brought-documents",
    name="bring",
    summary="Submit documents that a later step of the procedure requires",
)
async def submit_requested_documents(
    application: UUID, by: ApplicantOrChancelleryCommandRequest, command: commands.SubmitRequestedDocuments
) -> CommandAcceptedResponse:
    return await by.execute(later_documents.submit_documents, application, command)


@router.post(
    "/{application}/missed-documents",
    name="record_missed",
    summary="Record that the applicant missed the deadline for documents",
)
async def record_documents_not_submitted(
    application: UUID, by: OfficialCommandRequest, command: commands.RecordMissedDocumentDeadline
) -> CommandAcceptedResponse:
    return await by.execute(later_documents.record_documents_not_submitted, application, command)


@router.post("/{application}/executor", name="name_executor", summary="Assign or reassign the executor")
async def assign_application_executor(
    application: UUID, by: OfficialCommandRequest, command: commands.AssignApplicationExecutor
) -> CommandAcceptedResponse:
    return await by.execute(handlers.assign_executor, application, command)


@router.post("/{application}/admission", name="admit", summary="Admit the application after checking its documents")
async def admit_application(
    application: UUID, by: OfficialCommandRequest, command: commands.AdmitApplication
) -> CommandAcceptedResponse:
    return await by.execute(handlers.admit_application, application, command)


@router.post("/{application}/refusal", name="refuse", summary="Refuse on a ground of the procedure")
async def refuse_application(
    application: UUID, by: OfficialCommandRequest, command: commands.RefuseApplicationAtIntake
) -> CommandAcceptedResponse:
    return await by.execute(handlers.refuse_application, application, command, by.document_issuer)


@router.post("/{application}/materials", name="send_materials", summary="Send the materials to the national institute")
async def send_documents_to_institute(
    application: UUID, by: OfficialCommandRequest, command: commands.SendDocumentsForExpertReview
) -> CommandAcceptedResponse:
    return await by.execute(handlers.send_documents_to_institute, application, command)


@router.post(
    "/{application}/withdrawal", name="ask_to_withdraw", summary="Request withdrawal; the service with custody decides"
)
async def request_application_withdrawal(
    application: UUID, by: ApplicantOrChancelleryCommandRequest, command: commands.RequestApplicationWithdrawal
) -> CommandAcceptedResponse:
    return await by.execute(handlers.request_withdrawal, application, command)


@router.post(
    "/{application}/representative", name="name_representative", summary="Name or remove the applicant's representative"
)
async def set_applicant_representative(
    request: Request, application: UUID, by: ChancelleryCommandRequest, command: commands.SetApplicantRepresentative
) -> CommandAcceptedResponse:
    return await by.execute(representatives.set_representative, application, get_installation_secret(request), command)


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
) -> CommandAcceptedResponse:
    """Upload a scan before registering an application or submitting corrected documents.

    The response's `id` is the SHA-256 digest by which those commands refer to the scan. Applicants can upload only
    under their own IIN or BIN.
    """
    content = await file.read()
    await require_readable_scan(content)
    return await by.execute(uploads.store_scan_by_iin_or_bin, get_installation_secret(request), number, content)


@uploads_router.post(
    "/applications/{application}/documents",
    name="upload_for",
    status_code=201,
    summary="Upload a scan for an application",
    openapi_extra=declare_upload_size_limit(MAX_DOCUMENT_MEGABYTES),
)
async def upload_application_scan(
    application: UUID, by: ScanUploadCommandRequest, file: UploadFile
) -> CommandAcceptedResponse:
    """Upload a scan for an existing application. The response's `id` is its SHA-256 digest. No IIN or BIN is needed."""
    content = await file.read()
    await require_readable_scan(content)
    return await by.execute(uploads.store_scan_for_application, application, content)
