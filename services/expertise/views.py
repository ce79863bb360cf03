"""The institute's list: one row for each application that it examines or has examined. No personal data.

And who will decide, as far as facts tell: the body that an application was last scheduled before, by provider and procedure, and
the members convened to its last sitting. Before its first sitting that isn't known here.
"""

from collections.abc import Sequence
from datetime import datetime
from typing import Any
from uuid import UUID

from pydantic import AwareDatetime

from services.expertise.domain import KIND
from services.expertise.shown import Line
from shared.calendar.calendar import releases
from shared.case.case import Case
from shared.case.progress import Completion, OpenStep
from shared.case.read_case import build
from shared.case.views import about_a_case, prepare_nameless
from shared.contracts.commission import ApplicationScheduled, SittingScheduled
from shared.contracts.expertise import ExpertsNamed
from shared.contracts.intake import AnyRegistered
from shared.kernel.log import Row
from shared.kernel.pool import DbPool
from shared.kernel.views import Folded, View, prepare_nothing
from shared.pagination import Page, decode_cursor, encode_cursor
from shared.procedure.editions import Published

TABLE = """create table {table}(
  subject text primary key, provider text not null, number text not null, procedure text not null,
  state text not null, since timestamptz not null, due timestamptz, experts uuid[] not null, lead uuid
);
create index on {table}(provider, since desc, subject desc);
create index on {table} using gin (experts)"""
LISTED = (
    "select * from views.expertises where ($1::text[] is null or provider = any($1) or experts @> array[$2::uuid])"
    " and ($3::text is null or state = $3)"
    " and ($4::timestamptz is null or (since, subject) < ($4, $5)) order by since desc, subject desc limit $6"
)
BODIES_TABLE = """create table {table}(
  subject text primary key, provider text not null, procedure text not null, body uuid not null, at timestamptz not null
);
create index on {table}(provider, procedure, at desc)"""
SEATS_TABLE = """create table {table}(
  subject text primary key, body uuid not null, starts_at timestamptz not null, members uuid[] not null
);
create index on {table}(body, starts_at desc)"""
MEMBERS = (
    "select members from views.seats where body ="
    " (select body from views.bodies where provider = $1 and procedure = $2 order by at desc limit 1)"
    " order by starts_at desc limit 1"
)


# -- what is examined


async def listed(
    pool: DbPool, providers: list[str] | None, expert: UUID, state: str | None, cursor: str | None, limit: int
) -> Page[Line]:
    """The newest first: of these providers (None: all), and whatever this expert examines."""
    after = decode_cursor(cursor, tuple[AwareDatetime, str]) if cursor else (None, None)
    rows = await pool.fetch(LISTED, providers, expert, state, *after, limit + 1)
    items = [Line(id=r["subject"], **{n: r[n] for n in Line.model_fields if n != "id"}) for r in rows[:limit]]
    last = items[-1] if len(rows) > limit else None
    return Page(items=items, next=encode_cursor(last.since, str(last.id)) if last else None)


def fold(subject: str, rows: list[Row], editions: dict[str, Published]) -> Folded:
    case = build("expertise", subject, rows, None, editions)
    codes = [s.code for s in case.steps_of_kind(KIND)]
    opened = next((o for o in case.progress.open if o.step.code in codes), None)
    done = [c for code in codes if (c := case.progress.completion(code))]
    named = case.newest(ExpertsNamed)
    if not (opened or done or named):
        return []
    due = case.deadline(opened) if opened else None
    return [
        {
            "subject": subject,
            "provider": case.registered.provider,
            "number": case.registered.number,
            "procedure": case.registered.procedure,
            "state": state_of(case, named, concluded=bool(done) and opened is None),
            "since": _since(case, opened, done),
            "due": due.at if due else None,
            "experts": list(named.experts) if named else [],
            "lead": named.lead if named else None,
        }
    ]


def state_of(case: Case, named: ExpertsNamed | None, *, concluded: bool) -> str:
    if concluded:
        return "concluded"
    if case.progress.ended:
        return case.progress.ended.outcome
    return "under-way" if named else "to-name"


def _since(case: Case, opened: OpenStep | None, done: list[Completion]) -> datetime:
    """From when the newest round ran: the moment of an open step, else the one that the newest conclusion tells."""
    if opened:
        return opened.since or max(f.at for f in opened.rests_on)
    told = [f.step for c in done for f in c.facts if f.step]
    return max([s.since or s.happened_at for s in told], default=case.registered.happened_at)


# -- who will decide


async def members_among(pool: DbPool, registered: AnyRegistered, accounts: Sequence[UUID]) -> list[UUID]:
    """Those of the accounts who sit in the body that decides on such applications."""
    members = await pool.fetchval(MEMBERS, registered.provider, registered.procedure) or []
    return [account for account in accounts if account in members]


def schedules(row: Row) -> bool:
    return row.type in (AnyRegistered.name(), ApplicationScheduled.name())


def body_of(subject: str, rows: list[Row], _context: None) -> list[dict[str, Any]]:
    """None until the application has been on an agenda."""
    registered = next((r for r in rows if r.type == AnyRegistered.name()), None)
    scheduled = [r for r in rows if r.type == ApplicationScheduled.name()]
    if registered is None or not scheduled:
        return []
    said = AnyRegistered.model_validate_json(registered.data)
    newest = ApplicationScheduled.model_validate_json(max(scheduled, key=lambda r: r.version).data)
    at: datetime = newest.happened_at
    known = {"provider": said.provider, "procedure": said.procedure}
    return [{"subject": subject, **known, "body": newest.body, "at": at}]


def convenes(row: Row) -> bool:
    return row.type == SittingScheduled.name()


def seats_of(subject: str, rows: list[Row], _context: None) -> list[dict[str, Any]]:
    """Letters about the sitting are facts about it too; those say nothing of its seats."""
    newest = SittingScheduled.model_validate_json(max(filter(convenes, rows), key=lambda r: r.version).data)
    return [{"subject": subject, **newest.model_dump(include={"body", "starts_at", "members"})}]


EXPERTISES = View("expertises", TABLE, about_a_case, prepare_nameless, fold, made_with=releases)
BODIES = View("bodies", BODIES_TABLE, schedules, prepare_nothing, body_of)
SEATS = View("seats", SEATS_TABLE, convenes, prepare_nothing, seats_of, fold_version=2)
