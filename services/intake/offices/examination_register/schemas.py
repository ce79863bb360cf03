"""Response schemas of the institute's register."""

from collections.abc import Mapping, Sequence
from datetime import date, datetime
from typing import Literal
from uuid import UUID

from pydantic import AwareDatetime, BaseModel, Field

from shared.case.examination import ExaminationState
from shared.case.loading import load_regulation_editions
from shared.case.people.officials import Official, load_names_of_officials
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow
from shared.pagination import Page
from shared.procedure.act import RegulationEdition
from shared.procedure.display_names import get_display_names
from shared.texts.languages import Language

ExpertAnswer = Literal["awaited", "given", "recused"]


class ExaminingExpert(Official):
    is_lead: bool
    answer: ExpertAnswer | None = Field(
        description="Null if the case ended first, or if the experts last acted under an earlier release"
    )


class ExaminationRow(BaseModel):
    """One case in the institute's register. `applicant` and `about` are null after an erasure."""

    id: UUID
    number: str = Field(examples=["KRG/2019/000001"])
    applicant: str | None
    about: str | None = Field(description="The project's title")
    procedure: str
    service: str = Field(description="The procedure's short title")
    state: ExaminationState
    received_at: AwareDatetime = Field(description="When the examination's time limit started")
    ended_on: date | None = Field(description="The day of the conclusion, or else of the case's end")
    due: AwareDatetime | None
    overdue: bool
    experts: list[ExaminingExpert]
    question: Literal["asked", "answered"] | None = Field(description="The state of the experts' latest question")
    recommended: bool | None


class ExaminationPage(Page[ExaminationRow]):
    total: int = Field(description="The exact number of matching cases on all pages")


class ExpertWorkload(Official):
    under_way: int = Field(0, description="The expert's cases that have no conclusion yet")
    awaited: int = Field(0, description="Those that wait for this expert's opinion or, from the lead, the conclusion")
    overdue: int = Field(0, description="The awaited cases that are past their deadline")
    next_due_on: date | None = None
    concluded: int = 0


class ExaminationCounts(BaseModel):
    """The totals of the institute's register."""

    counts: dict[str, int] = Field(description="The matching cases: `all`, `overdue`, and those in each state")
    experts: list[ExpertWorkload] = Field(
        description="By name, whatever the filters. Only the institute's head gets them"
    )


async def build_examination_row_responses(
    work: UnitOfWork, rows: Sequence[EventRow], language: Language
) -> list[ExaminationRow]:
    editions = await load_regulation_editions(work.store, {row["edition"] for row in rows})
    officials = await load_names_of_officials(work, {expert for row in rows for expert in row["experts"]})
    return [_build_row_response(row, editions[row["edition"]].edition, officials, work.now, language) for row in rows]


def _build_row_response(
    row: EventRow, edition: RegulationEdition, officials: Mapping[UUID, Official], now: datetime, language: Language
) -> ExaminationRow:
    zone = edition.provider_calendar.zone
    return ExaminationRow(
        **{name: row[name] for name in ("number", "applicant", "procedure", "state", "ended_on", "question")},
        id=row["subject"],
        about=row["about"] if row["applicant"] and row["about"] else None,
        service=getattr(get_display_names(edition).short, language),
        received_at=row["received_at"].astimezone(zone),
        due=row["due"] and row["due"].astimezone(zone),
        overdue=row["due"] is not None and row["due"] < now,
        experts=[
            ExaminingExpert(account=e, name=officials[e].name, is_lead=e == row["lead"], answer=_get_answer(row, e))
            for e in row["experts"]
        ],
        recommended=row["recommended"],
    )


def _get_answer(row: EventRow, expert: UUID) -> ExpertAnswer | None:
    if expert in row["recused"]:
        return "recused"
    if expert in (row["answered"] or ()):
        return "given"
    return "awaited" if row["answered"] is not None and row["state"] == "under-way" else None
