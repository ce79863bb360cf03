"""Describes how a recipient is paid: in cash or to a bank account. Only the end of an account number is ever shown."""

from typing import Any

from pydantic import AwareDatetime, BaseModel, Field

from shared.case.case import Case
from shared.case.money.payment_details import get_payment_details
from shared.contracts.payment_details import PaymentDetails, PaymentDetailsChanged


class PaymentDestinationResponse(BaseModel):
    """How the recipient is paid: into a bank account or in cash.

    If `account_ending` is null and `cash` is false, the payment method was not recorded or the bank account was erased.
    """

    account_ending: str | None = Field(description="The last characters of the bank account", examples=["0100"])
    cash: bool


class PaymentDetailsChangeResponse(PaymentDestinationResponse):
    at: AwareDatetime


class PaymentDetailsResponse(PaymentDestinationResponse):
    """How the recipient is paid now, and the `changes` that officials have made, oldest first."""

    changes: list[PaymentDetailsChangeResponse]


def describe_payment_destination(details: PaymentDetails | None) -> dict[str, Any] | None:
    return {"account_ending": details.account_ending, "cash": details.cash} if details else None


def describe_payment_details(case: Case) -> dict[str, Any] | None:
    """Return the applicant's current payment details with their history, or None if the case has none."""
    if (current := describe_payment_destination(get_payment_details(case))) is None:
        return None
    changes = [
        {**(describe_payment_destination(event.body.payment) or {}), "at": case.format_local_time(event.at)}
        for event in sorted(case.events.values(), key=lambda event: event.version)
        if isinstance(event.body, PaymentDetailsChanged)
    ]
    return {**current, "changes": changes}
