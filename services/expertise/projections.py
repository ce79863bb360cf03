"""The expertise service's read models: examinations, deciding commissions and invited members. They hold no personal data.

- Examinations: every application that the institute examines or has examined.
- Deciding bodies: for each service provider and procedure, the commission or council that last had such an application
  on its agenda.
- Members: the people invited to that commission's or council's last sitting (meeting).

The last two together show who will decide on an application. Before a commission's first sitting, this service does not
know its members.
"""

from collections.abc import Sequence
from datetime import datetime
from typing import Any
from uuid import UUID

from pydantic import AwareDatetime

from services.expertise.schemas import ExpertExaminationListItem
from shared.calendar.calendar import get_all_calendar_data_versions
from shared.case.examination import EXAMINATION_STEP_KIND, summarize_examination
from shared.case.loading import may_have_step_of_kind
from shared.case.people.parties import get_applicant_and_representative_accounts
from shared.case.projections import ProjectionContext, is_case_event, load_projection_context
from shared.case.routine_events import is_routine_event
from shared.contracts.commission import ApplicationScheduled, SittingScheduled
from shared.contracts.intake import AnyRegistered
from shared.kernel.postgres.pool import DbPool
from shared.kernel.projections.projection import Projection, ReadModelRows, load_empty_projection_context
from shared.kernel.store.event_store import EventRow
from shared.pagination import Page, decode_cursor, encode_cursor

CREATE_EXAMINATIONS_TABLE_SQL = """create table {table}(
  subject text primary key, provider text not null, number text not null, procedure text not null,
  state text not null, since timestamptz not null, due timestamptz, experts uuid[] not null, lead uuid,
  parties uuid[] not null -- the applicant and the representatives, who must not learn the experts
);
create index on {table}(provider, since desc, subject desc);
create index on {table} using gin (experts)"""
LIST_EXAMINATIONS_SQL = (
    "select * from views.expertises where ($1::text[] is null or provider = any($1) or experts @> array[$2::uuid])"
    " and $2::uuid <> all(parties) and ($3::text is null or state = $3)"
    " and ($4::timestamptz is null or (since, subject) < ($4, $5)) order by since desc, subject desc limit $6"
)
CREATE_DECIDING_BODIES_TABLE_SQL = """create table {table}(
  subject text primary key, provider text not null, procedure text not null, body uuid not null, at timestamptz not null
);
create index on {table}(provider, procedure, at desc)"""
CREATE_INVITED_MEMBERS_TABLE_SQL = """create table {table}(
  subject text primary key, body uuid not null, starts_at timestamptz not null, members uuid[] not null
);
create index on {table}(body, starts_at desc)"""
DECIDING_BODY_MEMBERS_SQL = (
    "select members from views.seats where body ="
    " (select body from views.bodies where provider = $1 and procedure = $2 order by at desc limit 1)"
    " order by starts_at desc limit 1"
)


# -- the list of examinations


async def query_expert_examinations(
    pool: DbPool, providers: list[str] | None, account: UUID, state: str | None, cursor: str | None, limit: int
) -> Page[ExpertExaminationListItem]:
    """Return a page of expert examinations, newest first.

    It includes the examinations of these service providers (None for all), and those assigned to `account`, but none
    in which that account applies or represents.
    """
    after = decode_cursor(cursor, tuple[AwareDatetime, str]) if cursor else (None, None)
    rows = await pool.fetch(LIST_EXAMINATIONS_SQL, providers, account, state, *after, limit + 1)
    items = [
        ExpertExaminationListItem(
            id=r["subject"], **{n: r[n] for n in ExpertExaminationListItem.model_fields if n != "id"}
        )
        for r in rows[:limit]
    ]
    last = items[-1] if len(rows) > limit else None
    return Page(items=items, next=encode_cursor(last.since, str(last.id)) if last else None)


def build_examination_read_model_row(subject: str, rows: list[EventRow], context: ProjectionContext) -> ReadModelRows:
    if not may_have_step_of_kind(EXAMINATION_STEP_KIND, rows, context.editions):
        return []
    case = context.get_case("expertise", subject, rows)
    if (summary := summarize_examination(case)) is None:
        return []
    ended = case.progress.ended
    return [
        {
            "subject": subject,
            "provider": case.registered.provider,
            "number": case.registered.number,
            "procedure": case.registered.procedure,
            "state": ended.outcome if ended and summary.state == "closed" else summary.state,
            "since": summary.since,
            "due": summary.due,
            "experts": list(summary.experts),
            "lead": summary.lead,
            "parties": sorted(get_applicant_and_representative_accounts(case)),
        }
    ]


# -- the members of the deciding body


async def filter_accounts_on_deciding_commission(
    pool: DbPool, registered: AnyRegistered, accounts: Sequence[UUID]
) -> list[UUID]:
    """Return those of the accounts whose owners sit on the commission or council that will decide the application.

    The commission or council is found by the application's service provider and procedure.
    """
    members = await pool.fetchval(DECIDING_BODY_MEMBERS_SQL, registered.provider, registered.procedure) or []
    return [account for account in accounts if account in members]


def is_case_registered_or_scheduled_event(row: EventRow) -> bool:
    return row.type in (AnyRegistered.name(), ApplicationScheduled.name())


def build_deciding_body_read_model_row(subject: str, rows: list[EventRow], _context: None) -> list[dict[str, Any]]:
    """Return the read model row that links an application to the commission or council that decides on it.

    There is no row until the application has been on an agenda.
    """
    registered = next((r for r in rows if r.type == AnyRegistered.name()), None)
    scheduled = [r for r in rows if r.type == ApplicationScheduled.name()]
    if registered is None or not scheduled:
        return []
    registration = AnyRegistered.model_validate_json(registered.data)
    newest = ApplicationScheduled.model_validate_json(max(scheduled, key=lambda r: r.version).data)
    at: datetime = newest.happened_at
    columns = {"provider": registration.provider, "procedure": registration.procedure}
    return [{"subject": subject, **columns, "body": newest.body, "at": at}]


def is_sitting_scheduled_event(row: EventRow) -> bool:
    return row.type == SittingScheduled.name()


def build_invited_members_read_model_row(subject: str, rows: list[EventRow], _context: None) -> list[dict[str, Any]]:
    """Return the read model row with the members invited to a sitting (meeting).

    Other events of the sitting, such as sent letters, are ignored.
    """
    newest = SittingScheduled.model_validate_json(
        max(filter(is_sitting_scheduled_event, rows), key=lambda r: r.version).data
    )
    return [{"subject": subject, **newest.model_dump(include={"body", "starts_at", "members"})}]


EXAMINATIONS_PROJECTION = Projection(
    "expertises",
    CREATE_EXAMINATIONS_TABLE_SQL,
    is_case_event,
    load_projection_context,
    build_examination_read_model_row,
    fold_version=2,
    inputs_version=get_all_calendar_data_versions,
    ignores=is_routine_event,
)
DECIDING_BODIES_PROJECTION = Projection(
    "bodies",
    CREATE_DECIDING_BODIES_TABLE_SQL,
    is_case_registered_or_scheduled_event,
    load_empty_projection_context,
    build_deciding_body_read_model_row,
)
INVITED_MEMBERS_PROJECTION = Projection(
    "seats",
    CREATE_INVITED_MEMBERS_TABLE_SQL,
    is_sitting_scheduled_event,
    load_empty_projection_context,
    build_invited_members_read_model_row,
    fold_version=2,
)
