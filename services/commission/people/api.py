"""HTTP routes for approved lists of people: pay a list and download its table for the bank."""

import asyncio
from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Request, Response

from services.commission.access import PREFIX, PROVIDER_ROLES, require_provider_official
from services.commission.entitlement.api import ByExecutor, Reader
from services.commission.people import handlers
from services.commission.people.commands import PayList, RecordShareSentBack
from services.commission.people.pay_list import load_pay_list_rows, render_pay_list
from shared.case.loading import load_case
from shared.identity.roles import OFFICIAL_ROLES
from shared.tables.xlsx import XLSX_MEDIA_TYPE
from shared.web.command_execution import Accepted
from shared.web.command_request import CommandRequest, begin_read_work, command_from, log_data_access
from shared.web.language import RequestLanguage
from shared.web.openapi import describe_file_response

router = APIRouter(prefix=PREFIX + "/lists/{application}", tags=["lists"])


@router.post("/payment", status_code=201, summary="Pay the list and finalise its table for the bank")
async def pay(
    application: UUID, by: Annotated[CommandRequest, command_from(*OFFICIAL_ROLES)], command: PayList
) -> Accepted:
    return await by.execute(handlers.pay_approved_list, application, command)


@router.post(
    "/sent-back", name="send_back", status_code=201, summary="Record that the bank sent back a person's payment"
)
async def record_bank_return(
    application: UUID, request: Request, by: ByExecutor, command: RecordShareSentBack
) -> Accepted:
    return await by.execute(handlers.record_share_sent_back, request.app.state.secret, application, command)


@router.get(
    "/pay-list.xlsx",
    name="pay_list",
    summary="The table of payees and sums",
    response_class=Response,
    responses=describe_file_response(XLSX_MEDIA_TYPE),
)
async def download_pay_list(application: UUID, request: Request, caller: Reader, language: RequestLanguage) -> Response:
    work = await begin_read_work(request, caller)
    case = await load_case(work, application)
    require_provider_official(caller, case.registered.provider, *PROVIDER_ROLES)
    await log_data_access(request, caller, [application])
    content = await asyncio.to_thread(render_pay_list, await load_pay_list_rows(work, case), language)
    name = f"attachment; filename=pay-list-{application}.xlsx"
    return Response(content, media_type=XLSX_MEDIA_TYPE, headers={"Content-Disposition": name})
