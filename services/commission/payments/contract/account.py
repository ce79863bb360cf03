"""Changes the account of a grant by contract, at an executor's command or after a clerk's correction."""

from uuid import UUID, uuid4

from services.commission.benefits.confirmation.domain import ConfirmationRequest
from services.commission.benefits.confirmation.handlers import (
    ConfirmingOfficialContext,
    get_confirming_official,
    queue_for_confirmation,
)
from services.commission.benefits.entitlement.commands import ChooseCashPayment, SetBankAccount
from services.commission.benefits.entitlement.payment_handlers import authorize_caller_as_executor
from services.commission.benefits.entitlement.values import PaymentDetailsChange
from services.commission.contract.account import (
    build_request_to_confirm_account,
    load_latest_account,
    record_account_change,
)
from services.commission.contract.domain import GrantContract, contract_stream_id
from services.commission.contract.handlers import print_latest_account_if_unsigned
from services.commission.duties import require_not_barred_from_paying_case
from services.commission.payments.contract.money import find_contract_money, save_contract_money
from services.commission.payments.contract.refusals import ContractPaysNothingMore
from shared.case.case import Case
from shared.case.loading import load_case
from shared.case.money.payment_details import pays_by_contract
from shared.case.refusals import InvalidBankAccountNumber
from shared.contracts.commission import ContractSigned
from shared.contracts.payment_details import ApplicantDetailsGiven, PaymentDetails, PaymentDetailsChanged
from shared.contracts.payment_orders import ContractBalanceChanged
from shared.contracts.personal import Personal
from shared.documents.issuing import DocumentIssuer
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow
from shared.tables.iban import parse_iban
from shared.web.commands import ActorContext


async def queue_account_change(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: SetBankAccount
) -> str:
    """Queue the account. After a return, entering the same account again confirms it, and the money is ordered again."""
    case = await load_case(work, application)
    authorize_caller_as_executor(work, acting, case.registered.provider)
    case.require_not_erased()
    contract = await work.load_aggregate(GrantContract, contract_stream_id(application))
    acting.require_current_version(contract)
    await require_not_barred_from_paying_case(work, case, acting.account)
    if money := await find_contract_money(work, case):
        balance = money.balance
        may_pay = not contract.is_revoked or balance.repaid > balance.paid
        has_more_to_pay = may_pay and bool(balance.due or balance.sent)
    else:
        has_more_to_pay = not case.progress.ended and case.procedure.asks_for_amount
    if not has_more_to_pay:
        raise ContractPaysNothingMore
    change = PaymentDetailsChange(payment=_parse_details(case, command), by=acting.account, happened_at=work.now)
    current = money.account if money else await load_latest_account(work, case)
    if change.payment != current or (money and money.balance.due):
        await queue_for_confirmation(work, build_request_to_confirm_account(work, case, change, uuid4()))
    return case.subject


async def apply_confirmed_account(
    work: UnitOfWork, acting: ActorContext, request: ConfirmationRequest, command: SetBankAccount | ChooseCashPayment
) -> str:
    assert isinstance(acting, ConfirmingOfficialContext)
    case = await load_case(work, request.application)
    is_correction = request.proposal.is_correction
    if not is_correction:
        await require_not_barred_from_paying_case(work, case, acting.account)
    change = PaymentDetailsChange(
        payment=_parse_details(case, command),
        by=acting.account,
        happened_at=work.now,
        confirmed_by=get_confirming_official(acting),
        correction=request.request if is_correction else None,
    )
    await _change_account(work, case, change, acting.issuer)
    return case.subject


async def when_payment_details_are_corrected_then_change_contract_account(work: UnitOfWork, row: EventRow) -> None:
    """Queue a clerk's correction for a second official."""
    given = ApplicantDetailsGiven.model_validate_json(row.data)
    if (clerk := given.corrected_by) is None or not given.covers_contract:
        return
    case = await load_case(work, row.subject or "")
    payment = work.parse_event(ApplicantDetailsGiven, row).payment
    if payment is None or case.is_erased or not pays_by_contract(case.procedure):
        return
    if await _is_correction_handled_or_outdated(work, case, row):
        return
    change = PaymentDetailsChange(payment=payment, by=clerk, happened_at=work.now, correction=row.id)
    await queue_for_confirmation(work, build_request_to_confirm_account(work, case, change, row.id))


async def when_account_changes_then_update_contract_money(work: UnitOfWork, row: EventRow) -> None:
    """Update a contract in force whose account was changed through the requisites of its successor's contract."""
    case = await load_case(work, row.subject or "")
    if case.is_erased or not case.get_latest_event(ContractSigned):
        return
    is_updated = any(
        event.version > row.version and isinstance(event.body, ContractBalanceChanged | ContractSigned)
        for event in case.events.values()
    )
    if not is_updated and (money := await find_contract_money(work, case)):
        await save_contract_money(work, money, money.balance, "account")


def _parse_details(case: Case, command: SetBankAccount | ChooseCashPayment) -> PaymentDetails:
    if isinstance(command, ChooseCashPayment):
        return PaymentDetails(cash=True)
    if (iban := parse_iban(command.iban)) is None:
        raise InvalidBankAccountNumber
    return PaymentDetails(iban=Personal(person=case.person, text=iban))


async def _is_correction_handled_or_outdated(work: UnitOfWork, case: Case, row: EventRow) -> bool:
    changes = (event.body for event in case.events.values() if isinstance(event.body, PaymentDetailsChanged))
    applied = (case.events.get(change.correction) for change in changes if change.correction)
    if any(event and event.version >= row.version for event in applied):
        return True
    return await work.find_aggregate(ConfirmationRequest, ConfirmationRequest.create_id(row.id)) is not None


async def _change_account(work: UnitOfWork, case: Case, change: PaymentDetailsChange, issuer: DocumentIssuer) -> None:
    """Change the account in all cases of the application."""
    for changed in await record_account_change(work, case, change):
        if money := await find_contract_money(work, changed):
            await save_contract_money(work, money, money.balance, "account")
        else:
            await print_latest_account_if_unsigned(work, changed, issuer)
