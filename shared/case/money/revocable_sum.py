"""Adds up what a revocation or a demand can claim back. Earlier releases published only the movements, not their total."""

from collections.abc import Iterable
from decimal import Decimal

from shared.case.case import Case
from shared.case.money.payment_orders import find_latest_news_of_contract_money, find_payment_order_of_case
from shared.case.money.payment_status import calculate_payment_status, get_granted_benefit
from shared.case.takeover import get_old_grant
from shared.contracts.commission import PaymentMade, PaymentSentBack
from shared.contracts.money import PaymentReturnCancelled, PaymentWithheld
from shared.contracts.payment_orders import ContractBalanceChanged, ContractPaymentReturned, PaymentConfirmed

ZERO = Decimal(0)


def calculate_revocable_sum(chain: Iterable[Case]) -> Decimal:
    """Return what was sent in these cases, and is neither back nor forgiven. It includes orders without an outcome."""
    kept = (_add_up_benefit(case) if case.procedure.gives else _add_up_contract(case) for case in chain)
    return max(sum(kept, ZERO), ZERO)


def calculate_kept_sum(chain: Iterable[Case]) -> Decimal:
    """Return what was paid in these cases, and is neither back, owed nor forgiven. A contract's order must have an outcome."""
    return max(sum((_add_up_paid(case) - get_owed_sum(case) for case in chain), ZERO), ZERO)


def get_owed_sum(case: Case) -> Decimal:
    if gives := get_granted_benefit(case):
        return Decimal(calculate_payment_status(case, gives).owed or 0)
    balance = case.get_latest_event(ContractBalanceChanged)
    return Decimal(balance.owed or 0) if balance else ZERO


def _add_up_paid(case: Case) -> Decimal:
    if case.procedure.gives:
        return _add_up_benefit(case)
    match find_latest_news_of_contract_money(case):
        case ContractBalanceChanged(paid=paid, repaid=repaid, written_off=written_off):
            return max(Decimal(paid) - Decimal(repaid) - Decimal(written_off or 0), ZERO)
        case PaymentConfirmed(sum=amount):
            return Decimal(amount)
    return ZERO


def _add_up_benefit(case: Case) -> Decimal:
    if (gives := get_granted_benefit(case)) is None:
        return ZERO
    case.require_all_payments()
    old = get_old_grant(case)
    sent = Decimal(old.paid) if old else ZERO
    for event in case.events.values():
        match event.body:
            case PaymentMade(sum=amount) | PaymentReturnCancelled(sum=amount) | PaymentWithheld(sum=amount):
                sent += Decimal(amount)
            case PaymentSentBack(sum=amount):
                sent -= Decimal(amount)
    standing = calculate_payment_status(case, gives)
    return sent - Decimal(standing.repaid or 0) - Decimal(standing.withheld) - Decimal(standing.written_off)


def _add_up_contract(case: Case) -> Decimal:
    match find_latest_news_of_contract_money(case):
        case ContractBalanceChanged(committed=committed, due=due, written_off=written_off):
            return max(Decimal(committed) - Decimal(due) - Decimal(written_off or 0), ZERO)
        case ContractPaymentReturned():
            return ZERO
    order = find_payment_order_of_case(case)
    return Decimal(order.sum or 0) if order else ZERO
