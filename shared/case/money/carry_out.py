"""Calculates by when a granted benefit must be paid, or handed over if it is given in kind.

The time limit covers the months that are payable on the day of the decision. Later instalments have none. A list of
recipients has its own step for the payment, and a grant by contract is paid as the contract says.
"""

from collections.abc import Callable
from dataclasses import dataclass
from datetime import date, datetime
from typing import Any

from pydantic import AwareDatetime, BaseModel, Field

from shared.calendar.deadline import CalculatedDeadline, compute_deadline
from shared.calendar.reason import DeadlineReason
from shared.calendar.short_explanation import shorten_deadline_explanation
from shared.case.case import Case
from shared.case.events import CaseEvent
from shared.case.money.payment_status import calculate_payment_status, get_granted_benefit, list_payment_months
from shared.case.successors import find_decision_cancelled_event
from shared.contracts.commission import ApplicationDetermined, Giving, GrantStopped, PaymentMade, PaymentSentBack
from shared.contracts.money import BenefitEvent, GrantResumed
from shared.contracts.payment_details import PaymentDetailsChanged, PaymentHeld, PaymentHoldLifted
from shared.procedure.benefits import PaymentTimeLimit
from shared.procedure.general_law import CarryOutRule, find_time_limit_to_carry_out_decision

EVENT_TYPES_AFFECTING_PAYMENT_HOLD = (PaymentHeld, PaymentHoldLifted, PaymentDetailsChanged, PaymentMade)
"""The event types that put a payment on hold or release it. The latest such event decides.

A payment is on hold while the recipient has no usable bank account.
"""
PAYMENT_EVENT_TYPES = (*EVENT_TYPES_AFFECTING_PAYMENT_HOLD, PaymentSentBack, GrantStopped, GrantResumed)


@dataclass(frozen=True, slots=True)
class PaymentDeadline:
    """The deadline of a payment that has not been made.

    - `since`: the decision, or the moment from which the payment could be made again after a hold, a return or a stop.
    - `payable_since_event`: the event that ended the case, or the one that made the payment possible again.
    - `is_held`: the recipient has no usable account. The payment is then never late.
    - `is_escalating`: the deadline is put into the work queues. An earlier release's decision may lack this.
    """

    since: datetime
    payable_since_event: CaseEvent
    deadline: CalculatedDeadline
    paragraph: str | None
    is_held: bool
    is_escalating: bool


class PaymentDueResponse(BaseModel):
    """The deadline by which the office must pay a granted benefit.

    It covers only the payments that were already due on the day of the decision.
    """

    due: AwareDatetime
    paragraph: str | None = Field(examples=["Code 86(3)"])
    why: list[str] = Field(description="Explains the deadline")
    held: bool = Field(description="The payment waits for the recipient's account, so it cannot be late")


def build_payment_deadline_response_fields(
    case: Case, format_reasons: Callable[[list[DeadlineReason]], list[Any]]
) -> dict[str, Any] | None:
    """Return the fields of a `PaymentDueResponse`, or None if no payment has a deadline."""
    if (payment := find_payment_deadline(case)) is None:
        return None
    return {
        "due": case.format_local_time(payment.deadline.at),
        "paragraph": payment.paragraph,
        "why": format_reasons(shorten_deadline_explanation(payment.deadline.because, payment.paragraph)),
        "held": payment.is_held,
    }


def should_escalate_late_payment(case: Case, at: datetime) -> bool:
    """Return whether a late payment of a benefit that is granted at `at` will show as overdue in officials' work queues.

    The decision's event stores the result, so that an upgrade makes no task of an old payment.
    """
    return _find_payment_time_limit_rule(case, case.calendar.to_local_date(at)) is not None


def _find_payment_time_limit_rule(case: Case, day: date) -> PaymentTimeLimit | CarryOutRule | None:
    """Return the time limit for paying a benefit that was granted on this day, from the case's legal act or the general law."""
    gives = case.procedure.gives
    return (
        (gives.carry_out or find_time_limit_to_carry_out_decision(day)) if gives and not case.procedure.people else None
    )


def calculate_first_payment_deadline(case: Case, decision: ApplicationDetermined) -> datetime | None:
    """Return the deadline that the decision itself starts, or None if the law sets none or nothing is payable yet."""
    day = case.calendar.to_local_date(decision.happened_at)
    rule = _find_payment_time_limit_rule(case, day)
    if rule is None or decision.gives is None or not any(month <= day for month in list_payment_months(decision.gives)):
        return None
    return compute_deadline(decision.happened_at, rule.term, case.calendar).at


def find_payment_deadline(case: Case) -> PaymentDeadline | None:
    """Return the deadline for paying the benefit that was granted in the case.

    Return None if every month that was payable on the day of the decision has been paid, or if the decision was
    cancelled. Also return None while the case runs, because a benefit can be paid only after the case has ended.
    """
    gives, decision = get_granted_benefit(case), case.get_latest_event(ApplicationDetermined)
    if gives is None or decision is None or (ended := case.progress.ended) is None:
        return None
    day = case.calendar.to_local_date(decision.happened_at)
    rule = _find_payment_time_limit_rule(case, day)
    if rule is None or not _is_payment_outstanding(case, gives, day) or find_decision_cancelled_event(case):
        return None
    release, is_held = _find_payment_release_event_and_hold_flag(case, gives, day)
    since = max(decision.happened_at, release.at) if release else decision.happened_at
    cause = release if release and release.at > ended.at else ended.ending_event
    deadline = compute_deadline(since, rule.term, case.calendar)
    return PaymentDeadline(since, cause, deadline, rule.paragraph, is_held, decision.late_payment_escalates)


def _affects_payment(event: CaseEvent) -> bool:
    body = event.body
    return isinstance(body, PAYMENT_EVENT_TYPES) or (isinstance(body, BenefitEvent) and body.standing is not None)


def _is_payment_outstanding(case: Case, gives: Giving, decided_on: date) -> bool:
    return any(month <= decided_on for month in calculate_payment_status(case, gives).due)


def _find_payment_release_event_and_hold_flag(
    case: Case, gives: Giving, decided_on: date
) -> tuple[CaseEvent | None, bool]:
    """Return the last event that unblocked a benefit's payment, if any, and whether the payment is on hold now.

    A change of account restarts the time limit only if the money was held. Otherwise an office could move its own deadline.
    """
    changes = sorted(filter(_affects_payment, case.events.values()), key=lambda event: event.version)
    known = [event for event in case.events.values() if not _affects_payment(event)]
    release, is_held, was_payable = None, False, True
    for change in changes:
        known.append(change)
        if isinstance(change.body, EVENT_TYPES_AFFECTING_PAYMENT_HOLD):
            is_held = isinstance(change.body, PaymentHeld)
        is_payable = not is_held and _is_payment_outstanding(case.copy_with_events(known), gives, decided_on)
        if is_payable and not was_payable:
            release = change
        was_payable = is_payable
    return release, is_held
