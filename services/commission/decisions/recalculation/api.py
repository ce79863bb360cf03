"""The HTTP route that serves a decision to recalculate a benefit."""

from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Path, Request, Response

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.decisions.recalculation.documents import (
    build_recalculation_location,
    load_recalculation_document,
)
from shared.web.documents import PDF_ROUTE_OPTIONS, serve_pdf_with_verification_code
from shared.web.hearing_routes import CallerAllowedToReadDecisions, open_case_to_read_decision

router = APIRouter(prefix=COMMISSION_API_PREFIX + "/determinations/{application}", tags=["determinations"])


@router.get("/recalculations/{ordinal}/paper", summary="A decision to recalculate as a PDF", **PDF_ROUTE_OPTIONS)
async def download_recalculation(
    application: UUID, ordinal: Annotated[int, Path(ge=1)], request: Request, caller: CallerAllowedToReadDecisions
) -> Response:
    work, case = await open_case_to_read_decision(request, caller, application)
    document = await load_recalculation_document(request, work, case, ordinal)
    return await serve_pdf_with_verification_code(request, document, build_recalculation_location(case, ordinal))
