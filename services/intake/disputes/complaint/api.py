"""REST routes for the complaints in a case, and for their documents."""

from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Depends, Request, Response

from services.intake.access import INTAKE_API_PREFIX
from services.intake.cases.application.queries_api import load_case_without_access_check
from services.intake.cases.application.received_complaints import load_received_complaints
from services.intake.disputes.complaint import documents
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
from shared.web.command_execution import get_service_node
from shared.web.command_request import log_data_access
from shared.web.documents import PDF_ROUTE_OPTIONS, issues_specimens, serve_pdf_with_verification_code
from shared.web.language import RequestLanguage
from shared.web.read_your_writes import ReadYourWrites

CallerAllowedToReadComplaints = Annotated[
    Caller, Depends(allow_roles(Role.APPLICANT, *READER_ROLES_BY_CASE_PART[CasePart.CONVERSATION]))
]

router = APIRouter(prefix=f"{INTAKE_API_PREFIX}/applications/{{application}}/complaints", tags=["complaints"])


@router.get("", summary="List the case's complaints", dependencies=[Depends(ReadYourWrites())])
async def list_case_complaints(
    request: Request, application: UUID, caller: CallerAllowedToReadComplaints, language: RequestLanguage
) -> ComplaintsResponse:
    # In this order, a complaint that is registered in between is listed twice rather than not at all.
    received = await load_received_complaints(await get_service_node(request).begin_unit_of_work(), application)
    case = await _load_case_if_caller_may_read_complaints(request, application, caller)
    return build_complaints_response(case, received, language)


@router.get("/{complaint}/receipt/paper", summary="The complaint's receipt to print", **PDF_ROUTE_OPTIONS)
async def download_complaint_receipt(
    request: Request, application: UUID, complaint: UUID, caller: CallerAllowedToReadComplaints
) -> Response:
    case = await _load_case_if_caller_may_read_complaints(request, application, caller)
    work = await get_service_node(request).begin_unit_of_work()
    receipt = await documents.load_complaint_receipt(work, case, complaint, issues_specimens(request))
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
    answer = await documents.load_decision_notice(work, case, complaint, ordinal, issues_specimens(request))
    return await serve_pdf_with_verification_code(request, answer.document, answer.location)


async def _load_case_if_caller_may_read_complaints(request: Request, application: UUID, caller: Caller) -> Case:
    """Load the case if the caller may read its complaints, and write an official's access to the access log."""
    case = await load_case_without_access_check(request, application)
    if not can_act_for_applicant(case, caller, await get_service_node(request).read_clock()):
        require_may_read_case_part(caller, CasePart.CONVERSATION, CaseAccessScope.from_case(case))
        await log_data_access(request, caller, [application])
    return case
