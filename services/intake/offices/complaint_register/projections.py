"""The read model of the register of complaints, with one row per complaint, and its queries.

Its columns for the period, the service and the offices have the same names as in the register of cases
(`views.register`), so both tables can use the same SQL filters.
"""

from datetime import datetime
from typing import Any
from uuid import UUID

from pydantic import AwareDatetime

from services.intake.cases.projection_context import RegisterProjectionContext, load_register_projection_context
from services.intake.offices.complaint_register.commands import ComplaintRegisterParameters, ComplaintRegisterState
from services.intake.offices.register.filters import (
    PeriodAndServiceFilters,
    RegisterSqlCondition,
    apply_period_and_service_filters,
    format_case_is_overdue_sql,
    format_case_missed_time_limit_sql,
    format_readable_cases_sql,
)
from services.intake.offices.register.projections import (
    JOIN_CASE_NUMBER_NAME_AND_TITLE_SQL,
    PageOfRegisterRows,
    add_search_condition,
)
from services.intake.offices.search.projections import SearchCondition
from shared.calendar.calendar import get_all_calendar_data_versions
from shared.case.case import Case
from shared.case.disputes.complaints import COMPLAINT_EVENT_TYPES, CaseComplaint, list_complaints
from shared.case.people.read_access import CasePart
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.projections.projection import Projection, ReadModelRows
from shared.kernel.store.event_store import EventRow
from shared.pagination import decode_cursor, encode_cursor

CREATE_TABLE_SQL = """create table {table}(
  id uuid primary key,
  received_at timestamptz not null,
  ended_at timestamptz,
  due timestamptz, -- the next deadline, while the complaint is open
  late_after timestamptz, -- the earliest deadline that was not kept or is still running
  received_on date not null, -- days are in the act's time zone
  ended_on date,
  filed_late boolean not null,
  is_passed_on boolean not null,
  subject text not null, -- the application
  complaint_number text not null,
  complaint_about text not null,
  state text not null,
  provider text not null,
  procedure text not null,
  edition text not null,
  unit text,
  offices text[] not null -- the office that received the application, which also takes complaints about it
);
create index on {table}(subject);
create index on {table}(provider, due) where due is not null;
create index on {table}(provider, received_at, id)"""
SELECT_PAGE_SQL = f"""select total, page.* from (select count(*) as total from views.complaints where {{matches}}) counted
left join (
  select * from (
    select * from views.complaints where {{matches}} and {{after}} order by received_at desc, id desc limit {{limit}}
  ) r {JOIN_CASE_NUMBER_NAME_AND_TITLE_SQL}
) page on true order by received_at desc, id desc"""
COUNT_COMPLAINTS_SQL = """select edition, provider, procedure, count(*) as all, count(*) filter (where {late}) as late,
  count(*) filter (where state = 'open') as open, count(*) filter (where state = 'satisfied') as satisfied,
  count(*) filter (where state = 'dismissed') as dismissed, count(*) filter (where state = 'unconsidered') as unconsidered
from views.complaints where {matches} group by edition, provider, procedure"""
COMPLAINT_EVENT_NAMES = frozenset(event.name() for event in COMPLAINT_EVENT_TYPES)


def is_complaint_event(row: EventRow) -> bool:
    return row.type in COMPLAINT_EVENT_NAMES


def build_complaint_rows(subject: str, rows: list[EventRow], context: RegisterProjectionContext) -> ReadModelRows:
    case = context.get_case("intake", subject, rows)
    return [_build_complaint_row(case, complaint) for complaint in list_complaints(case)]


def _build_complaint_row(case: Case, complaint: CaseComplaint) -> dict[str, Any]:
    registered, received_at, ended_at = case.registered, complaint.registered.received_at, complaint.ended_at
    due_by_state = {"registered": complaint.pass_on_deadline.at, "passed-on": complaint.answer_deadline.at}
    return {
        "id": complaint.id,
        "subject": case.subject,
        "complaint_number": complaint.number,
        "complaint_about": complaint.about,
        "state": _get_complaint_state(complaint),
        "filed_late": complaint.registered.late,
        "is_passed_on": complaint.passed_on is not None,
        "received_at": received_at,
        "received_on": case.calendar.to_local_date(received_at),
        "ended_at": ended_at,
        "ended_on": ended_at and case.calendar.to_local_date(ended_at),
        "due": due_by_state.get(complaint.state),
        "late_after": _find_first_missed_or_running_deadline(complaint),
        "provider": registered.provider,
        "procedure": registered.procedure,
        "edition": case.digest,
        "unit": registered.unit,
        "offices": [registered.received_by] if registered.received_by else [],
    }


def _get_complaint_state(complaint: CaseComplaint) -> ComplaintRegisterState:
    outcome = complaint.outcome
    return "satisfied" if outcome == "cancelled" else outcome or "open"


def _find_first_missed_or_running_deadline(complaint: CaseComplaint) -> datetime | None:
    """Return the complaint's earliest deadline that was missed or is still running, or None if all were met.

    The complaint counts as answered at its first decision, even if a court decides again later.
    """
    answered_at = complaint.decisions[0].happened_at if complaint.decisions else None
    passed_on_at = complaint.passed_on.happened_at if complaint.passed_on else answered_at
    limits = ((complaint.pass_on_deadline.at, passed_on_at), (complaint.answer_deadline.at, answered_at))
    return next((due for due, done_at in limits if done_at is None or done_at > due), None)


COMPLAINTS_PROJECTION = Projection(
    "complaints",
    CREATE_TABLE_SQL,
    is_complaint_event,
    load_register_projection_context,
    build_complaint_rows,
    inputs_version=get_all_calendar_data_versions,
)


async def fetch_complaints(
    work: UnitOfWork, caller: Caller, asked: ComplaintRegisterParameters, search: SearchCondition | None
) -> PageOfRegisterRows:
    """Fetch one page of complaints, newest first, and count all that match. Raises InvalidPaginationCursor."""
    part = CasePart.SUMMARY if search else CasePart.PROGRESS
    predicate, after = await _build_complaint_filter_predicate(work, caller, asked, part), "true"
    if search:
        add_search_condition(predicate, search)
    if asked.state:
        predicate.conditions.append(f"state = {predicate.bind(asked.state)}")
    if asked.late is not None:
        predicate.conditions.append(
            f"({format_case_missed_time_limit_sql(predicate.bind(work.now))}) is {'' if asked.late else 'not'} true"
        )
    if asked.overdue is not None:
        is_overdue = format_case_is_overdue_sql(predicate.bind(work.now))
        predicate.conditions.append(is_overdue if asked.overdue else f"({is_overdue}) is not true")
    if asked.cursor:
        instant, complaint = decode_cursor(asked.cursor, tuple[AwareDatetime, UUID])
        after = f"(received_at, id) < ({predicate.bind(instant.isoformat())}::text::timestamptz, {predicate.bind(complaint)})"
    statement = SELECT_PAGE_SQL.format(matches=predicate.sql, after=after, limit=asked.limit + 1)
    found = await work.store.pool.fetch(statement, *predicate.params)
    rows = [row for row in found if row["subject"]]
    last = rows[asked.limit - 1] if len(rows) > asked.limit else None
    cursor = encode_cursor(last["received_at"], last["id"]) if last else None
    return PageOfRegisterRows(rows[: asked.limit], found[0]["total"], cursor)


async def count_complaints_by_edition_and_state(
    work: UnitOfWork, caller: Caller, filters: PeriodAndServiceFilters
) -> list[EventRow]:
    """Count the matching complaints of each edition by their state."""
    predicate = await _build_complaint_filter_predicate(work, caller, filters, CasePart.PROGRESS)
    statement = COUNT_COMPLAINTS_SQL.format(
        late=format_case_missed_time_limit_sql(predicate.bind(work.now)), matches=predicate.sql
    )
    return await work.store.pool.fetch(statement, *predicate.params)


async def count_overdue_complaints(work: UnitOfWork, caller: Caller, filters: PeriodAndServiceFilters) -> int:
    predicate = await _build_complaint_filter_predicate(work, caller, filters, CasePart.PROGRESS)
    predicate.conditions.append(format_case_is_overdue_sql(predicate.bind(work.now)))
    statement = f"select count(*) from views.complaints where {predicate.sql}"
    return int(await work.store.pool.fetchval(statement, *predicate.params))


async def _build_complaint_filter_predicate(
    work: UnitOfWork, caller: Caller, filters: PeriodAndServiceFilters, part: CasePart
) -> RegisterSqlCondition:
    predicate = RegisterSqlCondition(table="views.complaints")
    predicate.scope_sql = await format_readable_cases_sql(work, caller, part, predicate)
    apply_period_and_service_filters(predicate, filters)
    return predicate
