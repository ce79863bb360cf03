"""Routes to read the table of a call's grants and to download its workbooks."""

import asyncio
from typing import Annotated, get_args

from fastapi import APIRouter, Depends, Query, Request, Response

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.benefits.entitlement.api import OfficialOrAuditorCaller
from services.commission.benefits.grant_budget.calls import (
    CallForApplicationsKey,
    LatestCallDefinition,
    load_latest_call_definition,
)
from services.commission.benefits.recipient_list.takers import take_order
from services.commission.payments.grants import queries, workbooks
from services.commission.payments.grants.projections import CALL_APPLICATIONS_PROJECTION
from services.commission.payments.grants.schemas import CallGrantsResponse, GrantStage, OtherStage
from shared.case.people.parties import is_caller_party_to_case
from shared.case.people.read_access import CaseAccessScope, CasePart, require_may_read_case_part
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.pagination import Cursor, PageSize, decode_cursor, encode_cursor
from shared.tables.xlsx import XLSX_MEDIA_TYPE
from shared.texts.languages import Language
from shared.web.access import allow_roles
from shared.web.command_execution import build_event_actor, get_service_node
from shared.web.command_request import begin_unit_of_work_for_reading, log_data_access
from shared.web.commands import ActorContext, FilterText
from shared.web.documents import is_copy_for_trials
from shared.web.idempotency import allow_without_idempotency_key
from shared.web.language import RequestLanguage
from shared.web.openapi import describe_file_response
from shared.web.read_your_writes import ReadYourWrites

router = APIRouter(
    prefix=COMMISSION_API_PREFIX + "/calls/{act}/{procedure}/{call}",
    tags=["payments"],
    dependencies=[Depends(ReadYourWrites(CALL_APPLICATIONS_PROJECTION.name))],
)


async def read_call_key(act: str, procedure: str, call: str) -> CallForApplicationsKey:
    return CallForApplicationsKey(f"{act}/{procedure}", call)


CallKey = Annotated[CallForApplicationsKey, Depends(read_call_key)]


@router.get("/grants", summary="A call's grants that are to sign, to pay, to report, owed or closed")
async def list_call_grants(
    key: CallKey,
    request: Request,
    caller: OfficialOrAuditorCaller,
    language: RequestLanguage,
    stage: Annotated[GrantStage | None, Query(description="Default: the first that has a grant")] = None,
    cursor: Cursor = None,
    limit: PageSize = 50,
) -> CallGrantsResponse:
    work, call = await _open_call(request, caller, key, CasePart.PAYMENTS)
    totals = await queries.fetch_stage_totals(work, call, language)
    stage = stage or next((total for total in totals if total.count), totals[0]).stage
    after = decode_cursor(cursor, tuple[FilterText])[0] if cursor else ""
    rows = await queries.fetch_call_rows(work, call, [stage], language, after, limit + 1)
    await log_data_access(request, caller, [row.grant.application for row in rows[:limit]])
    following = encode_cursor(rows[limit - 1].grant.number) if rows[limit:] else None
    return CallGrantsResponse(stage=stage, totals=totals, items=[row.grant for row in rows[:limit]], next=following)


@router.get(
    "/workbook",
    summary="All applications of a call as a table, with verdicts, points, money and answers",
    response_class=Response,
    responses=describe_file_response(XLSX_MEDIA_TYPE),
)
async def download_call_workbook(
    key: CallKey, request: Request, caller: OfficialOrAuditorCaller, language: RequestLanguage
) -> Response:
    work, call = await _open_call(request, caller, key, CasePart.PAYMENTS)
    rows = await queries.fetch_call_rows(work, call, [*get_args(GrantStage), *get_args(OtherStage)], language)
    await log_data_access(request, caller, [row.grant.application for row in rows])
    content = await asyncio.to_thread(workbooks.write_applications_workbook, key.code, rows, language)
    return _serve_workbook(content, "applications.xlsx")


@router.get(
    "/orders-to-pay",
    summary="A call's payment orders that the accountant has, and that have no outcome",
    response_class=Response,
    responses=describe_file_response(XLSX_MEDIA_TYPE),
)
async def download_orders_to_pay(
    key: CallKey, request: Request, caller: OfficialOrAuditorCaller, language: RequestLanguage
) -> Response:
    work, call = await _open_call(request, caller, key, CasePart.BANK_ACCOUNTS)
    orders = [one for one in await queries.list_orders_to_pay(work, call) if one.downloaded_at]
    return await _serve_orders(request, caller, orders, language)


@router.post(
    "/orders-to-pay",
    summary="Give a call's payment orders to the accountant, as a table",
    dependencies=[Depends(allow_without_idempotency_key)],
    response_class=Response,
    responses=describe_file_response(XLSX_MEDIA_TYPE),
)
async def give_orders_to_accountant(
    key: CallKey,
    request: Request,
    caller: Annotated[Caller, Depends(allow_roles(Role.EXECUTOR))],
    language: RequestLanguage,
) -> Response:
    """No treasury gets these orders afterwards.

    An order is left out if it is withheld, a treasury has fetched it, or an entry waits for a second official.
    """
    work, call = await _open_call(request, caller, key, CasePart.BANK_ACCOUNTS)
    provider = call.edition.procedure.provider.code
    caller.require_service_provider_role(Role.EXECUTOR, provider=provider)
    work.actor = build_event_actor(caller, Role.EXECUTOR, provider=provider)
    identity = ActorContext(caller, secret=request.app.state.secret).identity
    orders = [
        one
        for one in await queries.list_orders_to_pay(work, call)
        if not await is_caller_party_to_case(work, identity, one.money.case)  # left for a colleague
    ]
    taken = list[queries.OrderToPay]()

    async def take_orders(command: UnitOfWork) -> str:
        taken.clear()  # The command runs again after a conflict.
        for one in orders:
            if await take_order(command, one.money.case.application, one.order.number, "accountant") == "accountant":
                taken.append(one)
        return provider

    await get_service_node(request).execute_command(take_orders, work.actor)
    return await _serve_orders(request, caller, taken, language)


async def _serve_orders(
    request: Request, caller: Caller, orders: list[queries.OrderToPay], language: Language
) -> Response:
    await log_data_access(request, caller, {one.money.case.application for one in orders})
    content = await asyncio.to_thread(
        workbooks.write_orders_workbook, orders, language, is_copy=is_copy_for_trials(request)
    )
    return _serve_workbook(content, "orders-to-pay.xlsx")


async def _open_call(
    request: Request, caller: Caller, key: CallForApplicationsKey, part: CasePart
) -> tuple[UnitOfWork, LatestCallDefinition]:
    work = await begin_unit_of_work_for_reading(request, caller)
    call = await load_latest_call_definition(work, key)
    require_may_read_case_part(caller, part, CaseAccessScope(call.edition.procedure.provider.code))
    return work, call


def _serve_workbook(content: bytes, name: str) -> Response:
    return Response(
        content, media_type=XLSX_MEDIA_TYPE, headers={"Content-Disposition": f"attachment; filename={name}"}
    )
