"""What is read of procedures."""

from datetime import date, datetime
from typing import Any, Literal

from pydantic import BaseModel, Field

from shared.case.giving import to_choose
from shared.procedure.act import Act, Edition, InForce
from shared.procedure.basics import Names
from shared.procedure.calls import Call, instant
from shared.procedure.editions import Published
from shared.procedure.format import Action, Procedure
from shared.procedure.wording import Word
from shared.procedure.words import how_long, terms_of, who_is, words_of

TOTAL = {"kk": "29 жұмыс күні", "ru": "29 рабочих дней", "en": "29 working days"}


class CallShown(BaseModel):
    """When applications are taken."""

    code: str
    opens: datetime
    closes: datetime


class ProcedureLine(BaseModel):
    code: str = Field(examples=["karaganda-2019/new-business-ideas"])
    edition: str
    title: Names = Field(description="As the act has it")
    short: Names = Field(description="As people call it")
    provider: str
    provider_title: Names
    total: Names | None = Field(description="The stated total term, in words", examples=[TOTAL])
    channels: tuple[Literal["paper", "portal"], ...]
    interval: InForce
    in_force: bool = Field(description="On the day asked about")
    calls: list[CallShown] | None = Field(
        None, description="Open now or ahead; null where applications are taken on any day"
    )


class Paper(Word):
    """A document that the application needs, as people call it; `required`: not only from those who have it."""

    code: str
    required: bool


class Ahead(BaseModel):
    """What is done with an application, in the order of the act."""

    title: Names
    who: Names
    term: Names | None
    paragraph: str | None


class ProcedureShown(ProcedureLine):
    """A procedure with its act, as it runs; `procedure.contradictions` are those of the text."""

    documents: list[Paper]
    fields: dict[str, Word] = Field(description="What the form asks of the project, as far as the act has words for it")
    steps: list[Ahead]
    gives: list[Names] = Field(description="What a decision can give, each with how much")
    act: Act
    procedure: Procedure


def procedure_line(published: Published, day: date, now: datetime) -> ProcedureLine:
    return ProcedureLine(**_line(published, day, now))


def procedure_shown(published: Published, day: date, now: datetime) -> ProcedureShown:
    edition = published.edition
    return ProcedureShown(
        **_line(published, day, now), **_in_full(edition), act=edition.act, procedure=edition.procedure
    )


def _line(published: Published, day: date, now: datetime) -> dict[str, Any]:
    act, procedure, words = published.edition.act, published.edition.procedure, words_of(published.edition)
    return {
        "code": published.edition.code,
        "edition": published.digest,
        "title": procedure.title,
        "short": words.short,
        "provider": procedure.provider.code,
        "provider_title": words.provider,
        "total": how_long(procedure.total.term) if procedure.total else None,
        "channels": procedure.channels,
        "interval": act.in_force,
        "in_force": act.in_force.on(day),
        "calls": _calls(published.edition, now),
    }


def _calls(edition: Edition, now: datetime) -> list[CallShown] | None:
    if (calls := edition.procedure.calls) is None:
        return None
    told = (_call(call, edition.act.zone) for call in calls.announced)
    return [call for call in told if call.closes > now]


def _call(call: Call, zone: str) -> CallShown:
    return CallShown(code=call.code, opens=instant(call.opens, zone), closes=instant(call.closes, zone))


def _in_full(edition: Edition) -> dict[str, Any]:
    procedure, words = edition.procedure, words_of(edition)
    needed = {d.code: d.required for d in procedure.documents}
    return {
        "documents": [{"code": c, "required": needed[c], **w.model_dump()} for c, w in words.documents.items()],
        "fields": words.fields,
        "gives": [to_choose(what) for what in (procedure.gives.what if procedure.gives else ())],
        "steps": [_ahead(edition, action) for action in procedure.actions],
    }


def _ahead(edition: Edition, action: Action) -> Ahead:
    who = who_is(edition, action.done_by)
    return Ahead(title=action.title, who=who, term=terms_of(action), paragraph=action.paragraph)
