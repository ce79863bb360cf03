"""HTTP routes for a provider's yearly budgets and for payments on granted benefits (entitlements)."""

from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Depends, Path, Request

from services.commission.access import COMMISSION_API_PREFIX
from services.commission.benefits.entitlement import confirmables
from services.commission.benefits.entitlement.budget import YearlyBudget
from services.commission.benefits.entitlement.commands import (
    CancelLastRepayment,
    CancelPaymentReturn,
    CancelWriteOff,
    ChooseCashPayment,
    ConfirmPaymentReturn,
    CorrectBalance,
    RecordOverpaymentRepayment,
    RecordPayment,
    RecordPaymentReturnedByBank,
    SetBankAccount,
    WriteOffDebt,
)
from services.commission.benefits.entitlement.four_eyes import queue_on_entitlement
from services.commission.benefits.entitlement.handlers import BudgetYear
from services.commission.benefits.entitlement.schemas import YearlyBudgetResponse, build_budget_response
from shared.case.people.read_access import (
    READER_ROLES_BY_CASE_PART,
    CaseAccessScope,
    CasePart,
    require_may_read_case_part,
)
from shared.identity.roles import Role
from shared.identity.tokens import Caller
from shared.web.access import allow_roles
from shared.web.command_execution import CommandAcceptedResponse
from shared.web.command_request import CommandRequest, begin_unit_of_work_for_reading, command_request_for_roles

router = APIRouter(prefix=COMMISSION_API_PREFIX + "/budgets/{provider}/{year}", tags=["budgets"])
entitlement_router = APIRouter(prefix=COMMISSION_API_PREFIX + "/entitlements/{entitlement}", tags=["entitlements"])
ExecutorCommandRequest = Annotated[CommandRequest, command_request_for_roles(Role.EXECUTOR)]
EntitlementId = Annotated[
    UUID, Path(description="The application id or, for a person on a list, the id in `ShareChanged`")
]

OfficialOrAuditorCaller = Annotated[Caller, Depends(allow_roles(*READER_ROLES_BY_CASE_PART[CasePart.PAYMENTS]))]


@router.get("", name="budget", summary="A provider's budget for a year and the remaining amount")
async def get_budget(
    provider: str, year: BudgetYear, request: Request, caller: OfficialOrAuditorCaller
) -> YearlyBudgetResponse:
    require_may_read_case_part(caller, CasePart.PAYMENTS, CaseAccessScope(provider))
    return build_budget_response(
        await (await begin_unit_of_work_for_reading(request, caller)).load_aggregate(
            YearlyBudget, YearlyBudget.create_id(provider, year)
        )
    )


@entitlement_router.post("/payments", name="pay", status_code=201, summary="Record that all due payments were made")
async def record_benefit_payment(
    entitlement: EntitlementId, by: ExecutorCommandRequest, command: RecordPayment
) -> CommandAcceptedResponse:
    return await by.execute(queue_on_entitlement, confirmables.PAYMENT, entitlement, command)


@entitlement_router.post(
    "/sent-back", name="send_back", status_code=201, summary="Record that the bank sent a payment back"
)
async def record_payment_returned_by_bank(
    entitlement: EntitlementId, by: ExecutorCommandRequest, command: RecordPaymentReturnedByBank
) -> CommandAcceptedResponse:
    return await by.execute(queue_on_entitlement, confirmables.RETURN, entitlement, command)


@entitlement_router.post("/sent-back/undone", status_code=201, summary="Undo a return that was recorded by mistake")
async def cancel_payment_return(
    entitlement: EntitlementId, by: ExecutorCommandRequest, command: CancelPaymentReturn
) -> CommandAcceptedResponse:
    return await by.execute(queue_on_entitlement, confirmables.CANCELLED_RETURN, entitlement, command)


@entitlement_router.post(
    "/sent-back/confirmation", status_code=201, summary="Confirm a return that the treasury contradicts"
)
async def confirm_payment_return(
    entitlement: EntitlementId, by: ExecutorCommandRequest, command: ConfirmPaymentReturn
) -> CommandAcceptedResponse:
    return await by.execute(queue_on_entitlement, confirmables.UPHELD_RETURN, entitlement, command)


@entitlement_router.post("/returns", name="give_back", status_code=201, summary="Record that overpaid money came back")
async def record_repayment(
    entitlement: EntitlementId, by: ExecutorCommandRequest, command: RecordOverpaymentRepayment
) -> CommandAcceptedResponse:
    return await by.execute(queue_on_entitlement, confirmables.REPAYMENT, entitlement, command)


@entitlement_router.post(
    "/returns/undone", name="undo_return", status_code=201, summary="Undo a repayment that was a mistake"
)
async def cancel_last_repayment(
    entitlement: EntitlementId, by: ExecutorCommandRequest, command: CancelLastRepayment
) -> CommandAcceptedResponse:
    return await by.execute(queue_on_entitlement, confirmables.CANCELLED_REPAYMENT, entitlement, command)


@entitlement_router.post("/write-offs", status_code=201, summary="Write off a debt")
async def write_off_debt(
    entitlement: EntitlementId, by: ExecutorCommandRequest, command: WriteOffDebt
) -> CommandAcceptedResponse:
    return await by.execute(queue_on_entitlement, confirmables.WRITE_OFF, entitlement, command)


@entitlement_router.post("/write-offs/undone", status_code=201, summary="Undo a write-off that was a mistake")
async def cancel_write_off(
    entitlement: EntitlementId, by: ExecutorCommandRequest, command: CancelWriteOff
) -> CommandAcceptedResponse:
    return await by.execute(queue_on_entitlement, confirmables.CANCELLED_WRITE_OFF, entitlement, command)


@entitlement_router.post(
    "/balance-correction", status_code=201, summary="Correct a balance that an earlier release got wrong"
)
async def correct_balance(
    entitlement: EntitlementId, by: ExecutorCommandRequest, command: CorrectBalance
) -> CommandAcceptedResponse:
    return await by.execute(queue_on_entitlement, confirmables.BALANCE_CORRECTION, entitlement, command)


@entitlement_router.put("/account", name="name_account", summary="Set the recipient's bank account")
async def set_bank_account(
    entitlement: EntitlementId, by: ExecutorCommandRequest, command: SetBankAccount
) -> CommandAcceptedResponse:
    return await by.execute(queue_on_entitlement, confirmables.ACCOUNT, entitlement, command)


@entitlement_router.put("/cash", summary="Pay the recipient in cash from now on")
async def choose_cash_payment(
    entitlement: EntitlementId, by: ExecutorCommandRequest, command: ChooseCashPayment
) -> CommandAcceptedResponse:
    return await by.execute(queue_on_entitlement, confirmables.CASH, entitlement, command)
