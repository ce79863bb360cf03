"""The routes that print the decision to revoke a grant, and the announcement of a revocation or a reduction."""

from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Query, Request, Response

from services.intake.access import INTAKE_API_PREFIX
from services.intake.disputes.revocation import announcement
from services.intake.disputes.revocation.documents import build_revocation_location, load_revocation_document
from shared.case.disputes.revocation import list_revocations
from shared.web.documents import PDF_ROUTE_OPTIONS, serve_pdf_with_verification_code
from shared.web.hearing_routes import CallerAllowedToReadDecisions, open_case_to_read_decision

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
    work, case = await open_case_to_read_decision(request, caller, application)
    ordinal = ordinal or len(list_revocations(case))
    document = await load_revocation_document(request, work, case, ordinal)
    return await serve_pdf_with_verification_code(request, document, build_revocation_location(case, ordinal))


@router.get(
    "/announcement/paper", summary="The latest announcement of a revocation or a reduction", **PDF_ROUTE_OPTIONS
)
async def download_grant_announcement(
    request: Request, application: UUID, caller: CallerAllowedToReadDecisions
) -> Response:
    work, case = await open_case_to_read_decision(request, caller, application)
    event = announcement.get_latest_announcement(case)
    document = await announcement.load_announcement_document(request, work, case, event)
    return await serve_pdf_with_verification_code(
        request, document, announcement.build_announcement_location(case, event)
    )
