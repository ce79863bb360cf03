"""What somebody is given, by a list or on their own application, as they read it."""

from datetime import date, datetime
from typing import Any
from uuid import UUID

from pydantic import AwareDatetime, BaseModel, Field

from shared.case.case import Case
from shared.case.giving import most_of, told, what_of
from shared.case.standing import NOTHING, debt, paid_for, standing, stop_titles
from shared.contracts.commission import ApplicationDetermined, Giving, PaymentMade, PaymentSentBack
from shared.contracts.money import ShareChanged, Standing
from shared.contracts.people import ListPaid
from shared.kernel.log import Row
from shared.procedure.words import words_of
from shared.texts.languages import Language


class Received(BaseModel):
    """`application`: where it is their own; `day`: for which a list gives it; `goods`: what stands for the money. `paid_at`: the
    last payment, none while there was none, or it was `sent_back` by the bank; `next`: the first month that is still to be paid;
    `stopped`: why, from the month of `since` on; `owed`: what was `overpaid` and isn't `returned` yet, in tenge. `months`:
    for which it is paid again and again; `limit`: why it isn't more."""

    application: UUID | None
    number: str = Field(description="Of the application, or of the list", examples=["SZK/2016/000004"])
    provider: str
    what: str = Field(examples=["Участники и инвалиды Великой Отечественной войны"])
    sum: str = Field(examples=["212 100 тенге"])
    reckoning: str | None = Field(examples=["100 МРП × 2 121 тенге, подпункт 9) пункта 9"])
    most: str | None = Field(description="What the act allows, in tenge, where whoever decides says how much")
    months: str | None
    limit: str
    goods: str | None
    day: date | None
    paid_at: AwareDatetime | None
    sent_back: bool
    next: date | None
    stopped: str | None
    since: date | None
    overpaid: str
    returned: str
    owed: str


def by_list(case: Case, row: Row, language: Language) -> Received:
    gives, paid = Giving.model_validate_json(row["gives"]), case.newest(ListPaid)
    now, at = Standing(due=() if paid else (gives.first,), owed=NOTHING), paid.happened_at if paid else None
    back = False
    if row["share"]:
        share = ShareChanged.model_validate_json(row["share"])
        now, at, back = share.standing, share.paid_at, share.sent_back
    own = {"application": None, "day": row["day"], "sent_back": back and bool(now.due)}
    return _shown(case, gives, now, at, language, **own, **debt(gives, now, [gives.first] if at else []))


def by_application(case: Case, gives: Giving, language: Language) -> Received:
    now, paid, back = standing(case, gives), case.newest(PaymentMade), case.newest(PaymentSentBack)
    again = back is not None and back.month in now.due
    at = paid.happened_at if paid and not again else None
    own = {"application": case.application, "day": None, "sent_back": again}
    return _shown(case, gives, now, at, language, **own, **debt(gives, now, paid_for(case)))


def _shown(
    case: Case, gives: Giving, now: Standing, paid_at: datetime | None, language: Language, **own: Any
) -> Received:
    said, determined = told(case.procedure, gives), case.newest(ApplicationDetermined)
    what = what_of(case.procedure, gives)
    return Received(
        number=case.registered.number,
        provider=getattr(words_of(case.edition).provider, language),
        what=said["what"][language],
        sum=said["sum"][language],
        reckoning=said["reckoning"][language] if "reckoning" in said else None,
        most=most_of(what, gives) if what.up_to else None,
        months=said["months"][language] if "months" in said else None,
        limit=said["limit"][language],
        goods=determined.in_kind.text if determined and determined.in_kind else None,
        paid_at=paid_at and paid_at.astimezone(case.calendar.zone),
        next=min(now.due, default=None),
        stopped=now.ground and stop_titles(case, language)[now.ground],
        since=now.since,
        **own,
    )
