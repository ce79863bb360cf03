"""Command handlers that record an entry about a contract's money, reverse one, or restore the grant."""

from datetime import date
from decimal import Decimal
from uuid import UUID

from services.commission.benefits.confirmation.handlers import get_confirming_official
from services.commission.benefits.entitlement.forfeits import require_may_give_back
from services.commission.benefits.entitlement.payment_handlers import authorize_caller_as_executor
from services.commission.benefits.entitlement.refusals import (
    NoDebtToWriteOff,
    SurplusNeedsReference,
    WriteOffExceedsDebt,
)
from services.commission.contract.values import EntryKind
from services.commission.duties import require_not_barred_from_paying_case
from services.commission.payments.contract import commands, refusals
from services.commission.payments.contract.balance import OrderState
from services.commission.payments.contract.money import ContractMoney, load_contract_money, save_contract_money
from shared.case.disputes.revocation import is_revoked_in_chain
from shared.case.loading import load_case
from shared.case.money.bank_documents import identify_bank_document
from shared.contracts.personal import Personal
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.web.commands import ActorContext


async def record_payment(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: commands.RecordContractPayment
) -> str:
    money = await _load_money_for_executor(work, acting, application)
    await require_not_barred_from_paying_case(work, money.case, acting.account)
    state = _get_order_to_record(money, "paid", command.order, command)
    if state.outcome == "returned" and money.balance.due < state.order.sum:
        raise refusals.ContractOrderReplaced
    return await _record_entry(work, acting, money, "paid", state, state.order.sum, command)


async def record_return(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: commands.RecordContractReturn
) -> str:
    money = await _load_money_for_executor(work, acting, application)
    state = _get_order_to_record(money, "returned", command.order, command)
    return await _record_entry(work, acting, money, "returned", state, state.order.sum, command)


async def record_repayment(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: commands.RecordContractRepayment
) -> str:
    money = await _load_money_for_executor(work, acting, application)
    exceeds_debt = not command.voluntary and command.sum > money.balance.owed
    day = None if exceeds_debt else command.on  # A document that was entered on another day must not be paid back.
    _require_new_entry(money, "repaid", None, command.sum, day, command.reference)
    _require_new_entry(money, "given-back", None, command.sum, day, command.reference)
    if command.voluntary:
        require_may_give_back(money.case, command.sum, money.balance.kept, money.balance.owed)
        return await _record_entry(work, acting, money, "given-back", None, command.sum, command)
    if exceeds_debt:
        _require_surplus_confirmed(acting, money, command)
    return await _record_entry(work, acting, money, "repaid", None, command.sum, command)


def _require_surplus_confirmed(
    acting: ActorContext, money: ContractMoney, command: commands.RecordContractRepayment
) -> None:
    """A second official sees and confirms a surplus that arose while the entry waited."""
    if not (command.surplus_confirmed or get_confirming_official(acting)):
        owed, surplus = money.balance.owed, money.balance.calculate_surplus(command.sum)
        raise refusals.ContractRepaymentExceedsDebt(owed=f"{owed:.2f}", surplus=f"{surplus:.2f}")
    if not identify_bank_document(command.reference):
        raise SurplusNeedsReference


async def write_off_debt(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: commands.WriteOffContractDebt
) -> str:
    money = await _load_money_for_executor(work, acting, application)
    case = money.case
    await require_not_barred_from_paying_case(work, case, acting.account)
    before = money.balance
    if not before.owed:
        raise NoDebtToWriteOff
    if (amount := command.sum or before.owed) > before.owed:
        raise WriteOffExceedsDebt(owed=f"{before.owed:.2f}")
    money.contract.record_entry(
        kind="written-off",
        order=None,
        provider=case.registered.provider,
        sum=f"{amount:.2f}",
        on=case.calendar.to_local_date(work.now),
        reference=Personal(person=case.person, text=""),
        reason=Personal(person=case.person, text=command.reason),
        reports_seen=0,
        by=acting.account,
        at=work.now,
    )
    await save_contract_money(work, money, before, "written-off")
    return case.subject


async def reverse_entry(
    work: UnitOfWork, acting: ActorContext, application: UUID, command: commands.ReverseContractEntry
) -> str:
    money = await _load_money_for_executor(work, acting, application)
    if (entry := money.contract.entries.get(command.entry)) is None or entry.reversal is not None:
        raise refusals.UnknownContractEntry
    before, reason = money.balance, Personal(person=money.case.person, text=command.reason)
    money.contract.reverse_entry(entry.number, reason, acting.account, work.now)
    await save_contract_money(work, money, before, "reversed")
    return str(application)


async def restore_grant(work: UnitOfWork, acting: ActorContext, application: UUID, _: commands.RestoreContract) -> str:
    authorize_caller_as_executor(work, acting, (await load_case(work, application)).registered.provider)
    return await restore_contract(work, application, acting.account)


async def restore_contract(work: UnitOfWork, application: UUID, by: UUID) -> str:
    """Undo the contract's revocation. Raises ContractNotAwaitingRestoration, InsufficientBudget or CallMoneyExceeded."""
    money = await load_contract_money(work, application)
    if not money.contract.is_revoked or await is_revoked_in_chain(work, money.case):
        raise refusals.ContractNotAwaitingRestoration
    before = money.balance
    money.contract.restore(by, work.now)
    await save_contract_money(work, money, before, "restored")
    return str(application)


async def _load_money_for_executor(work: UnitOfWork, acting: ActorContext, application: UUID) -> ContractMoney:
    authorize_caller_as_executor(work, acting, (await load_case(work, application)).registered.provider)
    money = await load_contract_money(work, application)
    acting.require_current_version(money.contract)
    return money


def _get_order_to_record(
    money: ContractMoney, kind: EntryKind, number: int, document: commands.BankDocument
) -> OrderState:
    """Return the order that the entry is about. In a conflict, an official may repeat an entry to insist on it."""
    if (state := money.balance.orders.get(number)) is None:
        raise refusals.UnknownContractOrder
    if not state.is_in_conflict:
        if state.outcome == kind:
            raise refusals.ContractEntryRepeated
        _require_new_entry(money, kind, number, state.order.sum, document.on, document.reference)
    return state


def _require_new_entry(
    money: ContractMoney, kind: EntryKind, order: int | None, amount: Decimal, on: date | None, reference: str
) -> None:
    """Without `on`, any day matches."""
    standing = (one for one in money.contract.entries.values() if one.reversal is None and on in (None, one.on))
    alike = (one for one in standing if (one.kind, one.order, one.sum) == (kind, order, amount))
    if identify_bank_document(reference) in (identify_bank_document(entry.reference) for entry in alike):
        raise refusals.ContractEntryRepeated


async def _record_entry(
    work: UnitOfWork,
    acting: ActorContext,
    money: ContractMoney,
    kind: EntryKind,
    state: OrderState | None,
    amount: Decimal,
    document: commands.BankDocument,
) -> str:
    case, before = money.case, money.balance
    earliest = _get_earliest_day_of_entry(money, state)
    if not earliest <= document.on <= case.calendar.to_local_date(work.now):
        raise refusals.ContractEntryDateImpossible(earliest=earliest)
    reason = document.reason if isinstance(document, commands.RecordContractReturn) else None
    money.contract.record_entry(
        kind=kind,
        order=state.order.number if state else None,
        provider=case.registered.provider,
        sum=f"{amount:.2f}",
        on=document.on,
        reference=Personal(person=case.person, text=document.reference),
        reason=Personal(person=case.person, text=reason) if reason else None,
        reports_seen=len(state.reports) if state else 0,
        by=acting.account,
        at=work.now,
    )
    await save_contract_money(work, money, before, "repaid" if kind == "given-back" else kind)
    return case.subject


def _get_earliest_day_of_entry(money: ContractMoney, state: OrderState | None) -> date:
    order = state.order if state else money.contract.orders[1]
    ordered_on = money.case.calendar.to_local_date(order.at)
    if state is None:
        paid_days = (paid.on for paid in money.balance.orders.values() if paid.outcome == "paid" and paid.on)
        return max(ordered_on, min(paid_days, default=ordered_on))
    return state.on if state.on and not state.is_in_conflict else ordered_on
