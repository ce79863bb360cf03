"""The register's read model and its queries. It has one narrow row per application, so that they can be counted exactly.

When a decision is cancelled, the successor's row takes the place of the earlier case's, with the first day of receipt.

The texts of a case (number, name and title) stay in the search index, `views.applications`, and are joined to a page.
A projection cannot read the clock, so the row stores deadlines and each query compares them with the current time.
"""

from collections.abc import Sequence
from datetime import date, datetime
from typing import Any, NamedTuple
from uuid import UUID

from pydantic import AwareDatetime

from services.intake.register.commands import RegisterSort
from services.intake.register.filters import RegisterOutcome, RegisterPredicate, format_late_sql, format_overdue_sql
from services.intake.search.context import RegisterContext, load_register_context
from services.intake.search.projections import SearchCondition, list_open_steps_by_deadline
from shared.calendar.calendar import Calendar, get_all_calendar_data_versions
from shared.calendar.explanation import days_between
from shared.case.action_times import list_action_times
from shared.case.annulment import is_annulled
from shared.case.assignment import get_involved_offices, get_responsible_executor
from shared.case.benefit_calculation import calculate_benefit
from shared.case.case import Case
from shared.case.complaints import list_complaints
from shared.case.conversation import is_unanswered
from shared.case.hearing import find_hearing
from shared.case.limits import list_time_limits
from shared.case.projections import is_case_event
from shared.case.successors import calculate_added_sum, find_cancellation
from shared.contracts.commission import ApplicationDecided, ApplicationDetermined
from shared.kernel.projections.projection import Projection, ReadModelRows
from shared.kernel.store.event_store import EventRow, EventStore
from shared.pagination import decode_cursor, encode_cursor
from shared.procedure.figures import ReferenceAmountNotSet

DUE_SORT_KEY_SQL = "coalesce(due, '9999-01-01 00:00Z')"
CREATE_TABLE_SQL = f"""create table {{table}}(
  person uuid not null,
  executor uuid,
  received_at timestamptz not null,
  ended_at timestamptz,
  due timestamptz, -- the earliest deadline that is still running; the case is overdue after it
  late_after timestamptz, -- the earliest deadline that was not kept or is still running; the case is late after it
  received_on date not null, -- days are in the act's time zone
  ended_on date,
  working_days smallint, -- from the day after the receipt to the day of the end
  refuse_from timestamptz, -- from when an announced refusal is possible, while the hearing is open
  unanswered boolean not null,
  heard boolean not null, -- a refusal was announced, in this case or an earlier one
  has_open_complaint boolean not null,
  channel text not null,
  provider text not null,
  outcome text not null,
  procedure text not null,
  unit text,
  step text, -- the most urgent open step
  sum numeric, -- tenge granted, once the case has ended
  proposed numeric, -- tenge that a body has supported and the head has yet to decide on
  offices text[] not null, -- the offices beside the provider that the case has reached
  subject text primary key,
  edition text not null,
  name_key text not null,
  earlier_cases text[], -- the cases of this application whose decisions were cancelled
  anew_of text, -- the number of the last of them
  limits json, -- the limits that were not kept or are still running, by deadline
  done_actions text[], -- the completed actions; the next two arrays have the same order
  done_on date[],
  done_minutes int[] -- the working time that the case spent at the action
);
create index on {{table}}(provider, outcome, procedure, unit, executor, step, unanswered);
create index on {{table}}(provider, received_at, subject);
create index on {{table}}(provider, ({DUE_SORT_KEY_SQL}), subject);
create index on {{table}}(provider, name_key, subject);
create index on {{table}}(provider, due) where due is not null;
create index on {{table}}(provider, late_after) where late_after is not null;
create index on {{table}}(provider, ended_on, received_on);
create index on {{table}}(provider, executor) where executor is not null;
create index on {{table}}(provider) where unanswered;
create index on {{table}}(provider) where refuse_from is not null;
create index on {{table}} using gin (earlier_cases) where earlier_cases is not null;
create index on {{table}}(received_at);
create index on {{table}} using gin (offices);
create index on {{table}}(person)"""
"""The first index has few distinct keys, which PostgreSQL stores once each. A total is counted from it alone."""

KAZAKH_ALPHABET = "аәбвгғдеёжзийкқлмнңоөпрстуұүфхһцчшщъыіьэюя"
NAME_KEY_LENGTH = 40
ERASED_NAME_KEY = "\uffff"
_ALPHABETICAL_CODE_POINTS = {ord(letter): 0x400 + place for place, letter in enumerate(KAZAKH_ALPHABET)}


def build_register_rows(subject: str, rows: list[EventRow], context: RegisterContext) -> ReadModelRows:
    case = context.get_case("intake", subject, rows)
    if is_annulled(case) or find_cancellation(case):
        return []
    registered, steps, chain = (
        case.registered,
        list_open_steps_by_deadline(case),
        [*context.list_predecessors(case), case],
    )
    return [
        {
            "subject": subject,
            "person": case.person,
            "provider": registered.provider,
            "offices": sorted(get_involved_offices(case)),
            "procedure": registered.procedure,
            "edition": case.digest,
            "unit": registered.unit,
            "executor": get_responsible_executor(case, rows),
            "channel": registered.channel,
            "step": steps[0][1] if steps else None,
            "proposed": None if case.progress.ended else _calculate_proposed_sum(case, context),
            "unanswered": is_unanswered(case),
            "name_key": build_name_key(case.corrected_fields.get("applicant.name", registered.applicant.name.text)),
            **_build_date_columns(case),
            **_build_deadline_columns(chain),
            **_build_result_columns(chain),
            **_build_dispute_columns(chain),
            **_build_action_time_columns(case),
        }
    ]


def _build_result_columns(chain: Sequence[Case]) -> dict[str, str | None]:
    """Return the application's outcome and sum. A cancelled grant stands until a successor grants anew."""
    outcome = get_register_outcome(chain[-1])
    standing = next((case for case in reversed(chain) if get_register_outcome(case) == "granted"), None)
    return {
        "outcome": "granted" if standing and outcome != "running" else outcome,
        "sum": get_granted_sum(standing) if standing and not standing.is_erased else None,
    }


def _build_dispute_columns(chain: Sequence[Case]) -> dict[str, Any]:
    *earlier, case = chain
    hearing = find_hearing(case)
    return {
        "refuse_from": hearing.heard_at if hearing and hearing.is_open else None,
        "heard": hearing is not None or any(map(find_hearing, earlier)),
        "has_open_complaint": any(complaint.is_open for complaint in list_complaints(case)),
        "earlier_cases": [cancelled.subject for cancelled in earlier] or None,
        "anew_of": earlier[-1].registered.number if earlier else None,
    }


def _build_action_time_columns(case: Case) -> dict[str, list[Any]]:
    times = list_action_times(case)
    return {
        "done_actions": [time.action for time in times],
        "done_on": [case.calendar.to_local_date(time.done_at) for time in times],
        "done_minutes": [round(time.working_time.total_seconds() / 60) for time in times],
    }


def get_register_outcome(case: Case) -> RegisterOutcome:
    """Return how the case ended. A contract that was declined or never signed counts as withdrawn."""
    ended = case.progress.ended
    if ended is None:
        return "running"
    if ended.outcome == "refused":
        return "refused"
    return "withdrawn" if ended.ending_event.body.ends else "granted"


def build_name_key(name: str | None) -> str:
    """Return a key that sorts names by the Kazakh alphabet, which includes the Russian one. Erased names come last.

    The table sorts by code point, which would put Ә and Қ after Я.
    """
    if not name:
        return ERASED_NAME_KEY
    letters = "".join(sign for sign in name.casefold() if sign.isalnum() or sign == " ")
    return letters.strip()[:NAME_KEY_LENGTH].translate(_ALPHABETICAL_CODE_POINTS)


def _build_date_columns(case: Case) -> dict[str, datetime | date | int | None]:
    received_at, ended = case.applied_at, case.progress.ended
    received_on = case.calendar.to_local_date(received_at)
    ended_on = case.calendar.to_local_date(ended.at) if ended else None
    return {
        "received_at": received_at,
        "received_on": received_on,
        "ended_at": ended.at if ended else None,
        "ended_on": ended_on,
        "working_days": _count_working_days(case.calendar, received_on, ended_on) if ended_on else None,
    }


def _count_working_days(calendar: Calendar, after: date, last: date) -> int:
    return sum(day > after and calendar.is_working_day(day) for day in days_between(after, last))


def _build_deadline_columns(chain: Sequence[Case]) -> dict[str, Any]:
    """Return the deadlines of the application. One that an earlier case missed stays missed."""
    unkept = (limit for case in chain for limit in list_time_limits(case) if not limit.is_kept)
    limits = sorted(unkept, key=lambda limit: limit.due)
    return {
        "due": next((limit.due for limit in limits if limit.is_running), None),
        "late_after": limits[0].due if limits else None,
        "limits": [(limit.action, limit.due, limit.done_at) for limit in limits] or None,
    }


def get_granted_sum(case: Case) -> str | None:
    """Return the tenge that were granted in all, or None if the case grants no money."""
    if not case.procedure.gives:
        return _get_business_grant(case)
    determination = case.get_latest_event(ApplicationDetermined)
    gives = determination.gives if determination else None
    return gives.total if gives and not gives.last else None


def _get_business_grant(case: Case) -> str | None:
    return case.awarded or None if case.registered.project.amount else None


def _calculate_proposed_sum(case: Case, context: RegisterContext) -> str | None:
    """Return the tenge that a body has supported, until an official decides. The index is that of the vote's day."""
    events = [event for done in case.progress.done for event in done.events]
    vote = next((e for e in reversed(events) if isinstance(e.body, ApplicationDecided)), None)
    if vote is None or vote.step is None or vote.step.outcome != "granted":
        return None
    if any(isinstance(event.body, ApplicationDetermined) for event in events):
        return None
    if not case.procedure.gives:
        return (granted := _get_business_grant(case)) and calculate_added_sum(case, granted)
    assert isinstance(vote.body, ApplicationDecided)
    if vote.body.gives is None:
        return None
    received_on, voted_on = map(case.calendar.to_local_date, (case.applied_at, vote.at))
    entered = context.reference_amounts_by_act.get(case.edition.act.code)
    try:
        benefit = calculate_benefit(case.procedure.gives, vote.body.gives, received_on, voted_on, entered=entered)
    except ReferenceAmountNotSet:
        return None
    return calculate_added_sum(case, benefit.total)


REGISTER_PROJECTION = Projection(
    "register",
    CREATE_TABLE_SQL,
    is_case_event,
    load_register_context,
    build_register_rows,
    person_column="person",
    inputs_version=get_all_calendar_data_versions,
)


class SortOrder(NamedTuple):
    """An order of the register. `subject` breaks ties, and an index has both columns."""

    key_sql: str
    direction: str
    after_operator: str

    @property
    def sql(self) -> str:
        return f"{self.key_sql} {self.direction}, subject {self.direction}"


SORT_ORDERS: dict[RegisterSort, SortOrder] = {
    "received": SortOrder("received_at", "desc", "<"),
    "due": SortOrder(DUE_SORT_KEY_SQL, "asc", ">"),
    "applicant": SortOrder("name_key", "asc", ">"),
}
JOIN_TEXTS_SQL = """join lateral (
  select number, applicant, about from views.applications a where (a.subject, a.office) = (r.subject, r.provider) limit 1
) texts on true"""
SELECT_PAGE_SQL = f"""with matched as {{materialized}} (select * from views.register where {{matches}})
select total, page.* from (select count(*) as total from matched) counted
left join (
  select * from (select *, {{key}} as sort_key from matched where {{on_page}} order by {{order}} limit {{limit}}) r
  {JOIN_TEXTS_SQL}
) page on true order by sort_key {{direction}}, subject {{direction}}"""
SELECT_ROWS_BY_ID_SQL = f"""select r.*, texts.* from unnest($1::text[]) with ordinality asked(subject, place)
join views.register r using (subject) {JOIN_TEXTS_SQL} order by place"""
COUNT_SQL = """select outcome as name, count(*) from views.register where {matches} group by outcome
union all select 'overdue', count(*) from views.register where {matches} and {overdue}
union all select 'late', count(*) from views.register where {matches} and {late}
union all select 'unanswered', count(*) from views.register where {matches} and unanswered
union all select 'in_hearing', count(*) from views.register where {matches} and refuse_from is not null"""
SELECT_IDS_SQL = """select array_agg(subject order by {order}) as matched,
  array_agg(subject) filter (where {named}) as named from views.register where {matches}"""
SEARCH_CONDITION_SQL = """subject = any(array(
  with found as materialized (select subject from views.applications where {found})
  select subject from found
  union all select subject from views.register where earlier_cases && array(select subject from found)))"""
"""The number of a case whose decision was cancelled finds its successor."""
DISTINCT_EXECUTORS_SQL = """with recursive e as (
  select provider, (select executor from views.register where provider = asked.provider and executor is not null
    order by executor limit 1) from unnest($1::text[]) asked(provider)
  union all
  select provider, (select executor from views.register where provider = e.provider and executor > e.executor
    order by executor limit 1) from e where executor is not null
) select distinct executor from e where executor is not null"""
"""Jumps from one executor to the next in an index, so its cost does not depend on the number of cases."""


class RegisterRows(NamedTuple):
    """A page of rows, the number of all matches, and the cursor of the next page."""

    rows: list[EventRow]
    total: int
    next: str | None


async def fetch_page(
    store: EventStore, predicate: RegisterPredicate, sort: RegisterSort, cursor: str | None, limit: int
) -> RegisterRows:
    """Fetch a page and count all matches in one statement, so that they agree. Raises InvalidPaginationCursor."""
    order, bound = SORT_ORDERS[sort], predicate.copy()
    after_cursor = _format_after_cursor_sql(bound, sort, cursor) if cursor else "true"
    statement = SELECT_PAGE_SQL.format(
        materialized="materialized" if predicate.has_search else "not materialized",
        matches=predicate.sql,
        on_page=" and ".join([after_cursor, *predicate.receipt_bounds]),
        key=order.key_sql,
        order=order.sql,
        direction=order.direction,
        limit=limit + 1,
    )
    found = await store.pool.fetch(statement, *bound.params)
    rows = [row for row in found if row["subject"]]
    last = rows[limit - 1] if len(rows) > limit else None
    return RegisterRows(rows[:limit], found[0]["total"], _encode_cursor(last, sort) if last else None)


def _encode_cursor(row: EventRow, sort: RegisterSort) -> str:
    """Return the cursor after this row. A cursor is sent in URLs, so it never holds a name."""
    return encode_cursor(row["subject"]) if sort == "applicant" else encode_cursor(row["sort_key"], row["subject"])


def _format_after_cursor_sql(predicate: RegisterPredicate, sort: RegisterSort, cursor: str) -> str:
    order = SORT_ORDERS[sort]
    if sort == "applicant":
        subject = predicate.bind(str(decode_cursor(cursor, tuple[UUID])[0]))
        key = f"(select name_key from views.register where subject = {subject} and {predicate.scope_sql})"
    else:
        instant, application = decode_cursor(cursor, tuple[AwareDatetime, UUID])
        key, subject = f"{predicate.bind(instant.isoformat())}::text::timestamptz", predicate.bind(str(application))
    return f"({order.key_sql}, subject) {order.after_operator} ({key}, {subject})"


async def count_cases(store: EventStore, predicate: RegisterPredicate, now: datetime) -> dict[str, int]:
    """Count the matches by outcome, and those that are overdue, late, unanswered or in a hearing. Each reads one index."""
    counted = predicate.copy()
    now_placeholder = counted.bind(now)
    statement = COUNT_SQL.format(
        matches=counted.sql, overdue=format_overdue_sql(now_placeholder), late=format_late_sql(now_placeholder)
    )
    return {row["name"]: row["count"] for row in await store.pool.fetch(statement, *counted.params)}


async def count_matches(store: EventStore, predicate: RegisterPredicate) -> int:
    return int(
        await store.pool.fetchval(f"select count(*) from views.register where {predicate.sql}", *predicate.params)
    )


async def fetch_matching_ids(
    store: EventStore, predicate: RegisterPredicate, sort: RegisterSort, named_sql: str
) -> tuple[list[str], list[str]]:
    """Return the ids of all matches in order, and the ids of those for which `named_sql` holds."""
    statement = SELECT_IDS_SQL.format(order=SORT_ORDERS[sort].sql, named=named_sql, matches=predicate.sql)
    [row] = await store.pool.fetch(statement, *predicate.params)
    return row["matched"] or [], row["named"] or []


async def fetch_rows_by_id(store: EventStore, applications: Sequence[str]) -> list[EventRow]:
    return await store.pool.fetch(SELECT_ROWS_BY_ID_SQL, applications)


async def list_executors(store: EventStore, providers: Sequence[str]) -> list[UUID]:
    """Return the accounts that are the executor of any case of these providers."""
    return [row["executor"] for row in await store.pool.fetch(DISTINCT_EXECUTORS_SQL, providers)]


def add_search_condition(predicate: RegisterPredicate, search: SearchCondition) -> None:
    found_sql = search.sql_template.format(predicate.bind(search.value))
    predicate.conditions.append(SEARCH_CONDITION_SQL.format(found=found_sql))
    predicate.has_search = True
