"""Budgets, and what was granted from them, over HTTP."""

from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Depends, Path, Request

from services.commission.access import OF_PROVIDER, PREFIX, ByHead, must_serve
from services.commission.entitlement import handlers, paying
from services.commission.entitlement.budget import Budget
from services.commission.entitlement.commands import (
    NameAccount,
    RecordPayment,
    RecordReturn,
    RecordSentBack,
    SetBudget,
    UndoReturn,
)
from services.commission.entitlement.shown import BudgetShown, budget_shown
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.web.access import allow
from shared.web.performing import Accepted
from shared.web.sent import By, by, reading

router = APIRouter(prefix=PREFIX + "/budgets/{provider}/{year}", tags=["budgets"])
granted = APIRouter(prefix=PREFIX + "/entitlements/{entitlement}", tags=["entitlements"])
ByExecutor = Annotated[By, by(Role.EXECUTOR)]
Key = Annotated[UUID, Path(description="The application; of somebody on a list as `ShareChanged` names it")]
Year = Annotated[int, Path(ge=2000, le=2098)]
Reader = Annotated[Caller, Depends(allow(*OF_PROVIDER, Role.AUDITOR))]


@router.put("", summary="Set what a provider can give in a year")
async def set_budget(provider: str, year: Year, by: ByHead, command: SetBudget) -> Accepted:
    return await by.perform(handlers.set_budget, provider, year, command)


@router.get("", summary="What a provider can give in a year, and what is left")
async def budget(provider: str, year: Year, request: Request, caller: Reader) -> BudgetShown:
    must_serve(caller, provider, *OF_PROVIDER)
    return budget_shown(await (await reading(request, caller)).load(Budget, Budget.create_id(provider, year)))


@granted.post("/payments", status_code=201, summary="Record that all that is due was paid")
async def pay(entitlement: Key, by: ByExecutor, command: RecordPayment) -> Accepted:
    return await by.perform(paying.pay, entitlement, command)


@granted.post("/sent-back", status_code=201, summary="Record that the bank sent a payment back")
async def send_back(entitlement: Key, by: ByExecutor, command: RecordSentBack) -> Accepted:
    return await by.perform(paying.send_back, entitlement, command)


@granted.post("/returns", status_code=201, summary="Record that overpaid money came back")
async def give_back(entitlement: Key, by: ByExecutor, command: RecordReturn) -> Accepted:
    return await by.perform(paying.give_back, entitlement, command)


@granted.post("/returns/undone", status_code=201, summary="Take back the last return, which was entered wrongly")
async def undo_return(entitlement: Key, by: ByExecutor, command: UndoReturn) -> Accepted:
    return await by.perform(paying.undo_return, entitlement, command)


@granted.put("/account", summary="Say into which account it is paid")
async def name_account(entitlement: Key, by: ByExecutor, command: NameAccount) -> Accepted:
    return await by.perform(paying.name_account, entitlement, command)
