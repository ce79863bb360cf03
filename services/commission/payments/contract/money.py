"""Loads a contract's money, and saves a change of it together with everything that follows."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any
from uuid import UUID

from services.commission.benefits.grant_budget.budget import record_grants_in_budgets, record_moved_money_in_budgets
from services.commission.contract.account import find_account_in_requisites
from services.commission.contract.domain import GrantContract, contract_stream_id
from services.commission.contract.values import ContractOrder, MoneyEntry
from services.commission.payments.contract.balance import ContractBalance, OrderState
from services.commission.payments.outcome.domain import PaymentOutcomes
from shared.case.case import Case
from shared.case.disputes.complaints import DEBT_DISPUTE_EVENT_TYPES
from shared.case.excerpts import PAYEE_EVENT_TYPES, load_case_excerpts
from shared.case.loading import load_case
from shared.case.money.payment_details import get_payment_details_filed_with_application
from shared.contracts.money import MoneyMovement
from shared.contracts.payment_details import PaymentDetails, PaymentDetailsChanged
from shared.contracts.payment_orders import (
    ContractBalanceCause,
    ContractBalanceChanged,
    ContractPaymentReturned,
    ContractTask,
    PaymentConfirmed,
)
from shared.contracts.personal import derive_provider_encryption_key_id
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.refusal import NotFound


@dataclass(frozen=True, slots=True)
class ContractMoney:
    """A contract in force that pays money, with its case and the treasury's reports."""

    case: Case
    contract: GrantContract
    outcomes: PaymentOutcomes | None

    @property
    def balance(self) -> ContractBalance:
        return ContractBalance(self.contract, self.outcomes)

    @property
    def account(self) -> PaymentDetails | None:
        change = self.case.get_latest_event(PaymentDetailsChanged)
        return change.payment if change else self.get_account_of_order(self.balance.latest.order)

    @property
    def task(self) -> ContractTask | None:
        balance = self.balance
        if any(state.is_in_conflict for state in balance.orders.values()):
            return "conflict"
        if any(map(self.is_withheld, balance.orders.values())):
            return "withheld"
        return "due" if balance.due else "owed" if balance.owed else None

    def get_account_of_order(self, order: ContractOrder) -> PaymentDetails | None:
        if order.to or order.number > 1:
            return order.to
        entered = find_account_in_requisites(self.case, self.contract.entered_requisites)
        return entered or get_payment_details_filed_with_application(self.case)

    def is_withheld(self, state: OrderState) -> bool:
        """Return whether an order without an outcome must not be paid, because it has an old account or pays too much.

        It stays withheld when that cause has gone, because a treasury that skipped it does not read it again. A treasury
        also skips an order with an official's entry, so reversing that entry withholds the order too.
        """
        balance = self.balance
        is_wrong = balance.outstanding > balance.entitled or self.get_account_of_order(state.order) != self.account
        was_withheld = any(
            isinstance(event.body, ContractBalanceChanged) and state.order.number in event.body.withheld_orders
            for event in self.case.events.values()
        )
        had_entry = any(entry.order == state.order.number for entry in self.contract.entries.values())
        return state.outcome is None and (is_wrong or was_withheld or had_entry)


async def find_contract_money(work: UnitOfWork, case: Case) -> ContractMoney | None:
    """Return the money of the case's contract, or None if no contract in force pays any.

    Every change is published in the case, which was read first. So two concurrent changes always conflict.
    """
    streams = _get_money_streams(case.application)
    await work.prefetch_events((), streams)
    contract = await work.find_aggregate(GrantContract, streams[0])
    if not (contract and contract.orders):
        return None
    return ContractMoney(case, contract, await work.find_aggregate(PaymentOutcomes, streams[1]))


def _get_money_streams(application: UUID) -> tuple[str, str]:
    return contract_stream_id(application), PaymentOutcomes.create_id(application)


async def load_money_of_listed_contracts(work: UnitOfWork, applications: Sequence[UUID]) -> list[ContractMoney]:
    """Return the contracts' money with excerpts of their cases, which a command cannot use. Erased payees are left out."""
    cases = await load_case_excerpts(
        work, applications, (ContractBalanceChanged, *PAYEE_EVENT_TYPES, *DEBT_DISPUTE_EVENT_TYPES)
    )
    await work.prefetch_events((), (stream for one in applications for stream in _get_money_streams(one)))
    found = [await find_contract_money(work, cases[one]) for one in applications if not cases[one].is_erased]
    return [money for money in found if money]


async def load_contract_money(work: UnitOfWork, application: UUID) -> ContractMoney:
    """Return the money of the application's contract. Raises NotFound, also after the payee's erasure."""
    case = await load_case(work, application)
    if case.is_erased or (money := await find_contract_money(work, case)) is None:
        raise NotFound
    return money


async def save_contract_money(
    work: UnitOfWork, money: ContractMoney, before: ContractBalance, cause: ContractBalanceCause
) -> None:
    """Save a change of the contract's money, publish the new balance, and adjust the budgets.

    Money that is due is ordered again if the account was just entered, or differs from the last order's. A reversal or
    a restoration raises InsufficientBudget or CallMoneyExceeded if it needs money that has gone to others. Any other
    change states what a bank or the head has done, so it is recorded even if it overdraws the budgets.
    """
    case, balance = money.case, money.balance
    await work.load_person_keys([derive_provider_encryption_key_id(case.registered.provider)])
    if cause in ("paid", "returned", "reversed"):
        _publish_changed_outcomes(work, case, before, balance)
    _publish_balance(work, money, cause, _find_sum(cause, before, balance), _find_movement(before, balance))
    if balance.due and (cause == "account" or money.account != money.get_account_of_order(balance.latest.order)):
        number, due, to = len(balance.orders) + 1, f"{balance.due:.2f}", money.account
        money.contract.order_payment(number, case.registered.provider, due, to, work.actor.account, work.now)
        _publish_balance(work, money, "ordered", amount=due)
    work.save_aggregate(money.contract)
    if balance.committed > before.committed and cause in ("reversed", "restored", "lifted"):
        await record_grants_in_budgets(work, [case])
    elif balance.committed != before.committed:
        await record_moved_money_in_budgets(work, case)


def _publish_changed_outcomes(work: UnitOfWork, case: Case, before: ContractBalance, after: ContractBalance) -> None:
    """Publish a payment or a return once, even if both an official and the treasury state it."""
    for number, state in after.orders.items():
        if (statement := state.statement) is None or state.outcome == before.orders[number].outcome:
            continue
        fields: dict[str, Any] = {"happened_at": work.now, "order": state.path, "on": statement.on}
        fields |= {"sum": f"{state.order.sum:.2f}", "reference": statement.reference or ""}
        work.record_integration_event(
            case.subject,
            PaymentConfirmed(line=1, is_recorded_by_official=isinstance(statement, MoneyEntry), **fields)
            if state.outcome == "paid"
            else ContractPaymentReturned(reason=statement.reason or "", is_due=bool(after.due), **fields),
        )


def _find_sum(cause: ContractBalanceCause, before: ContractBalance, after: ContractBalance) -> str:
    """Return what was written off, or a repayment's surplus."""
    if cause == "written-off":
        return f"{after.written_off - before.written_off:.2f}"
    return f"{after.due - before.due:.2f}" if cause == "repaid" and after.due > before.due else ""


def _find_movement(before: ContractBalance, after: ContractBalance) -> MoneyMovement | None:
    if repaid := after.repaid - before.repaid:
        return MoneyMovement(
            kind="repayment-recorded" if repaid > 0 else "repayment-cancelled", sum=f"{abs(repaid):.2f}"
        )
    restored = before.returned - after.returned
    return MoneyMovement(kind="return-cancelled", sum=f"{restored:.2f}") if restored > 0 else None


def _publish_balance(
    work: UnitOfWork,
    money: ContractMoney,
    cause: ContractBalanceCause,
    amount: str = "",
    movement: MoneyMovement | None = None,
) -> None:
    balance = money.balance
    shown = next((state for state in reversed(balance.orders.values()) if state.outcome == "paid"), balance.latest)
    event = ContractBalanceChanged(
        happened_at=work.now,
        cause=cause,
        order=balance.latest.path,
        sum=amount,
        movement=movement,
        paid=f"{balance.paid:.2f}",
        repaid=f"{balance.repaid:.2f}",
        due=f"{balance.due:.2f}",
        owed=f"{balance.owed:.2f}",
        written_off=f"{balance.written_off:.2f}",
        given_back=f"{balance.given_back:.2f}",
        committed=f"{balance.committed:.2f}",
        is_revoked=money.contract.is_revoked,
        task=money.task,
        withheld_orders=tuple(number for number, state in balance.orders.items() if money.is_withheld(state)),
        outcome=shown.outcome,
        on=shown.on,
        reference=(shown.statement.reference if shown.statement else None) or "",
        reason=(shown.statement.reason if shown.statement else None) or "",
    )
    work.record_integration_event(money.case.subject, event)
