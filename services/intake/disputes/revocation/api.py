"""The route that prints the decision to revoke a grant."""

from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Query, Request, Response

from services.intake.access import INTAKE_API_PREFIX
from services.intake.disputes.revocation.documents import build_revocation_location, load_revocation_document
from shared.case.disputes.revocation import list_revocations
from shared.case.loading import load_case
from shared.case.people.read_access import CaseAccessScope, CasePart, require_may_read_case_part
from shared.case.people.representation import can_act_for_applicant
from shared.web.command_request import begin_unit_of_work_for_reading, log_data_access
from shared.web.documents import PDF_ROUTE_OPTIONS, serve_pdf_with_verification_code
from shared.web.hearing_routes import CallerAllowedToReadDecisions

router = APIRouter(prefix=f"{INTAKE_API_PREFIX}/applications/{{application}}/revocation", tags=["hearing"])


@router.get("/paper", summary="The decision that cancelled a grant for false documents", **PDF_ROUTE_OPTIONS)
async def download_revocation(
    request: Request,
    application: UUID,
    caller: CallerAllowedToReadDecisions,
    ordinal: Annotated[
        int | None, Query(ge=1, description="Counts the case's revocations. Default: the latest")
    ] = None,
) -> Response:
    work = await begin_unit_of_work_for_reading(request, caller)
    case = await load_case(work, application)
    if not can_act_for_applicant(case, caller, work.now):
        require_may_read_case_part(caller, CasePart.DECISION, CaseAccessScope.from_case(case))
        await log_data_access(request, caller, [application])
    case.require_not_erased()
    ordinal = ordinal or len(list_revocations(case))
    document = await load_revocation_document(request, work, case, ordinal)
    return await serve_pdf_with_verification_code(request, document, build_revocation_location(case, ordinal))
