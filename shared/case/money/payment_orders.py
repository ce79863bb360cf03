"""Derives a case's payment order from its integration events."""

from decimal import Decimal
from typing import NamedTuple

from shared.case.case import Case
from shared.case.money.payment_status import ZERO_TENGE, is_granted_in_kind
from shared.case.successors import get_contract_sum
from shared.case.takeover import has_taken_over_grant
from shared.contracts.case import ApplicationWithdrawn
from shared.contracts.commission import ContractSigned
from shared.contracts.payment_orders import (
    ContractBalanceChanged,
    ContractPaymentReturned,
    ContractTask,
    PaymentConfirmed,
    build_contract_order_path,
    build_recipient_list_order_path,
)
from shared.contracts.people import ListPaid


class CasePaymentOrder(NamedTuple):
    """The payment order for one case: its URL path, its number of lines and their total in tenge."""

    path: str
    lines: int
    sum: str | None


def find_payment_order_of_case(case: Case) -> CasePaymentOrder | None:
    """Return the payment order for the case's signed contract or for its paid list of recipients.

    Return None if no money is to be paid: the grant is in goods, the contract has no sum, or earlier contracts cover
    the whole sum.

    The order's `sum` is None if the applicant's data was erased. The registered sum cannot be used then, because an
    erased correction may have changed it.
    """
    if case.get_latest_event(ContractSigned) and case.procedure.asks_for_amount and not has_taken_over_grant(case):
        amount = None if case.is_erased else get_contract_sum(case)
        return (
            None if amount == ZERO_TENGE else CasePaymentOrder(build_contract_order_path(case.application), 1, amount)
        )
    paid = case.get_latest_event(ListPaid)
    if paid is None or not paid.people or is_granted_in_kind(case):
        return None
    return CasePaymentOrder(build_recipient_list_order_path(case.application), paid.people, paid.sum)


def find_latest_news_of_contract_money(
    case: Case,
) -> ContractBalanceChanged | ContractPaymentReturned | PaymentConfirmed | None:
    """Return the latest event about a contract's money. Earlier releases published only a treasury's reports."""
    if has_taken_over_grant(case) and any(isinstance(e.body, ApplicationWithdrawn) for e in case.events.values()):
        return None
    news = [
        (event.version, body)
        for event in case.events.values()
        if isinstance(body := event.body, ContractBalanceChanged | ContractPaymentReturned)
        or (isinstance(body, PaymentConfirmed) and not body.months)
    ]
    return max(news, key=lambda entry: entry[0])[1] if news else None


def is_contract_money_on_its_way(case: Case) -> bool:
    """Return whether the contract's sum or a refund is ordered, and nobody has reported what became of it."""
    match find_latest_news_of_contract_money(case):
        case None:
            return bool(case.get_latest_event(ContractSigned) and find_payment_order_of_case(case))
        case ContractBalanceChanged(task=None) as news:
            return news.outcome is None or calculate_sum_on_its_way(news) > 0
    return False


def calculate_sum_on_its_way(news: ContractBalanceChanged) -> Decimal:
    """`outcome` is that of the paid order, so only the sums tell of a later one. An erasure blanks them."""
    committed, due, paid, repaid = (Decimal(one or 0) for one in (news.committed, news.due, news.paid, news.repaid))
    return committed - due - (paid - repaid)


def find_contract_task(case: Case) -> ContractTask | None:
    """Return what officials must do about the money of the case's contract, or None if it is settled or on its way."""
    match find_latest_news_of_contract_money(case):
        case ContractBalanceChanged(task=task):
            return task
        case ContractPaymentReturned():
            return "due"
    return None
