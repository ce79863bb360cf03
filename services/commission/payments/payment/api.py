"""HTTP routes for a service provider's benefit payments: due and stopped benefits, and lists of payees for the bank."""

from functools import partial
from typing import Annotated

from fastapi import APIRouter, Depends, Query, Request
from pydantic import Field

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.benefits.entitlement.api import EntitlementId, ExecutorCommandRequest, OfficialOrAuditorCaller
from services.commission.benefits.entitlement.payer import load_payer, load_payers
from services.commission.benefits.entitlement.payment_handlers import load_entitlement_with_case
from services.commission.benefits.entitlement.refusals import NobodyCanBePaid
from services.commission.payments.payment import handlers, projections
from services.commission.payments.payment.commands import CreateBankPayList
from services.commission.payments.payment.schemas import (
    EntitlementResponse,
    PayerTotalsResponse,
    PaymentsOverviewResponse,
    build_entitlement_response,
    build_payment_totals_response,
    build_payments_overview_response,
    load_entitlements_with_excerpts,
)
from shared.case.people.read_access import (
    READER_ROLES_BY_CASE_PART,
    CaseAccessScope,
    CasePart,
    can_read_case_part,
    require_may_read_case_part,
)
from shared.kernel.commands.unit_of_work import SYSTEM_ACTOR
from shared.pagination import Page, decode_cursor, encode_cursor
from shared.web.command_execution import CommandAcceptedResponse, get_service_node
from shared.web.command_request import begin_unit_of_work_for_reading, log_data_access
from shared.web.language import RequestLanguage
from shared.web.read_your_writes import ReadYourWrites

router = APIRouter(prefix=COMMISSION_API_PREFIX, tags=["payments"])
AWAIT_ENTITLEMENTS_PROJECTION = [Depends(ReadYourWrites("entitlements"))]
CursorOffset = Annotated[int, Field(ge=0, lt=2**31)]


@router.get("/payments", name="mine", summary="My providers that pay benefits or have contracts to settle")
async def list_my_paying_providers(
    request: Request,
    caller: OfficialOrAuditorCaller,
    language: RequestLanguage,
    readable: Annotated[bool, Query(description="List every provider that I may read, as an auditor needs")] = False,
    ordered: Annotated[bool, Query(description="Also list a provider that only has `ordered_contracts`")] = False,
) -> list[PayerTotalsResponse]:
    work = await begin_unit_of_work_for_reading(request, caller)
    my_offices = {
        grant.provider for grant in caller.grants if grant.role in READER_ROLES_BY_CASE_PART[CasePart.PAYMENTS]
    }
    my_payers = [
        payer
        for payer in (await load_payers(work)).values()
        if payer.code in my_offices
        or (readable and can_read_case_part(caller, CasePart.PAYMENTS, CaseAccessScope(payer.code)))
    ]
    totals = [(payer, await build_payment_totals_response(work, payer, language)) for payer in my_payers]
    return [
        total
        for payer, total in totals
        if payer.pays_benefits
        or readable
        or total.contracts
        or total.unconfirmed
        or (ordered and total.ordered_contracts)
    ]


@router.get(
    "/payments/{provider}",
    name="payments",
    summary="Amounts due, budgets and pay lists",
    dependencies=AWAIT_ENTITLEMENTS_PROJECTION,
)
async def get_payments_overview(
    provider: str, request: Request, caller: OfficialOrAuditorCaller, language: RequestLanguage
) -> PaymentsOverviewResponse:
    require_may_read_case_part(caller, CasePart.PAYMENTS, CaseAccessScope(provider))
    work = await begin_unit_of_work_for_reading(request, caller)
    return await build_payments_overview_response(work, await load_payer(work, provider), language, caller)


@router.get(
    "/payments/{provider}/entitlements",
    name="entitlements",
    summary="Due, stopped or overpaid entitlements",
    dependencies=AWAIT_ENTITLEMENTS_PROJECTION,
)
async def list_entitlements(
    provider: str,
    request: Request,
    caller: OfficialOrAuditorCaller,
    language: RequestLanguage,
    part: projections.EntitlementCategory = "due",
    cursor: str | None = None,
    limit: Annotated[int, Query(ge=1, le=200)] = 50,
) -> Page[EntitlementResponse]:
    require_may_read_case_part(caller, CasePart.PAYMENTS, CaseAccessScope(provider))
    work, skip = (
        await begin_unit_of_work_for_reading(request, caller),
        decode_cursor(cursor, tuple[CursorOffset])[0] if cursor else 0,
    )
    today = (await load_payer(work, provider)).today
    conditions = await projections.query_entitlements_in_category(work.store, provider, today, part, limit + 1, skip)
    items = [
        build_entitlement_response(case, entitlement, conditions[entitlement.key], today, language, caller)
        for case, entitlement in await load_entitlements_with_excerpts(work, list(conditions)[:limit])
    ]
    await log_data_access(request, caller, {entry.application for entry in items})
    return Page(items=items, next=encode_cursor(skip + limit) if len(conditions) > limit else None)


@router.get("/entitlements/{entitlement}", name="one_entitlement", summary="An entitlement and its payment status")
async def get_entitlement(
    entitlement: EntitlementId, request: Request, caller: OfficialOrAuditorCaller, language: RequestLanguage
) -> EntitlementResponse:
    work = await begin_unit_of_work_for_reading(request, caller)
    case, loaded_entitlement = await load_entitlement_with_case(work, entitlement)
    require_may_read_case_part(caller, CasePart.PAYMENTS, CaseAccessScope(case.registered.provider))
    await log_data_access(request, caller, [case.application])
    conditions, today = projections.PaymentConditions.from_case(case), case.calendar.to_local_date(work.now)
    return build_entitlement_response(case, loaded_entitlement, conditions, today, language, caller)


@router.post(
    "/payments/{provider}/pay-lists", name="draw", status_code=201, summary="Pay everything due with one pay list"
)
async def create_pay_list(
    provider: str, by: ExecutorCommandRequest, command: CreateBankPayList
) -> CommandAcceptedResponse:
    try:
        return await by.execute(handlers.issue_pay_list, provider, command)
    except NobodyCanBePaid:
        if by.optional_key:  # not a dry run; the refused command itself writes nothing
            tell = partial(handlers.notify_recipients_who_cannot_be_paid, acting=by.actor_context, provider=provider)
            await get_service_node(by.request).execute_command(tell, SYSTEM_ACTOR)
        raise
