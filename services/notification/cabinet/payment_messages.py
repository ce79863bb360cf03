"""Selects the messages that tell the applicant about a payment, a returned payment or changed payment details."""

from collections.abc import Mapping
from decimal import Decimal
from typing import Any

from services.notification.deadline.benefit_end import calculate_benefit_end
from shared.case.case import Case
from shared.case.disputes.complaints import is_overpayment_debt_disputed
from shared.case.events import CaseEvent
from shared.case.money.demands import list_demands
from shared.case.money.payment_details import get_payment_details_filed_with_application
from shared.case.money.payment_status import get_granted_benefit, is_granted_in_kind
from shared.contracts.commission import PaymentMade, PaymentSentBack
from shared.contracts.common import CaseFact
from shared.contracts.money import PaymentWithheld
from shared.contracts.notification import BenefitEndAnnounced
from shared.contracts.payment_details import PaymentDetailsChanged, PaymentHeld
from shared.contracts.payment_orders import ContractBalanceChanged, ContractPaymentReturned, PaymentConfirmed
from shared.texts.amounts import format_money


def select_payment_message(case: Case, body: CaseFact) -> tuple[str, Mapping[str, Any]] | None:
    """Return the template and parameters of the applicant's message about a payment event, or None for any other event."""
    match body:
        case PaymentMade(to=to):
            params = {"sum": format_money_for_message(body.sum)}
            if is_granted_in_kind(case) and not to:
                return "goods-handed-over", params
            if to and to.iban:
                return "payment-made", {**params, "account": to.account_ending}
            return ("payment-in-cash" if to.cash else "payment-recorded") if to else "payment-made", params
        case PaymentWithheld():
            return "payment-withheld", {"sum": format_money_for_message(body.sum), "indebted": body.number}
        case PaymentSentBack(was_skipped=True):
            return "payment-skipped", {"sum": format_money_for_message(body.sum)}
        case PaymentSentBack():
            return "payment-sent-back", {"sum": format_money_for_message(body.sum)}
        case PaymentConfirmed():
            return "grant-paid" if body.is_recorded_by_official else "payment-confirmed", {
                "sum": format_money_for_message(body.sum),
                "day": body.on.isoformat(),
            }
        case ContractPaymentReturned(is_due=True):
            return "grant-payment-returned", {"sum": format_money_for_message(body.sum)}
        case ContractBalanceChanged():
            return _select_contract_balance_message(case, body)
        case PaymentDetailsChanged(payment=details) if body.entered_in in (None, case.application):
            return ("cash-chosen", {}) if details.cash else ("account-changed", {"account": details.account_ending})
        case PaymentHeld():
            return "payment-held", {}
        case BenefitEndAnnounced() if end := calculate_benefit_end(case):
            days = {"day": end.last_day.isoformat(), "since": end.apply_from.isoformat()}
            return "benefit-ends", {"number": case.registered.number, **days}
    return None


def _select_contract_balance_message(case: Case, body: ContractBalanceChanged) -> tuple[str, Mapping[str, Any]] | None:
    is_collected = body.owed and Decimal(body.owed) and not is_overpayment_debt_disputed(case)
    owed = {"owed": format_money(body.owed)} if is_collected else {}
    match body.cause:
        case "ordered":
            return "grant-ordered-again", {"sum": format_money_for_message(body.sum)}
        case "repaid":
            repaid = {"sum": format_money_for_message(body.movement.sum if body.movement else "")}
            return "money-returned", repaid | ({"surplus": format_money(body.sum)} if body.sum else owed)
        case "written-off":
            return "debt-written-off", {"sum": format_money_for_message(body.sum), **owed}
        case "reversed":
            return "grant-record-reversed", {"sum": format_money_for_message(body.paid), **owed}
        case "restored":
            return (
                ("grant-resumed-after-debt", owed)
                if Decimal(body.owed or 0) and list_demands(case)
                else ("grant-restored", {})
            )
        case "demanded" if owed and not list_demands(case):  # The demand and its notice are in a successor.
            return "grant-owed", {"sum": owed["owed"]}
        case "revoked" | "paid" if body.owed and Decimal(body.owed):
            return "grant-owed", {"sum": format_money(body.owed)}
    return None


def claims_money(message: Mapping[str, Any]) -> bool:
    return "owed" in message["params"] or message["template"] in ("grant-owed", "repayment-demanded", "return-asked")


def format_money_for_message(amount: str) -> str | None:
    """Format an amount of money for a message. Return None if the amount was erased with the applicant's personal data."""
    return format_money(amount) if amount else None


def find_event_prompting_bank_account_request(case: Case, held: CaseEvent) -> CaseEvent | None:
    """Return the event that triggers the message asking the applicant for a bank account, or None if none is sent.

    The message waits until the case ends, because it would reveal the decision early. It is not sent if the payment
    details have arrived by then. Nor is it sent after the bank returned a payment, because the message about the return
    already says what to do.
    """
    ended = case.progress.ended
    if (
        not (ended and get_granted_benefit(case))
        or is_granted_in_kind(case)
        or get_payment_details_filed_with_application(case)
    ):
        return None
    is_needless = any(
        (isinstance(event.body, PaymentDetailsChanged) and event.at < ended.at)
        or (isinstance(event.body, PaymentSentBack) and event.version < held.version)
        for event in case.events.values()
    )
    return None if is_needless else max((held, ended.ending_event), key=lambda event: (event.at, event is not held))
