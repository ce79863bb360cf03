"""Response schemas of the register, which is the table of all cases of an office."""

from collections.abc import Mapping, Sequence
from datetime import date, datetime, tzinfo
from functools import partial
from typing import Literal
from uuid import UUID

from pydantic import AwareDatetime, BaseModel, Field
from pydantic_core import from_json

from services.intake.offices.register.filters import RegisterOutcome
from shared.case.deadlines.limits import get_time_limit_title
from shared.case.loading import load_regulation_editions
from shared.case.people.officials import Official, load_names_of_officials
from shared.case.people.read_access import CaseAccessScope, CasePart, can_read_case_part
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventRow
from shared.pagination import Page
from shared.procedure.display_names import DisplayNames, get_display_names, get_step_title
from shared.texts.languages import Language
from shared.texts.texts import get_display_name_for_code

COLUMNS_SHOWN_AS_STORED = (
    "number",
    "procedure",
    "unit",
    "step",
    "outcome",
    "unanswered",
    "channel",
    "anew_of",
    "has_open_complaint",
    "revoked_on",
)


class MissedTimeLimit(BaseModel):
    """A deadline that was missed in a case, with the time at which the late action was completed, if it was."""

    action: str = Field(description="The action's code, or `total` for the whole service", examples=["decision"])
    due: AwareDatetime
    done_at: AwareDatetime | None = Field(description="When the action was completed, if it was")


class RegisterRowTitles(BaseModel):
    """The titles, in the caller's language, of the codes that appear in one row of the register."""

    procedure: str
    unit: str | None
    step: str | None
    outcome: str
    due: str | None = Field(description="The action that is due at `due`")
    missed: list[str] = Field(description="The actions of `missed`, in the same order")


class RegisterRow(BaseModel):
    """One case in the register. `applicant`, `about` and `sum` are null for an operator and after an erasure."""

    id: UUID
    number: str = Field(examples=["KRG/2019/000001"])
    applicant: str | None
    address: str | None = Field(None, description="Where the applicant lives; only with `addresses=true`")
    about: str | None = Field(description="The subject of the application", examples=["Наубайхана"])
    has_own_title: bool = Field(True, description="False if the form asks for no subject, so `about` names the service")
    procedure: str
    unit: str | None = Field(description="The code of the settlement")
    channel: Literal["paper", "portal"]
    received_at: AwareDatetime = Field(description="For a successor, when the first application was received")
    anew_of: str | None = Field(description="The number of the case whose cancelled decision this case makes again")
    refuse_from: AwareDatetime | None = Field(description="While a hearing is open: from when a refusal is possible")
    has_open_complaint: bool
    step: str | None = Field(description="The most urgent open step; null after the end")
    executor: Official | None = Field(description="The assigned executor, or else the last one who acted")
    outcome: RegisterOutcome
    ended_at: AwareDatetime | None
    revoked_on: date | None = Field(
        description="When the grant was cancelled for false documents, unless a complaint has undone that."
        " `outcome` and `sum` still say what had been decided"
    )
    sum: str | None = Field(
        description="Tenge granted, or null. A cancelled grant counts until a new one replaces it",
        examples=["51532.00"],
    )
    due: AwareDatetime | None = Field(description="The earliest deadline of an incomplete action; null after the end")
    overdue: bool = Field(description="The case runs, and `due` has passed")
    unanswered: bool = Field(description="The last message is the applicant's")
    missed: list[MissedTimeLimit] = Field(description="By deadline")
    titles: RegisterRowTitles


class RegisterPage(Page[RegisterRow]):
    """One page of the register of cases, with the total number of matching cases."""

    total: int = Field(description="The exact number of matching cases on all pages")


class RegisterCounts(BaseModel):
    """The numbers of cases that match the register's filters: in total, by outcome, overdue and so on."""

    all: int
    running: int
    granted: int
    refused: int
    withdrawn: int
    overdue: int = Field(description="Cases that match `late=now`")
    late: int = Field(description="Cases that match `late=ever`")
    unanswered: int
    in_hearing: int = Field(description="Cases that match `hearing=now`")


class RegisterChoices(BaseModel):
    """The values that the caller can choose for the register's filters: each code with its title."""

    provider: dict[str, str]
    procedure: dict[str, str]
    unit: dict[str, str]
    step: dict[str, str]
    executor: dict[str, str] = Field(description="The executors of the cases that the caller may list")
    holder: dict[str, str] = Field(description="Only the holder that the request names. The report lists them all")


def build_counts_response(counts: Mapping[str, int]) -> RegisterCounts:
    by_outcome = {outcome: counts.get(outcome, 0) for outcome in ("running", "granted", "refused", "withdrawn")}
    return RegisterCounts(**(by_outcome | dict(counts)), all=sum(by_outcome.values()))


async def build_register_row_responses(
    work: UnitOfWork, reader: Caller, rows: Sequence[EventRow], language: Language
) -> list[RegisterRow]:
    editions = await load_regulation_editions(work.store, {row["edition"] for row in rows})
    officials = await load_names_of_officials(work, {row["executor"] for row in rows if row["executor"]})
    names = {digest: get_display_names(stored.edition) for digest, stored in editions.items()}
    return [
        _build_register_row_response(
            row, names[row["edition"]], officials.get(row["executor"]), reader, work.now, language
        )
        for row in rows
    ]


def _to_local_time(zone: tzinfo, at: datetime | str | None) -> datetime | None:
    instant = datetime.fromisoformat(at) if isinstance(at, str) else at
    return instant and instant.astimezone(zone)


def _build_register_row_response(
    row: EventRow,
    names: DisplayNames,
    executor: Official | None,
    reader: Caller,
    now: datetime,
    language: Language,
) -> RegisterRow:
    edition, to_local_time = names.edition, partial(_to_local_time, names.edition.provider_calendar.zone)
    limits = [(action, datetime.fromisoformat(due), done) for action, due, done in from_json(row["limits"] or "[]")]
    missed = [
        MissedTimeLimit(action=action, due=to_local_time(due), done_at=to_local_time(done))
        for action, due, done in limits
        if due < now
    ]
    due_action = next((action for action, due, done in limits if due == row["due"] and not done), None)
    is_readable = can_read_case_part(reader, CasePart.SUMMARY, CaseAccessScope(row["provider"], row["offices"]))
    return RegisterRow(
        **{name: row[name] for name in COLUMNS_SHOWN_AS_STORED},
        **{name: to_local_time(row[name]) for name in ("received_at", "ended_at", "due", "refuse_from")},
        id=row["subject"],
        applicant=row["applicant"] if is_readable else None,
        about=row["about"] if is_readable and row["applicant"] and row["about"] else None,
        has_own_title=edition.procedure.form.has_field("title"),
        sum=f"{row['sum']:.2f}" if is_readable and row["sum"] is not None else None,
        executor=executor,
        overdue=row["due"] is not None and row["due"] < now,
        missed=missed,
        titles=RegisterRowTitles(
            procedure=getattr(names.short, language),
            unit=getattr(edition.act.units[row["unit"]], language) if row["unit"] in edition.act.units else None,
            step=row["step"] and getattr(get_step_title(edition.procedure, row["step"]), language),
            outcome=get_display_name_for_code("register", row["outcome"], language),
            due=due_action and getattr(get_time_limit_title(edition.procedure, due_action), language),
            missed=[getattr(get_time_limit_title(edition.procedure, limit.action), language) for limit in missed],
        ),
    )
