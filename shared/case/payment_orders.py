"""Derives a case's payment order from its integration events."""

from typing import NamedTuple

from shared.case.case import Case
from shared.case.payment_status import ZERO_TENGE, is_granted_in_kind
from shared.case.successors import get_contract_sum
from shared.contracts.commission import ContractSigned
from shared.contracts.payment_orders import build_contract_order_path, build_recipient_list_order_path
from shared.contracts.people import ListPaid


class CaseOrder(NamedTuple):
    """A case's own payment order: its path, the number of its lines and their total in tenge."""

    path: str
    lines: int
    sum: str | None


def find_case_order(case: Case) -> CaseOrder | None:
    """Return the order of a contract in force or of a paid list of recipients. Goods need no order, nor does
    a contract without money, or a successor's that adds nothing.

    The sum of an erased applicant's contract is None. A corrected sum is erased with them, and the registered one must
    never take its place.
    """
    if case.get_latest_event(ContractSigned) and case.procedure.asks_for_amount:
        amount = None if case.is_erased else get_contract_sum(case)
        return None if amount == ZERO_TENGE else CaseOrder(build_contract_order_path(case.application), 1, amount)
    paid = case.get_latest_event(ListPaid)
    if paid is None or not paid.people or is_granted_in_kind(case):
        return None
    return CaseOrder(build_recipient_list_order_path(case.application), paid.people, paid.sum)
