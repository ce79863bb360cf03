"""Routes to read the payment of an approved list of recipients, and its table for the bank."""

from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Query, Request, Response

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.benefits.entitlement.api import OfficialOrAuditorCaller
from services.commission.benefits.recipient_list.bank_table import build_bank_spreadsheet_response
from services.commission.benefits.recipient_list.pay_list import load_payments_of_recipient_list
from services.commission.benefits.recipient_list.progress import (
    GrantingProgressResponse,
    load_recipient_list_granting_progress,
)
from services.commission.benefits.recipient_list.schemas import UnbankedPeopleResponse, build_unbanked_people_response
from shared.case.loading import load_case
from shared.case.people.read_access import CaseAccessScope, CasePart, require_may_read_case_part
from shared.tables.xlsx import XLSX_MEDIA_TYPE
from shared.web.command_request import (
    begin_unit_of_work_for_reading,
    log_data_access,
)
from shared.web.documents import is_copy_for_trials
from shared.web.language import RequestLanguage
from shared.web.openapi import describe_file_response

router = APIRouter(prefix=COMMISSION_API_PREFIX + "/lists/{application}", tags=["lists"])


@router.get(
    "/pay-list.xlsx",
    name="pay_list",
    summary="The table of payees and sums",
    response_class=Response,
    responses=describe_file_response(XLSX_MEDIA_TYPE),
)
async def download_pay_list(
    application: UUID,
    request: Request,
    caller: OfficialOrAuditorCaller,
    language: RequestLanguage,
) -> Response:
    work = await begin_unit_of_work_for_reading(request, caller)
    case = await load_case(work, application)
    require_may_read_case_part(caller, CasePart.BANK_ACCOUNTS, CaseAccessScope.from_case(case))
    await log_data_access(request, caller, [application])
    return build_bank_spreadsheet_response(
        await load_payments_of_recipient_list(work, case),
        language,
        f"pay-list-{application}.xlsx",
        is_copy=is_copy_for_trials(request),
    )


@router.get("/granting", summary="How far the granting of the benefit to the approved list has got")
async def get_granting_progress(
    application: UUID, request: Request, caller: OfficialOrAuditorCaller
) -> GrantingProgressResponse:
    work = await begin_unit_of_work_for_reading(request, caller)
    case = await load_case(work, application)
    require_may_read_case_part(caller, CasePart.PAYMENTS, CaseAccessScope(case.registered.provider))
    return await load_recipient_list_granting_progress(work, case)


@router.get("/unbanked", summary="The people for whom the list gives no bank account")
async def list_unbanked_people(
    application: UUID, request: Request, caller: OfficialOrAuditorCaller, page: Annotated[int, Query(ge=1)] = 1
) -> UnbankedPeopleResponse:
    work = await begin_unit_of_work_for_reading(request, caller)
    case = await load_case(work, application)
    require_may_read_case_part(caller, CasePart.PAYMENTS, CaseAccessScope(case.registered.provider))
    await log_data_access(request, caller, [application])
    return await build_unbanked_people_response(work, case, page)
