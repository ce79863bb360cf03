"""Builds the payment orders of a grant contract that is in force, and records a treasury's reports on them.

Each order has a single line. Money that came back is sent by a new order, so a line never changes its account or sum.
"""

from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace
from uuid import UUID

from services.commission.benefits.entitlement.payee import Payee, get_applicant_name, get_personal_text_or_empty
from services.commission.contract.domain import GrantContract, contract_stream_id
from services.commission.contract.values import MoneyEntry
from services.commission.payments.contract.money import find_contract_money, save_contract_money
from services.commission.payments.order.lines import BenefitPaymentReference, PaymentOrder, PaymentOrderLine
from services.commission.payments.outcome.commands import LineOutcome
from services.commission.payments.outcome.domain import PaymentOutcomes
from shared.case.case import Case
from shared.case.loading import load_case
from shared.case.people.address import get_applicant_address
from shared.contracts.payment_orders import build_contract_order_path
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.refusal import NotFound


@dataclass(frozen=True, slots=True)
class ContractOrderLineSource:
    line: PaymentOrderLine
    order_number: int

    async def load_lines(self, numbers: Sequence[int]) -> list[PaymentOrderLine]:
        return [self.line for _ in numbers]

    async def load_benefits(self, _: Sequence[PaymentOrderLine], /) -> dict[int, BenefitPaymentReference]:
        return {}


async def load_payment_order_for_contract(
    application: UUID, number: int, work: UnitOfWork, procedures: Collection[str] | None
) -> PaymentOrder:
    """Return one of the payment orders of an application's signed contract. Raises NotFound."""
    if not await work.store.find_existing_stream({contract_stream_id(application)}):
        raise NotFound
    case = await load_case(work, application)
    if procedures is not None and case.registered.procedure not in procedures:
        raise NotFound
    payee = Payee(
        case.person, get_personal_text_or_empty(case.registered.applicant.number), get_applicant_name(case), None, ""
    )
    if (money := await find_contract_money(work, case)) is None:
        return await _load_order_whose_sum_was_erased(work, case, number, payee)
    if (state := money.balance.orders.get(number)) is None or (money.contract.is_taken_over and number == 1):
        raise NotFound
    payee = payee._replace(details=money.get_account_of_order(state.order))
    if payee.cash:
        payee = payee._replace(address=get_applicant_address(case) or "")
    source = ContractOrderLineSource(PaymentOrderLine(1, case, application, payee, f"{state.order.sum:.2f}"), number)
    is_closed = state.outcome == "returned" or isinstance(state.statement, MoneyEntry) or money.is_withheld(state)
    closed_lines = frozenset({1} if is_closed else ())
    return PaymentOrder(state.path, case.registered.provider, state.order.at, [1], source, closed_lines)


async def _load_order_whose_sum_was_erased(work: UnitOfWork, case: Case, number: int, payee: Payee) -> PaymentOrder:
    """Return the blank order of an erased citizen's contract from an earlier release. Raises NotFound for any other."""
    contract = await work.load_aggregate(GrantContract, contract_stream_id(case.application))
    if not (number == 1 and contract.in_force and case.procedure.asks_for_amount and not contract.terms.amount):
        raise NotFound
    source = ContractOrderLineSource(PaymentOrderLine(1, case, case.application, payee, ""), number)
    path, signed_at = build_contract_order_path(case.application), max(contract.signed_at.values())
    return PaymentOrder(path, case.registered.provider, signed_at, [1], source)


async def record_report_on_contract(
    work: UnitOfWork, case: Case, path: str, outcomes: PaymentOutcomes, report: LineOutcome, agency: str
) -> None:
    """Record a treasury's report, even one that contradicts an official."""
    found = None if case.is_erased else await find_contract_money(work, case)
    money = replace(found, outcomes=outcomes) if found else None
    before = money.balance if money else None
    state = next(state for state in before.orders.values() if state.path == path) if before else None
    is_overruled = state is not None and state.outcome != report.outcome
    if outcomes.is_payment_outcome_already_recorded(path, report, is_overruled=is_overruled):
        return
    outcomes.record_outcome(path, report, agency, work.now)
    work.save_aggregate(outcomes)
    if money and before:
        await save_contract_money(work, money, before, report.outcome)
