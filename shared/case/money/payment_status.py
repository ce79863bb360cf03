"""Derives a granted benefit's payment status from integration events: payments due, stops and debt."""

from collections.abc import Iterable, Mapping
from datetime import date
from decimal import Decimal
from uuid import UUID

from shared.calendar.deadline import add_months
from shared.case.case import Case
from shared.case.successors import find_grant_replaced_event
from shared.contracts.commission import (
    ApplicationDetermined,
    Giving,
    GrantStopped,
    MoneyReturned,
    PaymentMade,
    PaymentSentBack,
)
from shared.contracts.money import GrantResumed, ShareChanged, Standing
from shared.contracts.successors import EarlierPaymentsCounted
from shared.kernel.store.event_store import EventRow
from shared.kernel.store.vault import KeyRing
from shared.procedure.benefits import PAYMENT_INTERVAL_MONTHS

ZERO_TENGE = "0.00"


def list_payment_months(gives: Giving) -> list[date]:
    """Return the month of each payment that was granted."""
    step = PAYMENT_INTERVAL_MONTHS[gives.every] if gives.every else 1
    return [add_months(gives.first, index * step) for index in range(gives.payments)]


def get_granted_benefit(case: Case) -> Giving | None:
    """Return the benefit that an ended case granted to its applicant.

    Return None if the case is still running, was annulled, or grants to a list of recipients.
    """
    determination = case.get_latest_event(ApplicationDetermined)
    is_final = case.progress.ended is not None and not case.progress.ended.is_annulment
    return determination.gives if determination and is_final and not case.procedure.people else None


def is_granted_in_kind(case: Case) -> bool:
    """Return whether the benefit is given as goods instead of money."""
    determination = case.get_latest_event(ApplicationDetermined)
    return bool(determination and determination.in_kind)


def calculate_payment_status(case: Case, gives: Giving) -> Standing:
    unpaid, owed, ground, since = calculate_unpaid_sums_by_month(case, gives), ZERO_TENGE, None, None
    for event in sorted(case.events.values(), key=lambda e: e.version):
        match change := event.body:
            case GrantStopped():
                owed, ground, since = change.owed, change.ground, change.since
            case GrantResumed():
                owed, ground, since = ZERO_TENGE, None, None
            case MoneyReturned() | PaymentSentBack():
                owed = change.owed
    due = tuple(month for month in sorted(unpaid) if since is None or month < since)
    return Standing(due=due, owed=owed, ground=ground, since=since)


def calculate_unpaid_sums_by_month(case: Case, gives: Giving) -> dict[date, Decimal]:
    """Return the unpaid part of each month's payment, even if the benefit is stopped.

    The result is empty if the benefit of a later case has replaced this one.
    """
    if find_grant_replaced_event(case):
        return {}
    paid, counted = calculate_paid_sums_by_month(case, gives), case.get_latest_event(EarlierPaymentsCounted)
    rests = {
        month: _calculate_payment_net_of_earlier_cases(gives, counted, month) - paid.get(month, 0)
        for month in list_payment_months(gives)
    }
    return {month: rest for month, rest in rests.items() if rest > 0}


def calculate_paid_sums_by_month(case: Case, gives: Giving) -> dict[date, Decimal]:
    """Return how much was paid to the applicant in this case for each month, less what the bank returned.

    A payment always covers the whole remaining amount of the months that it names.
    """
    paid, counted = dict[date, Decimal](), None
    for event in sorted(case.events.values(), key=lambda e: e.version):
        match change := event.body:
            case EarlierPaymentsCounted():
                counted = change
            case PaymentMade():
                paid |= {
                    month: _calculate_payment_net_of_earlier_cases(gives, counted, month) for month in change.months
                }
            case PaymentSentBack() if change.month in paid:
                paid[change.month] -= Decimal(change.sum)
    return {month: amount for month, amount in paid.items() if amount > 0}


def _calculate_payment_net_of_earlier_cases(
    gives: Giving, counted: EarlierPaymentsCounted | None, month: date
) -> Decimal:
    """Return a month's benefit payment, minus what was already paid for that month under cancelled decisions."""
    return Decimal(gives.sum) - Decimal(counted.sums.get(month, 0) if counted else 0)


def calculate_overpayment_debt(status: Standing, paid_sum_by_month: Mapping[date, Decimal]) -> dict[str, str]:
    """Return a recipient's debt, in tenge, for payments received after the benefit was stopped.

    - `overpaid`: the total paid for the months in which the benefit was already stopped.
    - `returned`: how much of that total was repaid.
    - `owed`: how much is still to be repaid.
    """
    overpaid = sum(
        (paid for month, paid in paid_sum_by_month.items() if status.since and month >= status.since), Decimal(0)
    )
    return {"overpaid": f"{overpaid:.2f}", "returned": f"{overpaid - Decimal(status.owed):.2f}", "owed": status.owed}


def get_latest_payment_change_per_recipient(rows: Iterable[EventRow], keys: KeyRing) -> dict[UUID, ShareChanged]:
    """Return the latest payment change (`ShareChanged`) of each person on a list of benefit recipients.

    The payment status of a person whose encryption key is missing is blank, even if an earlier release stored it
    unencrypted.
    """
    changes = sorted((row for row in rows if row.type == ShareChanged.name()), key=lambda row: row.version)
    latest = {c.person: c for c in (ShareChanged.model_validate_json(row.data, context=keys) for row in changes)}
    return {
        person: change if keys.has_key(person) else change.copy_with_blanks(change.get_data_owner())
        for person, change in latest.items()
    }


def get_titles_of_reasons_to_stop_benefit(case: Case, language: str) -> dict[str, str]:
    """Return the titles of the legal reasons to stop the procedure's benefit (such as death), by reason code."""
    gives = case.procedure.gives
    return {stop.code: getattr(stop.title, language) for stop in gives.stops} if gives else {}
