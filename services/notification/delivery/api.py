"""Routes that read the delivery of notices: of one case, and those that an office has to hand over."""

from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Depends, Request, Response
from pydantic import AwareDatetime
from pydantic_core import from_json

from services.notification.cabinet.payment_messages import claims_money
from services.notification.cabinet.stop_letter import load_stop_letter
from services.notification.delivery import projections
from services.notification.delivery.papers import build_letter
from services.notification.delivery.queries import describe_deliveries, describe_task
from services.notification.delivery.schemas import HandOverCount, NoticeDeliveryResponse, NoticeToHandOver
from services.notification.tracking.notices import find_notice
from shared.case.case import Case
from shared.case.loading import load_case
from shared.case.people.read_access import (
    READER_ROLES_BY_CASE_PART,
    CaseAccessScope,
    CasePart,
    require_may_read_case_part,
)
from shared.documents.repayment import add_how_to_repay
from shared.identity.roles import OFFICIAL_ROLES
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.pagination import Cursor, Page, PageSize, decode_cursor, encode_cursor
from shared.refusal import NotFound
from shared.web.access import allow_roles
from shared.web.command_execution import get_service_node
from shared.web.command_request import begin_unit_of_work_for_reading, log_data_access
from shared.web.documents import PDF_ROUTE_OPTIONS, issues_specimens, serve_pdf
from shared.web.language import RequestLanguage
from shared.web.read_your_writes import ReadYourWrites

Official = Annotated[Caller, Depends(allow_roles(*OFFICIAL_ROLES))]
CaseReader = Annotated[Caller, Depends(allow_roles(*READER_ROLES_BY_CASE_PART[CasePart.CONVERSATION]))]

router = APIRouter(
    prefix="/api/notification/v1", tags=["notices"], dependencies=[Depends(ReadYourWrites("undelivered"))]
)


@router.get("/hand-overs", summary="The notices that my offices have to hand over, oldest first")
async def list_notices_to_hand_over(
    request: Request, caller: Official, language: RequestLanguage, cursor: Cursor = None, limit: PageSize = 50
) -> Page[NoticeToHandOver]:
    after = decode_cursor(cursor, tuple[AwareDatetime, UUID]) if cursor else None
    node = get_service_node(request)
    rows = await projections.fetch_notices_to_hand_over(node, _list_offices(caller), after, limit + 1)
    now = await node.read_clock()
    items = [await describe_task(node, from_json(row["item"]), now, language) for row in rows[:limit]]
    await log_data_access(request, caller, {item.application for item in items})
    last = rows[limit - 1] if rows[limit:] else None
    return Page(items=items, next=encode_cursor(last["sent_at"], last["notice"]) if last else None)


@router.get("/hand-overs/count", summary="Count the notices that my offices have to hand over")
async def count_notices_to_hand_over(request: Request, caller: Official) -> HandOverCount:
    node = get_service_node(request)
    return HandOverCount(count=await projections.count_notices_to_hand_over(node, _list_offices(caller)))


@router.get("/applications/{application}/deliveries", summary="How each notice reached the applicant, oldest first")
async def list_notice_deliveries(
    request: Request, application: UUID, caller: CaseReader, language: RequestLanguage
) -> list[NoticeDeliveryResponse]:
    work, case = await _open_case(request, caller, application)
    deliveries = await describe_deliveries(get_service_node(request), work, case, language)
    if any(delivery.note or delivery.kept_because for delivery in deliveries):
        await log_data_access(request, caller, [application])
    return deliveries


@router.get(
    "/applications/{application}/notices/{notice}/letter",
    summary="A notice as a letter to hand over",
    **PDF_ROUTE_OPTIONS,
)
async def download_notice_letter(request: Request, application: UUID, notice: UUID, caller: CaseReader) -> Response:
    work, case = await _open_case(request, caller, application)
    if (found := find_notice(case, notice)) is None:
        raise NotFound
    await log_data_access(request, caller, [application])
    if found.kind == "stop":
        return await serve_pdf(
            request, await load_stop_letter(work, case, found.message, issues_specimens(request)), None
        )
    letter = build_letter(case, found, issues_specimens(request))
    if claims_money(found.message):
        letter = await add_how_to_repay(work, case, letter)
    return await serve_pdf(request, letter, None)


async def _open_case(request: Request, caller: Caller, application: UUID) -> tuple[UnitOfWork, Case]:
    work = await begin_unit_of_work_for_reading(request, caller)
    case = await load_case(work, application)
    require_may_read_case_part(caller, CasePart.CONVERSATION, CaseAccessScope.from_case(case))
    return work, case


def _list_offices(caller: Caller) -> set[str]:
    return {grant.provider for grant in caller.grants if grant.provider and grant.role in OFFICIAL_ROLES}
