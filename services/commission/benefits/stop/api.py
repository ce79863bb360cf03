"""HTTP routes to record circumstances of benefit recipients, such as death or moving away, that stop their payments."""

import asyncio
from typing import Annotated

from fastapi import APIRouter, Depends, File, Form, Request, Response, UploadFile

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.benefits.entitlement.api import EntitlementId, ExecutorCommandRequest, OfficialOrAuditorCaller
from services.commission.benefits.entitlement.commands import ResumePayments, StopPayments
from services.commission.benefits.entitlement.four_eyes import queue_on_entitlement
from services.commission.benefits.stop import manual_stops, registry, upload
from services.commission.benefits.stop.confirmables import RESUMPTION
from services.commission.benefits.stop.refusals import InvalidRowsInBenefitStopTable
from services.commission.benefits.stop.schemas import RegistryImportResponse
from shared.case.people.read_access import CaseAccessScope, CasePart, require_may_read_case_part
from shared.tables.check import TableHasInvalidRows
from shared.tables.xlsx import XLSX_MEDIA_TYPE
from shared.upload_limits import MAX_CIRCUMSTANCE_SPREADSHEET_MEGABYTES
from shared.web.body_limit import declare_upload_size_limit
from shared.web.command_execution import CommandAcceptedResponse
from shared.web.language import RequestLanguage
from shared.web.load_shedding import ConcurrencyLimit
from shared.web.openapi import describe_file_response
from shared.web.table_uploads import IinsConfirmedDespiteNameMismatch, build_cell_errors_response, parse_confirmed_iins

UPLOAD_CONCURRENCY_LIMIT = ConcurrencyLimit(2, retry_after_seconds=10)

router = APIRouter(prefix=COMMISSION_API_PREFIX + "/payments/{provider}/circumstances", tags=["payments"])
entitlement_router = APIRouter(prefix=COMMISSION_API_PREFIX + "/entitlements/{entitlement}", tags=["entitlements"])


@router.post(
    "/tables",
    name="tell_all",
    status_code=201,
    summary="Record circumstances from a table",
    dependencies=[Depends(UPLOAD_CONCURRENCY_LIMIT)],
    openapi_extra=declare_upload_size_limit(MAX_CIRCUMSTANCE_SPREADSHEET_MEGABYTES),
)
async def import_benefit_stop_reason_table(
    provider: str,
    request: Request,
    by: ExecutorCommandRequest,
    language: RequestLanguage,
    ground: Annotated[str, Form(max_length=64)],
    table: Annotated[UploadFile, File()],
    same_people: IinsConfirmedDespiteNameMismatch = "",
) -> RegistryImportResponse:
    registry_upload = upload.BenefitStopTableUpload(by, provider, ground, parse_confirmed_iins(same_people))
    try:
        return await registry_upload.import_table(table, language)
    except TableHasInvalidRows as wrong:
        return build_cell_errors_response(
            request, InvalidRowsInBenefitStopTable(problems=len(wrong.checked.problems)), wrong
        )  # type: ignore[return-value]


@router.get(
    "/template.xlsx",
    name="empty_table",
    summary="An empty registry table to fill in",
    response_class=Response,
    responses=describe_file_response(XLSX_MEDIA_TYPE),
)
async def download_benefit_stop_table_template(
    provider: str, caller: OfficialOrAuditorCaller, language: RequestLanguage
) -> Response:
    require_may_read_case_part(caller, CasePart.PAYMENTS, CaseAccessScope(provider))
    content = await asyncio.to_thread(registry.build_benefit_stop_table_template, language)
    return Response(
        content, media_type=XLSX_MEDIA_TYPE, headers={"Content-Disposition": "attachment; filename=registry.xlsx"}
    )


@entitlement_router.post(
    "/stop", name="stop", status_code=201, summary="Stop the payments from the month in which the ground arose"
)
async def stop_benefit_payments(
    entitlement: EntitlementId, by: ExecutorCommandRequest, command: StopPayments
) -> CommandAcceptedResponse:
    return await by.execute(manual_stops.stop_payments, entitlement, command)


@entitlement_router.post("/resumption", name="resume", status_code=201, summary="Take back a stop that was a mistake")
async def resume_benefit_payments(
    entitlement: EntitlementId, by: ExecutorCommandRequest, command: ResumePayments
) -> CommandAcceptedResponse:
    return await by.execute(queue_on_entitlement, RESUMPTION, entitlement, command)
