"""Builds the money part of a cabinet state: the granted benefit and its payments, or the totals of a beneficiary
list.
"""

from typing import Any

from services.notification.cabinet import placeholders
from services.notification.cabinet.placeholders import name_placeholder
from shared.case.case import Case
from shared.case.events import CaseEvent
from shared.case.payment_status import calculate_debt, calculate_payment_status, get_paid_months
from shared.contracts.commission import ApplicationDetermined, PaymentMade, PaymentSentBack
from shared.contracts.people import ListPaid, PeopleProposed, PersonStruck


def build_granted_benefit(case: Case) -> dict[str, Any] | None:
    """Return the granted benefit with its payments and debt. Return None until the case has ended with a grant."""
    determined = case.get_latest_event(ApplicationDetermined)
    if determined is None or determined.gives is None or case.progress.ended is None:
        return None
    status = calculate_payment_status(case, determined.gives)
    return {
        "gives": placeholders.benefit_placeholder(determined.gives),
        "goods": determined.in_kind and determined.in_kind.text,
        "payments": [_build_payment(case, f) for f in _payment_events(case)],
        "stopped": status.ground and {"title": name_placeholder("stop", status.ground), "since": str(status.since)},
        **calculate_debt(determined.gives, status, get_paid_months(case)),
    }


def build_list_summary(case: Case) -> dict[str, Any] | None:
    """Return how many people on the application's beneficiary list were proposed, removed and paid."""
    proposed, paid = case.get_latest_event(PeopleProposed), case.get_latest_event(ListPaid)
    if proposed is None:
        return None
    struck_manually = sum(isinstance(f.body, PersonStruck) for f in case.events.values())
    struck = proposed.people - paid.people if paid else struck_manually
    counts = {"proposed": proposed.people, "struck": struck, "paid": paid and paid.people, "sum": paid and paid.sum}
    day = case.calendar.local_date(case.registered.moments["day"])
    return {"what": name_placeholder("what", case.registered.what or ""), "day": day.isoformat(), **counts}


def _payment_events(case: Case) -> list[CaseEvent]:
    event_types = (PaymentMade, PaymentSentBack)
    return sorted((f for f in case.events.values() if isinstance(f.body, event_types)), key=lambda f: f.version)


def _build_payment(case: Case, event: CaseEvent) -> dict[str, Any]:
    body = event.body
    assert isinstance(body, PaymentMade | PaymentSentBack)
    is_returned, months = (True, [body.month]) if isinstance(body, PaymentSentBack) else (False, list(body.months))
    return {
        "at": case.format_local_time(event.at),
        "sum": body.sum,
        "back": is_returned,
        "months": [str(month) for month in months],
    }
