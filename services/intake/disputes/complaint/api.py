"""REST routes for the complaints in a case, and for their documents."""

from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Depends, Request, Response

from services.intake.access import INTAKE_API_PREFIX, ChancelleryCommandRequest
from services.intake.cases.application.api import ApplicantOrChancelleryCommandRequest
from services.intake.cases.application.queries_api import load_case_without_access_check
from services.intake.disputes.complaint import commands, documents, handlers
from services.intake.disputes.complaint.schemas import ComplaintsResponse, build_complaints_response
from shared.case.case import Case
from shared.case.people.read_access import (
    READER_ROLES_BY_CASE_PART,
    CaseAccessScope,
    CasePart,
    require_may_read_case_part,
)
from shared.case.people.representation import can_act_for_applicant
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.web.access import allow_roles
from shared.web.command_execution import CommandAcceptedResponse, get_service_node
from shared.web.command_request import CommandRequest, command_request_for_roles, log_data_access
from shared.web.documents import PDF_ROUTE_OPTIONS, is_demo_installation, serve_pdf_with_verification_code
from shared.web.language import RequestLanguage
from shared.web.read_your_writes import ReadYourWrites

HeadCommandRequest = Annotated[CommandRequest, command_request_for_roles(Role.HEAD)]
CallerAllowedToReadComplaints = Annotated[
    Caller, Depends(allow_roles(Role.APPLICANT, *READER_ROLES_BY_CASE_PART[CasePart.CONVERSATION]))
]

router = APIRouter(prefix=f"{INTAKE_API_PREFIX}/applications/{{application}}/complaints", tags=["complaints"])


@router.post("", status_code=201, summary="Complain of a decision, a stopped benefit or an overdue answer")
async def file_complaint(
    application: UUID, by: ApplicantOrChancelleryCommandRequest, command: commands.FileComplaint
) -> CommandAcceptedResponse:
    """Register a complaint, even after the time to complain has passed. The response's `id` is the complaint's id."""
    return await by.execute(handlers.file_complaint, application, command, by.document_issuer)


@router.post("/{complaint}/passing-on", summary="Record that the complaint was sent to the higher body")
async def pass_complaint_on(
    application: UUID, complaint: UUID, by: ChancelleryCommandRequest, command: commands.PassComplaintOn
) -> CommandAcceptedResponse:
    return await by.execute(handlers.pass_complaint_on, application, complaint, command)


@router.post("/{complaint}/extension", summary="Record that the time to answer the complaint was extended")
async def extend_complaint(
    application: UUID, complaint: UUID, by: ChancelleryCommandRequest, command: commands.ExtendComplaint
) -> CommandAcceptedResponse:
    return await by.execute(handlers.extend_complaint, application, complaint, command)


@router.post("/{complaint}/satisfaction", summary="Satisfy the complaint in full")
async def satisfy_complaint(
    application: UUID, complaint: UUID, by: HeadCommandRequest, command: commands.SatisfyComplaint
) -> CommandAcceptedResponse:
    """Uphold the complaint. The effect depends on what the complaint is about.

    A decision is cancelled, and a new case is registered to decide the application again. A stopped benefit is resumed.
    For an overdue answer, the delay is only acknowledged.
    """
    return await by.execute(handlers.satisfy_complaint, application, complaint, command, by.document_issuer)


@router.post("/{complaint}/decisions", status_code=201, summary="Record the higher body's or a court's decision")
async def record_complaint_decision(
    application: UUID, complaint: UUID, by: ChancelleryCommandRequest, command: commands.RecordComplaintDecision
) -> CommandAcceptedResponse:
    """Record the decision of the higher body or a court on the complaint.

    The outcome `cancelled` upholds the complaint, with the same effects as when the provider upholds it.
    """
    return await by.execute(handlers.record_complaint_decision, application, complaint, command, by.document_issuer)


@router.post("/{complaint}/decisions/{ordinal}/retraction", summary="Retract a decision that was recorded by mistake")
async def retract_complaint_decision(
    application: UUID,
    complaint: UUID,
    ordinal: int,
    by: ChancelleryCommandRequest,
    command: commands.RetractComplaintDecision,
) -> CommandAcceptedResponse:
    """Undo a decision on a complaint that was recorded by mistake.

    The complaint gets back its earlier state and deadlines, and the correct decision can then be recorded.
    """
    return await by.execute(handlers.retract_complaint_decision, application, complaint, ordinal, command)


@router.post("/{complaint}/withdrawal", summary="Take the complaint back")
async def withdraw_complaint(
    application: UUID, complaint: UUID, by: ApplicantOrChancelleryCommandRequest, command: commands.WithdrawComplaint
) -> CommandAcceptedResponse:
    return await by.execute(handlers.withdraw_complaint, application, complaint, command, by.document_issuer)


@router.get("", summary="List the case's complaints", dependencies=[Depends(ReadYourWrites())])
async def list_case_complaints(
    request: Request, application: UUID, caller: CallerAllowedToReadComplaints, language: RequestLanguage
) -> ComplaintsResponse:
    return build_complaints_response(
        await _load_case_if_caller_may_read_complaints(request, application, caller), language
    )


@router.get("/{complaint}/receipt/paper", summary="The complaint's receipt to print", **PDF_ROUTE_OPTIONS)
async def download_complaint_receipt(
    request: Request, application: UUID, complaint: UUID, caller: CallerAllowedToReadComplaints
) -> Response:
    case = await _load_case_if_caller_may_read_complaints(request, application, caller)
    work = await get_service_node(request).begin_unit_of_work()
    receipt = await documents.load_complaint_receipt(work, case, complaint, is_demo_installation(request))
    return await serve_pdf_with_verification_code(request, receipt.document, receipt.location)


@router.get(
    "/{complaint}/decisions/{ordinal}/paper", summary="The notice of how the complaint ended", **PDF_ROUTE_OPTIONS
)
async def download_complaint_answer(
    request: Request, application: UUID, complaint: UUID, ordinal: int, caller: CallerAllowedToReadComplaints
) -> Response:
    """Return the notice of one decision on the complaint as a PDF. `ordinal` numbers the complaint's decisions from 1."""
    case = await _load_case_if_caller_may_read_complaints(request, application, caller)
    work = await get_service_node(request).begin_unit_of_work()
    answer = await documents.load_decision_notice(work, case, complaint, ordinal, is_demo_installation(request))
    return await serve_pdf_with_verification_code(request, answer.document, answer.location)


async def _load_case_if_caller_may_read_complaints(request: Request, application: UUID, caller: Caller) -> Case:
    """Load the case if the caller may read its complaints, and write an official's access to the access log."""
    case = await load_case_without_access_check(request, application)
    if not can_act_for_applicant(case, caller, await get_service_node(request).clock.now()):
        require_may_read_case_part(caller, CasePart.CONVERSATION, CaseAccessScope.from_case(case))
        await log_data_access(request, caller, [application])
    return case
