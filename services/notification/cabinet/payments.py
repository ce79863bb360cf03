"""Builds the payment history that the applicant sees: which payments were sent, paid or returned.

A payment is shown as paid once the treasury has confirmed it. If the money is returned later, it no longer counts as
paid.
"""

from datetime import date
from decimal import Decimal
from typing import Any, Literal

from pydantic import BaseModel, Field

from services.notification.cabinet.payment_details import describe_payment_destination
from shared.case.case import Case
from shared.case.disputes.complaints import is_overpayment_debt_disputed
from shared.case.money.payment_orders import find_latest_news_of_contract_money
from shared.case.money.payment_status import list_uncancelled_returns
from shared.case.successors import get_contract_sum
from shared.contracts.commission import PaymentMade, PaymentSentBack
from shared.contracts.payment_orders import ContractPaymentReturned, PaymentConfirmed


class GrantPaymentResponse(BaseModel):
    """The latest outcome of the payment of a contract's grant, as a treasury reported it or an official recorded it."""

    outcome: Literal["paid", "returned"]
    on: date
    sum: str = Field(examples=["2500000.00"])
    reference: str | None = Field(description="The treasury's number of the transfer", examples=["TR-1"])
    reason: str | None = Field(description="Why the money came back, in the treasury's words", examples=["AC04"])
    owed: str = Field("0.00", description="What the applicant must repay")
    written_off: str = Field("0.00", description="What was overpaid, but is no longer claimed")
    disputed: bool = Field(False, description="A complaint suspends the debt, so `owed` is not collected")


def list_benefit_payments(case: Case) -> list[dict[str, Any]]:
    """Return the payments of the applicant's benefit and their returns, oldest first. Cancelled returns are left out."""
    case.require_all_payments()
    entries: list[dict[str, Any]] = []
    sent: dict[int | date, dict[str, Any]] = {}  # by number, and each month's latest for events that name none
    returns, count = list_uncancelled_returns(case), 0
    for event in sorted(case.events.values(), key=lambda event: event.version):
        match body := event.body:
            case PaymentMade():
                fields: dict[str, Any] = {
                    "back": False,
                    "to": describe_payment_destination(body.to),
                    "months": [*map(str, body.months)],
                }
                entries.append({"at": case.format_local_time(event.at), "sum": body.sum, **fields})
                count = body.payment or count + 1
                sent |= dict.fromkeys((count, *body.months), entries[-1])
            case PaymentSentBack() if any(body is returned for returned in returns):
                fields = {"back": True, "to": None, "months": [str(body.month)]}
                fields |= {"returned_on": body.on and str(body.on), "reference": body.reference or None}
                entries.append({"at": case.format_local_time(event.at), "sum": body.sum, **fields})
                sent.get(body.payment or body.month, {}).update(paid_on=None, reference=None)
            case PaymentConfirmed() if body.months:
                confirmed = sent.get(body.payment or body.months[0], {})
                confirmed.update(paid_on=str(body.on), reference=body.reference or None)
    return entries


def find_confirmed_date_of_last_payment(case: Case) -> str | None:
    """Return the day on which the treasury made the benefit's latest payment, or None if it has not confirmed the payment."""
    sent = [payment for payment in list_benefit_payments(case) if not payment["back"]]
    return sent[-1].get("paid_on") if sent else None


def describe_grant_payment(case: Case) -> dict[str, Any] | None:
    """Return the latest outcome of the payment of a contract's grant.

    Return None if there is none, if the case pays a benefit instead, or if the applicant's data was erased.
    """
    if case.is_erased or (news := find_latest_news_of_contract_money(case)) is None:
        return None
    fields = {"on": str(news.on), "reference": news.reference or None}
    if isinstance(news, PaymentConfirmed):
        return {"outcome": "paid", "sum": news.sum, "reason": None, **fields}
    if isinstance(news, ContractPaymentReturned):
        return {"outcome": "returned", "sum": news.sum, "reason": news.reason or None, **fields}
    if news.outcome is None or (news.outcome == "paid" and not Decimal(news.paid)):  # taken over with nothing paid
        return None
    amount = news.paid if news.outcome == "paid" else _get_returned_sum(case, news.order)
    debt = {"owed": news.owed, "disputed": is_overpayment_debt_disputed(case)} if Decimal(news.owed) else {}
    if Decimal(news.written_off or 0):
        debt["written_off"] = news.written_off
    return {"outcome": news.outcome, "sum": amount, "reason": news.reason or None, **fields, **debt}


def _get_returned_sum(case: Case, order: str) -> str:
    """An order that refunds a repayment is for less than the contract."""
    returns = (event.body for event in case.events.values() if isinstance(event.body, ContractPaymentReturned))
    return next((one.sum for one in returns if one.order == order), get_contract_sum(case))
