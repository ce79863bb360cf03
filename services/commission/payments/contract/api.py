"""Routes to read and record the money of a contract in force."""

from typing import Annotated
from uuid import UUID

from fastapi import Depends, Request
from pydantic import Field

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.benefits.entitlement.api import OfficialOrAuditorCaller
from services.commission.benefits.entitlement.commands import SetBankAccount
from services.commission.benefits.entitlement.payer import load_payer
from services.commission.payments.contract import commands, confirmables
from services.commission.payments.contract.account import queue_account_change
from services.commission.payments.contract.four_eyes import fill_in_sum_to_write_off, queue_on_contract
from services.commission.payments.contract.money import load_contract_money, load_money_of_listed_contracts
from services.commission.payments.contract.projections import CONTRACT_TASKS_PROJECTION, query_contract_tasks
from services.commission.payments.contract.schemas import ContractMoneyResponse, build_contract_money_response
from shared.case.loading import load_case
from shared.case.people.read_access import CaseAccessScope, CasePart, require_may_read_case_part
from shared.identity.roles import Role
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.pagination import Cursor, Page, PageSize, decode_cursor, encode_cursor
from shared.web.command_request import begin_unit_of_work_for_reading, log_data_access
from shared.web.command_router import CommandRouter
from shared.web.commands import ActorContext
from shared.web.read_your_writes import ReadYourWrites

router = CommandRouter(prefix=COMMISSION_API_PREFIX, tags=["payments"])


@router.get("/contracts/{application}/money", summary="A contract's payment orders, entries and balance")
async def get_contract_money(
    application: UUID, request: Request, caller: OfficialOrAuditorCaller
) -> ContractMoneyResponse:
    work = await begin_unit_of_work_for_reading(request, caller)
    case = await load_case(work, application)
    require_may_read_case_part(caller, CasePart.PAYMENTS, CaseAccessScope(case.registered.provider))
    money = await load_contract_money(work, application)
    await log_data_access(request, caller, [application])
    return await build_contract_money_response(work, money, caller)


@router.get(
    "/payments/{provider}/contracts",
    summary="The contracts whose money waits for an official",
    dependencies=[Depends(ReadYourWrites(CONTRACT_TASKS_PROJECTION.name))],
)
async def list_contract_tasks(
    provider: str,
    request: Request,
    caller: OfficialOrAuditorCaller,
    cursor: Cursor = None,
    limit: PageSize = 50,
    ordered: bool = False,
) -> Page[ContractMoneyResponse]:
    """With `ordered`, list instead the contracts whose payment order has no outcome yet."""
    require_may_read_case_part(caller, CasePart.PAYMENTS, CaseAccessScope(provider))
    work = await begin_unit_of_work_for_reading(request, caller)
    skip = decode_cursor(cursor, tuple[Annotated[int, Field(ge=0, lt=2**31)]])[0] if cursor else 0
    applications = await query_contract_tasks(
        work.store, (await load_payer(work, provider)).code, ordered, limit + 1, skip
    )
    found = await load_money_of_listed_contracts(work, applications[:limit])
    await log_data_access(request, caller, applications[:limit])
    return Page(
        items=[await build_contract_money_response(work, money, caller) for money in found],
        next=encode_cursor(skip + limit) if len(applications) > limit else None,
    )


@router.command(
    "/contracts/{application}/account",
    "Set or confirm the account into which a contract is paid",
    roles=[Role.EXECUTOR],
    method="PUT",
    description="Money that came back is ordered again. An order without an outcome keeps its account and is withheld "
    "until it is recorded as paid or returned.",
)
async def set_contract_account(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: SetBankAccount
) -> str:
    return await queue_account_change(work, acting, application, command)


@router.command(
    "/contracts/{application}/payments",
    "Record that a contract's order was paid",
    roles=[Role.EXECUTOR],
    status_code=201,
)
async def record_contract_payment(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: commands.RecordContractPayment
) -> str:
    return await queue_on_contract(work, acting, confirmables.PAYMENT, application, command)


@router.command(
    "/contracts/{application}/returns",
    "Record that a contract's order came back or was not sent",
    roles=[Role.EXECUTOR],
    status_code=201,
)
async def record_contract_return(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: commands.RecordContractReturn
) -> str:
    return await queue_on_contract(work, acting, confirmables.RETURN, application, command)


@router.command(
    "/contracts/{application}/repayments", "Record that the payee repaid money", roles=[Role.EXECUTOR], status_code=201
)
async def record_contract_repayment(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: commands.RecordContractRepayment
) -> str:
    return await queue_on_contract(work, acting, confirmables.REPAYMENT, application, command)


@router.command(
    "/contracts/{application}/write-offs", "Write off the payee's debt", roles=[Role.EXECUTOR], status_code=201
)
async def write_off_contract_debt(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: commands.WriteOffContractDebt
) -> str:
    stated = await fill_in_sum_to_write_off(work, application, command)
    return await queue_on_contract(work, acting, confirmables.WRITE_OFF, application, stated)


@router.command(
    "/contracts/{application}/reversals",
    "Reverse an entry that was recorded by mistake",
    roles=[Role.EXECUTOR],
    status_code=201,
)
async def reverse_contract_entry(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: commands.ReverseContractEntry
) -> str:
    return await queue_on_contract(work, acting, confirmables.REVERSAL, application, command)


@router.command(
    "/contracts/{application}/restoration",
    "Restore a revoked grant after a satisfied complaint",
    roles=[Role.EXECUTOR],
    status_code=201,
)
async def restore_grant(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: commands.RestoreContract
) -> str:
    return await queue_on_contract(work, acting, confirmables.RESTORATION, application, command)
