"""How what was granted stands by the public facts: what is still to be paid, whether it is stopped, what is owed."""

from collections.abc import Iterable
from datetime import date
from decimal import Decimal
from uuid import UUID

from shared.calendar.deadline import add_months
from shared.case.case import Case
from shared.contracts.commission import (
    ApplicationDetermined,
    Giving,
    GrantStopped,
    MoneyReturned,
    PaymentMade,
    PaymentSentBack,
)
from shared.contracts.money import GrantResumed, ShareChanged, Standing
from shared.kernel.store.event_store import EventRow
from shared.procedure.benefits import PAYMENT_INTERVAL_MONTHS

ZERO_TENGE = "0.00"


def list_payment_months(gives: Giving) -> list[date]:
    """Of every payment that was granted."""
    step = PAYMENT_INTERVAL_MONTHS[gives.every] if gives.every else 1
    return [add_months(gives.first, index * step) for index in range(gives.payments)]


def get_granted_benefit(case: Case) -> Giving | None:
    """To the applicant themselves, once they were told."""
    determination = case.get_latest_event(ApplicationDetermined)
    return determination.gives if determination and case.progress.ended and not case.procedure.people else None


def is_granted_in_kind(case: Case) -> bool:
    """Whether goods stand for the money."""
    determination = case.get_latest_event(ApplicationDetermined)
    return bool(determination and determination.in_kind)


def calculate_payment_status(case: Case, gives: Giving) -> Standing:
    unpaid, owed, ground, since = set(list_payment_months(gives)) - get_paid_months(case), ZERO_TENGE, None, None
    for event in sorted(case.events.values(), key=lambda f: f.version):
        match change := event.body:
            case GrantStopped():
                owed, ground, since = change.owed, change.ground, change.since
            case GrantResumed():
                owed, ground, since = ZERO_TENGE, None, None
            case MoneyReturned() | PaymentSentBack():
                owed = change.owed
    due = tuple(month for month in sorted(unpaid) if since is None or month < since)
    return Standing(due=due, owed=owed, ground=ground, since=since)


def get_paid_months(case: Case) -> set[date]:
    """The months whose payments reached the applicant."""
    paid = set[date]()
    for event in sorted(case.events.values(), key=lambda f: f.version):
        if isinstance(change := event.body, PaymentMade):
            paid |= set(change.months)
        elif isinstance(change, PaymentSentBack):
            paid.discard(change.month)
    return paid


def calculate_debt(gives: Giving, status: Standing, paid_months: Iterable[date]) -> dict[str, str]:
    """In tenge: what was `overpaid` by the payments for these months, how much of it was `returned`, and what is `owed`."""
    overpaid = Decimal(gives.sum) * sum(status.since is not None and month >= status.since for month in paid_months)
    return {"overpaid": f"{overpaid:.2f}", "returned": f"{overpaid - Decimal(status.owed):.2f}", "owed": status.owed}


def get_latest_share_changes(rows: Iterable[EventRow]) -> dict[UUID, ShareChanged]:
    """Of the facts about a list's parts: by person, how it stands with those whose share went its own way."""
    changes = sorted((row for row in rows if row.type == ShareChanged.name()), key=lambda row: row.version)
    return {change.person: change for change in (ShareChanged.model_validate_json(row.data) for row in changes)}


def get_stop_ground_titles(case: Case, language: str) -> dict[str, str]:
    """The grounds on which what the procedure gives is stopped, by code."""
    gives = case.procedure.gives
    return {stop.code: getattr(stop.title, language) for stop in gives.stops} if gives else {}
