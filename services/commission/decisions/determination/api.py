"""HTTP routes for determinations: an official grants or refuses an application, and the decision can be printed."""

from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Depends, Request, Response

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.decisions.determination import handlers
from services.commission.decisions.determination.commands import (
    GrantApplication,
    RefuseApplication,
    ReplaceDecisionWithGrant,
    ReplaceDecisionWithRefusal,
)
from services.commission.decisions.determination.corrections import list_official_decisions
from services.commission.decisions.determination.domain import OfficialDecision
from shared.case.case import Case
from shared.case.loading import load_case
from shared.case.people.officials import load_official_name
from shared.case.people.read_access import (
    READER_ROLES_BY_CASE_PART,
    CaseAccessScope,
    CasePart,
    require_may_read_case_part,
)
from shared.case.people.representation import can_act_for_applicant
from shared.case.takeover import has_taken_over_grant
from shared.contracts.commission import ApplicationDetermined
from shared.documents.calculations import add_calculation, add_calculation_to_refusal
from shared.documents.decisions import build_grant_decision_document, build_refusal_document
from shared.documents.issuing import build_document_location
from shared.documents.rendering import PdfDocument
from shared.identity.roles import OFFICIAL_ROLES, Role
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.refusal import NotFound
from shared.web.access import allow_roles
from shared.web.command_execution import CommandAcceptedResponse
from shared.web.command_request import (
    CommandRequest,
    begin_unit_of_work_for_reading,
    command_request_for_roles,
    log_data_access,
)
from shared.web.documents import PDF_ROUTE_OPTIONS, issues_specimens, serve_pdf_with_verification_code

router = APIRouter(prefix=COMMISSION_API_PREFIX + "/determinations/{application}", tags=["determinations"])
OfficialCommandRequest = Annotated[CommandRequest, command_request_for_roles(*OFFICIAL_ROLES)]
CallerAllowedToReadDecisions = Annotated[
    Caller, Depends(allow_roles(*READER_ROLES_BY_CASE_PART[CasePart.DECISION], Role.APPLICANT))
]


@router.post("/grant", name="grant", status_code=201, summary="Grant what was applied for")
async def grant_application(
    application: UUID, by: OfficialCommandRequest, command: GrantApplication
) -> CommandAcceptedResponse:
    return await by.execute(handlers.grant_application, application, command, by.document_issuer)


@router.post("/refusal", name="refuse", status_code=201, summary="Refuse on a ground of the procedure")
async def refuse_application(
    application: UUID, by: OfficialCommandRequest, command: RefuseApplication
) -> CommandAcceptedResponse:
    return await by.execute(handlers.refuse_application, application, command, by.document_issuer)


@router.post(
    "/corrections/grant",
    name="grant_instead",
    status_code=201,
    summary="Correct a decision to a grant, before notification",
)
async def replace_decision_with_grant(
    application: UUID, by: OfficialCommandRequest, command: ReplaceDecisionWithGrant
) -> CommandAcceptedResponse:
    return await by.execute(handlers.grant_application, application, command, by.document_issuer)


@router.post(
    "/corrections/refusal",
    name="refuse_instead",
    status_code=201,
    summary="Correct a decision to a refusal, before notification",
)
async def replace_decision_with_refusal(
    application: UUID, by: OfficialCommandRequest, command: ReplaceDecisionWithRefusal
) -> CommandAcceptedResponse:
    return await by.execute(handlers.refuse_application, application, command, by.document_issuer)


@router.get("/paper", name="paper", summary="The decision or refusal as a PDF", **PDF_ROUTE_OPTIONS)
async def download_decision(application: UUID, request: Request, caller: CallerAllowedToReadDecisions) -> Response:
    work = await begin_unit_of_work_for_reading(request, caller)
    case = await load_case(work, application)
    if not can_act_for_applicant(case, caller, work.now):
        require_may_read_case_part(caller, CasePart.DECISION, CaseAccessScope.from_case(case))
        await log_data_access(request, caller, [application])
    elif not is_decision_visible_to_applicant(case):
        raise NotFound
    location = build_document_location("determination", application, version=len(list_official_decisions(case)))
    document = await build_printable_decision(work, case, issues_specimens(request))
    return await serve_pdf_with_verification_code(request, document, location)


def is_decision_visible_to_applicant(case: Case) -> bool:
    """Return whether the applicant may already see the decision, which is so once the case has ended."""
    return case.progress.ended is not None


async def build_printable_decision(work: UnitOfWork, case: Case, specimen: bool) -> PdfDocument:
    """Build the document of the latest decision or refusal, or raise NotFound.

    The caller must have checked read access.
    """
    case.require_not_erased()
    latest = case.get_latest_event(ApplicationDetermined)
    if latest is None or has_taken_over_grant(case):
        raise NotFound
    determination = await work.load_aggregate(
        OfficialDecision, OfficialDecision.create_id(case.application, len(list_official_decisions(case)))
    )
    official, at = await load_official_name(work, determination.by), latest.happened_at
    reasons = latest.reasons.text if latest.reasons else None
    if latest.ground is None:
        goods = latest.in_kind.text if latest.in_kind else None
        document = build_grant_decision_document(
            case, reasons, latest.gives, goods, latest.calculation, official, at, specimen
        )
        return add_calculation(document, case.procedure, latest.calculation, latest.departure)
    document = build_refusal_document(
        case, handlers.OFFICIAL_DECISION_STEP_KIND, latest.ground, reasons, official, at, specimen
    )
    return add_calculation_to_refusal(document, case.procedure, latest.ground, latest.calculation, latest.departure)
