"""The route that prints a demand."""

from uuid import UUID

from fastapi import APIRouter, Request, Response

from services.intake.access import INTAKE_API_PREFIX
from services.intake.disputes.demand.documents import build_demand_location, load_demand_document
from shared.case.money.demands import list_demands
from shared.refusal import NotFound
from shared.web.documents import PDF_ROUTE_OPTIONS, serve_pdf_with_verification_code
from shared.web.hearing_routes import CallerAllowedToReadDecisions, open_case_to_read_decision

router = APIRouter(prefix=f"{INTAKE_API_PREFIX}/applications/{{application}}/demands", tags=["obligations"])


@router.get("/{demand}/paper", summary="The decision that demanded a part of a grant back", **PDF_ROUTE_OPTIONS)
async def download_demand(
    request: Request, application: UUID, demand: UUID, caller: CallerAllowedToReadDecisions
) -> Response:
    work, case = await open_case_to_read_decision(request, caller, application)
    for ordinal, found in enumerate(list_demands(case), 1):
        if found.id == demand:
            document = await load_demand_document(request, work, case, found)
            return await serve_pdf_with_verification_code(request, document, build_demand_location(case, ordinal))
    raise NotFound
