"""HTTP routes for payment orders. A treasury reads an order and reports which payments succeeded; officials read the
reports.
"""

from bisect import bisect_right
from collections.abc import Awaitable, Callable, Sequence
from functools import partial
from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Depends, Path, Request

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.benefits.entitlement.api import EntitlementId, OfficialOrAuditorCaller
from services.commission.benefits.entitlement.payment_handlers import load_entitlement_with_case
from services.commission.payments.order import handlers, schemas
from services.commission.payments.order.contracts import ContractOrderLineSource, load_payment_order_for_contract
from services.commission.payments.order.lines import (
    PaymentOrder,
    PaymentOrderLoader,
    iter_lines_with_outcomes,
)
from services.commission.payments.order.pay_lists import load_payment_order_for_pay_list
from services.commission.payments.order.recipient_lists import load_payment_order_for_recipient_list
from services.commission.payments.outcome.commands import ReportOutcomes
from services.commission.payments.outcome.domain import PaymentOutcomes
from services.commission.payments.outcome.schemas import ReportedOutcomeResponse, build_payment_outcome_responses
from shared.case.people.read_access import CaseAccessScope, CasePart, require_may_read_case_part
from shared.contracts.disclosures import DisclosedPerson
from shared.contracts.payment_orders import ORDERS_PATH
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import SYSTEM_ACTOR
from shared.pagination import Cursor, Page, PageSize, decode_cursor, encode_cursor
from shared.web.access import allow_roles
from shared.web.command_execution import CommandAcceptedResponse, get_service_node
from shared.web.command_request import (
    CommandRequest,
    begin_unit_of_work_for_reading,
    command_request_for_roles,
    log_data_access,
)

COUNT_ORDER_LINES_BY_OUTCOME_SQL = """select outcome, count(*) from (
    select distinct on (stream) data::json ->> 'outcome' as outcome from events
    where type = 'payment-outcomes.reported' and data::json ->> 'order' = $1 order by stream, version desc
  ) latest group by 1"""

PayerCaller = Annotated[Caller, Depends(allow_roles(Role.PAYER))]


async def get_contract_payment_order_loader(application: UUID) -> PaymentOrderLoader:
    return partial(load_payment_order_for_contract, application, 1)


async def get_repeated_contract_order_loader(application: UUID, number: int) -> PaymentOrderLoader:
    return partial(load_payment_order_for_contract, application, number)


async def get_pay_list_payment_order_loader(
    provider: Annotated[str, Path(pattern=r"^[\w-]+$")], number: int
) -> PaymentOrderLoader:
    return partial(load_payment_order_for_pay_list, provider, number)


async def get_recipient_list_payment_order_loader(application: UUID) -> PaymentOrderLoader:
    return partial(load_payment_order_for_recipient_list, application)


def build_payment_order_router(
    path: str, kind: str, select_order: Callable[..., Awaitable[PaymentOrderLoader]]
) -> APIRouter:
    """Build the routes that read a payment order, report its outcomes and list its outcomes, for one kind of order.

    `select_order` is a FastAPI dependency that turns the parameters in `path` into a function that loads the order.
    """
    router, selected = APIRouter(prefix=ORDERS_PATH + path, tags=["orders"]), Depends(select_order)

    @router.get("", summary=f"The payment order of {kind}, line by line", response_model_exclude_unset=True)
    async def read_order(
        request: Request,
        caller: PayerCaller,
        load: PaymentOrderLoader = selected,
        cursor: Cursor = None,
        limit: PageSize = 100,
    ) -> Page[schemas.OrderLineResponse]:
        return await _build_payment_order_page(request, caller, load, cursor, limit)

    @router.post("/outcomes", status_code=201, summary=f"Report which payments of {kind} were paid or returned")
    async def report_outcomes(
        by: Annotated[CommandRequest, command_request_for_roles(Role.PAYER)],
        command: ReportOutcomes,
        load: PaymentOrderLoader = selected,
    ) -> CommandAcceptedResponse:
        return await by.execute(handlers.report_outcomes, load, command)

    @router.get("/outcomes", summary=f"What the treasury reported about the payments of {kind}")
    async def list_outcomes(
        request: Request,
        caller: OfficialOrAuditorCaller,
        load: PaymentOrderLoader = selected,
        cursor: Cursor = None,
        limit: PageSize = 50,
    ) -> schemas.OrderOutcomesResponse:
        return await _build_page_of_payment_outcomes(request, caller, load, cursor, limit)

    return router


async def _build_payment_order_page(
    request: Request, caller: Caller, load_order: PaymentOrderLoader, cursor: str | None, limit: int
) -> Page[schemas.OrderLineResponse]:
    """Return a page of the payment order's lines that the calling agency may see, and record whose data it was given."""
    work = await begin_unit_of_work_for_reading(request, caller)
    order = await load_order(work, handlers.get_calling_payer_agency(caller).procedures)
    numbers, next_cursor = _select_page_of_lines(order, cursor, limit)
    items = []
    payees = []
    async for line, outcomes, not_to_pay in iter_lines_with_outcomes(work, order, numbers):
        items.append(schemas.build_payment_order_line_response(order.path, line, outcomes, not_to_pay))
        if not line.payee.is_personal_data_erased:
            payees.append(DisclosedPerson(application=line.case.application, person=line.payee.person))
    if payees or isinstance(order.source, ContractOrderLineSource):
        route = request.scope["route"].path
        read = partial(handlers.record_payment_order_read, caller=caller, order=order, route=route, people=payees)
        if (await get_service_node(request).execute_command(read, SYSTEM_ACTOR)).result != "treasury":
            return Page(items=[], next=None)
    return Page(items=items, next=next_cursor)


async def _build_page_of_payment_outcomes(
    request: Request, caller: Caller, load_order: PaymentOrderLoader, cursor: str | None, limit: int
) -> schemas.OrderOutcomesResponse:
    work = await begin_unit_of_work_for_reading(request, caller)
    order = await load_order(work, None)
    require_may_read_case_part(caller, CasePart.PAYMENTS, CaseAccessScope(order.provider))
    numbers, next_cursor = _select_page_of_lines(order, cursor, limit)
    items = []
    applications = set()
    issued_at = order.issued_at
    async for line, outcomes, not_to_pay in iter_lines_with_outcomes(work, order, numbers):
        items.append(schemas.build_payment_line_with_outcomes_response(order.path, line, outcomes, not_to_pay))
        applications.add(line.case.application)
        issued_at = issued_at.astimezone(line.case.calendar.zone)
    counts = {
        row["outcome"]: row["count"]
        for row in await work.store.pool.fetch(COUNT_ORDER_LINES_BY_OUTCOME_SQL, order.path)
    }
    await log_data_access(request, caller, applications)
    return schemas.OrderOutcomesResponse(
        items=items,
        next=next_cursor,
        provider=order.provider,
        issued_at=issued_at,
        lines=len(order.line_numbers),
        paid=counts.get("paid", 0),
        returned=counts.get("returned", 0),
    )


def _select_page_of_lines(order: PaymentOrder, cursor: str | None, limit: int) -> tuple[Sequence[int], str | None]:
    """Return one page's line numbers, and the next page's cursor. A cursor holds the last line number read."""
    start = bisect_right(order.line_numbers, decode_cursor(cursor, tuple[int])[0]) if cursor else 0
    numbers = order.line_numbers[start : start + limit]
    has_more = start + limit < len(order.line_numbers)
    return numbers, encode_cursor(numbers[-1]) if has_more else None


entitlement_router = APIRouter(prefix=COMMISSION_API_PREFIX + "/entitlements/{entitlement}", tags=["orders"])


@entitlement_router.get("/outcomes", summary="What the treasury reported about an entitlement's payments, oldest first")
async def list_entitlement_outcomes(
    entitlement: EntitlementId, request: Request, caller: OfficialOrAuditorCaller
) -> list[ReportedOutcomeResponse]:
    work = await begin_unit_of_work_for_reading(request, caller)
    case, _ = await load_entitlement_with_case(work, entitlement)
    require_may_read_case_part(caller, CasePart.PAYMENTS, CaseAccessScope(case.registered.provider))
    if (reported := await work.find_aggregate(PaymentOutcomes, PaymentOutcomes.create_id(entitlement))) is None:
        return []
    await log_data_access(request, caller, [case.application])
    return build_payment_outcome_responses(reported.outcomes)


ROUTERS = (
    entitlement_router,
    build_payment_order_router("/contracts/{application}", "a contract in force", get_contract_payment_order_loader),
    build_payment_order_router(
        "/contracts/{application}/repeats/{number}", "a contract that is paid again", get_repeated_contract_order_loader
    ),
    build_payment_order_router("/pay-lists/{provider}/{number}", "a pay list", get_pay_list_payment_order_loader),
    build_payment_order_router(
        "/lists/{application}", "a paid list of people", get_recipient_list_payment_order_loader
    ),
)
