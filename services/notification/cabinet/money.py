"""What a state says of money: what was granted and how it stands, and what came of a list."""

from typing import Any

from services.notification.cabinet import marks
from services.notification.cabinet.marks import name
from shared.case.case import Case
from shared.case.facts import Fact
from shared.case.standing import debt, paid_for, standing
from shared.contracts.commission import ApplicationDetermined, PaymentMade, PaymentSentBack
from shared.contracts.people import ListPaid, PeopleProposed, PersonStruck


def given(case: Case) -> dict[str, Any] | None:
    """What was granted, where that is money, once the applicant was told."""
    determined = case.newest(ApplicationDetermined)
    if determined is None or determined.gives is None or case.progress.ended is None:
        return None
    now = standing(case, determined.gives)
    return {
        "gives": marks.given(determined.gives),
        "goods": determined.in_kind and determined.in_kind.text,
        "payments": [_payment(case, f) for f in _payments(case)],
        "stopped": now.ground and {"title": name("stop", now.ground), "since": str(now.since)},
        **debt(determined.gives, now, paid_for(case)),
    }


def people(case: Case) -> dict[str, Any] | None:
    """How many are on the list that the application is for, and what has become of them."""
    proposed, paid = case.newest(PeopleProposed), case.newest(ListPaid)
    if proposed is None:
        return None
    by_hand = sum(isinstance(f.body, PersonStruck) for f in case.facts.values())
    struck = proposed.people - paid.people if paid else by_hand
    said = {"proposed": proposed.people, "struck": struck, "paid": paid and paid.people, "sum": paid and paid.sum}
    day = case.calendar.day_of(case.registered.moments["day"])
    return {"what": name("what", case.registered.what or ""), "day": day.isoformat(), **said}


def _payments(case: Case) -> list[Fact]:
    paid = (PaymentMade, PaymentSentBack)
    return sorted((f for f in case.facts.values() if isinstance(f.body, paid)), key=lambda f: f.version)


def _payment(case: Case, fact: Fact) -> dict[str, Any]:
    body = fact.body
    assert isinstance(body, PaymentMade | PaymentSentBack)
    back, months = (True, [body.month]) if isinstance(body, PaymentSentBack) else (False, list(body.months))
    return {"at": case.local(fact.at), "sum": body.sum, "back": back, "months": [str(month) for month in months]}
