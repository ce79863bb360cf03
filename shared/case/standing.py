"""How what was granted stands by the public facts: what is still to be paid, whether it is stopped, what is owed."""

from collections.abc import Iterable
from datetime import date
from decimal import Decimal
from uuid import UUID

from shared.calendar.due import same_day_later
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
from shared.kernel.log import Row
from shared.procedure.gives import EVERY

NOTHING = "0.00"


def months_of(gives: Giving) -> list[date]:
    """Of every payment that was granted."""
    step = EVERY[gives.every] if gives.every else 1
    return [same_day_later(gives.first, place * step) for place in range(gives.payments)]


def granted(case: Case) -> Giving | None:
    """To the applicant themselves, once they were told."""
    said = case.newest(ApplicationDetermined)
    return said.gives if said and case.progress.ended and not case.procedure.people else None


def in_kind(case: Case) -> bool:
    """Whether goods stand for the money."""
    said = case.newest(ApplicationDetermined)
    return bool(said and said.in_kind)


def standing(case: Case, gives: Giving) -> Standing:
    unpaid, owed, ground, since = set(months_of(gives)) - paid_for(case), NOTHING, None, None
    for fact in sorted(case.facts.values(), key=lambda f: f.version):
        match said := fact.body:
            case GrantStopped():
                owed, ground, since = said.owed, said.ground, said.since
            case GrantResumed():
                owed, ground, since = NOTHING, None, None
            case MoneyReturned() | PaymentSentBack():
                owed = said.owed
    due = tuple(month for month in sorted(unpaid) if since is None or month < since)
    return Standing(due=due, owed=owed, ground=ground, since=since)


def paid_for(case: Case) -> set[date]:
    """The months whose payments reached the applicant."""
    paid = set[date]()
    for fact in sorted(case.facts.values(), key=lambda f: f.version):
        if isinstance(said := fact.body, PaymentMade):
            paid |= set(said.months)
        elif isinstance(said, PaymentSentBack):
            paid.discard(said.month)
    return paid


def debt(gives: Giving, now: Standing, paid: Iterable[date]) -> dict[str, str]:
    """In tenge: what was `overpaid` by the payments for these months, how much of it was `returned`, and what is `owed`."""
    overpaid = Decimal(gives.sum) * sum(now.since is not None and month >= now.since for month in paid)
    return {"overpaid": f"{overpaid:.2f}", "returned": f"{overpaid - Decimal(now.owed):.2f}", "owed": now.owed}


def shares(rows: Iterable[Row]) -> dict[UUID, ShareChanged]:
    """Of the facts about a list's parts: by person, how it stands with those whose share went its own way."""
    changes = sorted((row for row in rows if row.type == ShareChanged.name()), key=lambda row: row.version)
    return {said.person: said for said in (ShareChanged.model_validate_json(row.data) for row in changes)}


def stop_titles(case: Case, language: str) -> dict[str, str]:
    """The grounds on which what the procedure gives is stopped, by code."""
    gives = case.procedure.gives
    return {stop.code: getattr(stop.title, language) for stop in gives.stops} if gives else {}
