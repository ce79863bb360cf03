"""HTTP routes for a provider's yearly budgets and for payments on granted benefits (entitlements)."""

from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Depends, Path, Request

from services.commission.access import PREFIX, PROVIDER_ROLES, ByHead, require_provider_official
from services.commission.entitlement import handlers, payment_handlers
from services.commission.entitlement.budget import Budget
from services.commission.entitlement.commands import (
    NameAccount,
    RecordPayment,
    RecordReturn,
    RecordSentBack,
    SetBudget,
    UndoReturn,
)
from services.commission.entitlement.schemas import BudgetShown, build_budget_response
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.web.access import allow
from shared.web.command_execution import Accepted
from shared.web.command_request import CommandRequest, begin_read_work, command_from

router = APIRouter(prefix=PREFIX + "/budgets/{provider}/{year}", tags=["budgets"])
entitlement_router = APIRouter(prefix=PREFIX + "/entitlements/{entitlement}", tags=["entitlements"])
ByExecutor = Annotated[CommandRequest, command_from(Role.EXECUTOR)]
EntitlementId = Annotated[
    UUID, Path(description="The application id or, for a person on a list, the id in `ShareChanged`")
]
Year = Annotated[int, Path(ge=2000, le=2098)]
Reader = Annotated[Caller, Depends(allow(*PROVIDER_ROLES, Role.AUDITOR))]


@router.put("", summary="Set a provider's budget for a year")
async def set_budget(provider: str, year: Year, by: ByHead, command: SetBudget) -> Accepted:
    return await by.execute(handlers.set_budget, provider, year, command)


@router.get("", name="budget", summary="A provider's budget for a year and the remaining amount")
async def get_budget(provider: str, year: Year, request: Request, caller: Reader) -> BudgetShown:
    require_provider_official(caller, provider, *PROVIDER_ROLES)
    return build_budget_response(
        await (await begin_read_work(request, caller)).load(Budget, Budget.create_id(provider, year))
    )


@entitlement_router.post("/payments", status_code=201, summary="Record that all due payments were made")
async def pay(entitlement: EntitlementId, by: ByExecutor, command: RecordPayment) -> Accepted:
    return await by.execute(payment_handlers.record_payment, entitlement, command)


@entitlement_router.post(
    "/sent-back", name="send_back", status_code=201, summary="Record that the bank sent a payment back"
)
async def record_bank_return(entitlement: EntitlementId, by: ByExecutor, command: RecordSentBack) -> Accepted:
    return await by.execute(payment_handlers.record_sent_back, entitlement, command)


@entitlement_router.post("/returns", name="give_back", status_code=201, summary="Record that overpaid money came back")
async def record_repayment(entitlement: EntitlementId, by: ByExecutor, command: RecordReturn) -> Accepted:
    return await by.execute(payment_handlers.record_repayment, entitlement, command)


@entitlement_router.post("/returns/undone", status_code=201, summary="Undo the last repayment, which was a mistake")
async def undo_return(entitlement: EntitlementId, by: ByExecutor, command: UndoReturn) -> Accepted:
    return await by.execute(payment_handlers.undo_repayment, entitlement, command)


@entitlement_router.put("/account", name="name_account", summary="Set the recipient's bank account")
async def set_bank_account(entitlement: EntitlementId, by: ByExecutor, command: NameAccount) -> Accepted:
    return await by.execute(payment_handlers.set_bank_account, entitlement, command)
