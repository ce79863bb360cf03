"""Derives from a case's integration events how the applicant is paid, and why a payment cannot be sent."""

from typing import Literal

from shared.case.case import Case
from shared.case.money.payment_status import list_uncancelled_returns
from shared.contracts.commission import PaymentMade
from shared.contracts.payment_details import (
    ApplicantDetailsGiven,
    PaymentDetails,
    PaymentDetailsChanged,
    PaymentHeld,
    PaymentHoldLifted,
)
from shared.procedure.format import Procedure

PaymentHoldReason = Literal["no-account", "returned"]
"""Why money stays due: the recipient gave no account and did not choose cash, or a payment came back."""


def pays_money_to_applicant(procedure: Procedure) -> bool:
    """Return whether the procedure can grant money that the provider pays to the applicant personally."""
    gives = procedure.gives
    return bool(gives and not procedure.people and any(what.count_stated_amounts() for what in gives.what))


def pays_by_contract(procedure: Procedure) -> bool:
    has_contract = any(step.kind == "sign-contract" for _, step in procedure.steps.values())
    return has_contract and procedure.asks_for_amount and procedure.gives is None


def get_payment_details_filed_with_application(case: Case) -> PaymentDetails | None:
    """Return the payment details that came with the application, without later changes."""
    bodies = (event.body for event in case.events.values())
    return next((b.payment for b in bodies if isinstance(b, ApplicantDetailsGiven) and b.corrected_by is None), None)


def get_payment_details(case: Case) -> PaymentDetails | None:
    """Return the applicant's current bank account or choice of cash, or None if the case's events name neither.

    Earlier releases did not publish bank accounts, so for their cases only the commission service may know the account.
    """
    change = case.get_latest_event(PaymentDetailsChanged)
    return change.payment if change else get_payment_details_filed_with_application(case)


def find_payment_hold_reason(case: Case) -> PaymentHoldReason | None:
    """Return the reason why payment to the applicant is on hold, as last reported by the commission service."""
    event_types = (PaymentHeld, PaymentHoldLifted, PaymentDetailsChanged, PaymentMade)
    events = [event for event in case.events.values() if isinstance(event.body, event_types)]
    if not events or not isinstance(max(events, key=lambda event: event.version).body, PaymentHeld):
        return None
    came_back_earlier = case.registered.anew_of and get_payment_details(case)  # under the cancelled decision
    if came_back_earlier or list_uncancelled_returns(case):
        return "returned"
    return None if get_payment_details(case) else "no-account"  # the details may arrive after the decision
