"""The search index of applications: a read model that officials search, with one row per application and involved office.

Every filter is fast at any table size. The index groups the rows of an office or executor by procedure and state. Each
group is called a "lane". A page is built by merging the first rows of the requested lanes.
"""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import NamedTuple

from services.intake.cases.projection_context import load_register_projection_context
from services.intake.offices.search.normalization import (
    extract_search_words,
    extract_words_for_search_index,
    join_old_number,
)
from services.intake.offices.search.refusals import TooManySearchResults
from shared.calendar.calendar import get_all_calendar_data_versions
from shared.case.annulment import is_left_out_of_register
from shared.case.case import Case
from shared.case.deadlines.overdue import get_earliest_deadline
from shared.case.deadlines.total_deadline import get_overall_case_deadline
from shared.case.people.assignees import find_assigned_or_last_executor, get_involved_offices_except_provider
from shared.case.projections import ProjectionContext, is_case_event
from shared.case.routine_events import is_reminder_or_confirmation
from shared.kernel.projections.projection import Projection, ReadModelRows
from shared.kernel.store.event_store import EventRow, EventStore
from shared.kernel.store.read_scope import fetch_once_per_scope
from shared.web.codes import CASE_IN_PROGRESS_CODE, CASE_RUNNING_CODE

CREATE_TABLE_SQL = """create table {table}(
  subject text not null, person uuid not null, number text not null, provider text not null, procedure text not null,
  edition text not null, received_at timestamptz not null, total_due timestamptz, state text not null, status text not null,
  open text[] not null,
  doing text, -- which of these is due first
  due timestamptz, -- until when; never, where it has no term; none once the case is over
  executor text, about text, applicant text, words text[] not null,
  office text not null, -- the provider, where it was handed in, or one whose turn has come
  earlier text[] not null, -- the offices of its rows before this one: who works for several is shown the first alone
  primary key (subject, office)
);
create index on {table}(office, procedure, state, received_at desc, subject desc);
create index on {table}(office, procedure, state, due, subject) where due is not null;
create index on {table}(executor, procedure, state, received_at desc, subject desc) where executor is not null;
create index on {table}(executor, procedure, state, due, subject) where executor is not null and due is not null;
create index on {table}(provider);
create index on {table}(number);
create index on {table}(person);
create index on {table} using gin (array_to_tsvector(words))"""
WORDS_MATCH_SQL = "array_to_tsvector(words) @@ {}::text::tsquery"
NUMBERS_BY_WORD_SQL = f"select number from views.applications where {WORDS_MATCH_SQL.format('$1')} limit 100"
MAX_COUNTED_APPLICATIONS = 1_000
MAX_SEARCH_MATCHES = 20_000
BEFORE_ALL_DATES, NO_DEADLINE, AFTER_ALL_DATES = (datetime(year, 1, 1, tzinfo=UTC) for year in (1, 9998, 9999))

OFFICES_BY_APPLICATION_SQL = """select subject, array_agg(office) as offices from views.applications
where subject = any($1::text[]) group by subject"""
DISTINCT_PROCEDURES_AND_STATES_SQL = """with recursive lanes as (
  select first.* from unnest($1::text[]) asked(whose), lateral (
    select {of} as whose, procedure, state from views.applications where {of} = asked.whose
    order by procedure, state limit 1) first
  union all
  select next.* from lanes, lateral (
    select {of}, procedure, state from views.applications
    where {of} = lanes.whose and (procedure, state) > (lanes.procedure, lanes.state)
    order by procedure, state limit 1) next
), lane as (select * from lanes where ($2::text is null or procedure = $2) and ($3::text is null or state = $3))"""
ROW_VISIBLE_TO_OFFICES_SQL = "office = any($4::text[]) and not earlier && $4::text[]"
FROM_MATCHING_APPLICATIONS_SQL = f"""from views.applications a
  where a.{{of}} = lane.whose and a.procedure = lane.procedure and a.state = lane.state and {ROW_VISIBLE_TO_OFFICES_SQL}"""
ORDER_AND_LIMIT_SQL = "order by {at} {way}, subject {way} limit $5"
KEYSET_PAGE_SQL = f"({{at}}, subject) {{beyond}} ($6, $7) and {{at}} < $8 {ORDER_AND_LIMIT_SQL}"
LIST_APPLICATIONS_SQL = (
    f"{DISTINCT_PROCEDURES_AND_STATES_SQL} select page.* from lane,"
    f" lateral (select * {FROM_MATCHING_APPLICATIONS_SQL} and {KEYSET_PAGE_SQL}) page"
    f" {ORDER_AND_LIMIT_SQL}"
)
COUNT_APPLICATIONS_SQL = (
    f"{DISTINCT_PROCEDURES_AND_STATES_SQL} select\n"
    f"  (select count(*) from (select from lane, lateral (select {FROM_MATCHING_APPLICATIONS_SQL} limit $5) one limit $5)"
    " counted) as every,\n"
    "  (select count(*) from (select from lane,"
    f" lateral (select {FROM_MATCHING_APPLICATIONS_SQL} and due < $6 limit $5) one limit $5)"
    " counted) as overdue,\n"
    "  (select count(*) from (\n"
    f"    select from lane, lateral (select {FROM_MATCHING_APPLICATIONS_SQL} and due >= $6 and due < $7 limit $5) one limit $5)"
    " counted) as today"
)
DISTINCT_PROVIDERS_SQL = """with recursive p as (
  select min(provider) as provider from views.applications
  union all select (select min(provider) from views.applications where provider > p.provider) from p where provider is not null
) select provider from p where provider is not null"""
SEARCH_APPLICATIONS_SQL = f"""with found as materialized (
  select subject, office, earlier, procedure, state, executor, received_at, due from views.applications where {{how}}
  limit {MAX_SEARCH_MATCHES + 1}
), page as (
  select subject, office from found where {ROW_VISIBLE_TO_OFFICES_SQL} and ($2::text is null or procedure = $2)
  and ($3::text is null or state = $3) and ($9::text is null or executor = $9) and {KEYSET_PAGE_SQL}
) select matched, a.* from (select count(*) as matched from found) counted left join page on true
  left join views.applications a using (subject, office) order by {{at}} {{way}}, subject {{way}}"""


@dataclass(frozen=True, slots=True)
class SortOrder:
    """The sort order of a list of applications, with the values needed for keyset pagination.

    - `after_operator`: the SQL comparison operator that selects the rows after a cursor.
    - `start_value`: a value that sorts before all rows, used for the first page.
    """

    column: str
    direction: str
    after_operator: str
    start_value: datetime


NEWEST_FIRST = SortOrder("received_at", "desc", "<", AFTER_ALL_DATES)
MOST_URGENT_FIRST = SortOrder("due", "asc", ">", BEFORE_ALL_DATES)


class SearchCondition(NamedTuple):
    """A condition on `views.applications`. `{}` in the template stands for the placeholder of `value`."""

    sql_template: str
    value: object


class ApplicationCounts(NamedTuple):
    total: int
    overdue: int
    today: int


@dataclass(frozen=True, slots=True)
class ApplicationListQuery:
    """A query on the applications of some offices. A filter that is None matches everything.

    `after` is the cursor after which the page starts. `until` is an exclusive upper bound on the sort column.
    """

    offices: list[str]
    procedure: str | None
    state: str | None
    executor: str | None
    order: SortOrder
    after: tuple[datetime, str]
    until: datetime

    @property
    def sql_filter_params(self) -> tuple[list[str], str | None, str | None, list[str]]:
        return [self.executor] if self.executor else self.offices, self.procedure, self.state, self.offices

    def format_sql(self, statement: str, condition: str = "") -> str:
        order = self.order
        owner_column = "executor" if self.executor else "office"
        return statement.format(
            of=owner_column, how=condition, at=order.column, way=order.direction, beyond=order.after_operator
        )


def list_open_steps_by_deadline(case: Case) -> list[tuple[datetime, str]]:
    """Return the deadline and code of each open step that is not automatic, earliest deadline first."""
    return sorted(
        (get_earliest_deadline(case, o) or NO_DEADLINE, o.step.code)
        for o in case.progress.open_steps
        if not o.step.automatic
    )


def _get_title_and_applicant(case: Case) -> tuple[str | None, str | None]:
    registered, corrected = case.registered, case.corrected_fields
    title = corrected.get("project.title") or registered.project.title
    return title, corrected.get("applicant.name", registered.applicant.name.text)


def list_search_words(cases: Iterable[Case]) -> list[str]:
    """Return the words by which these cases are found: of their titles, applicants, serial numbers and old numbers."""
    return extract_words_for_search_index(text for case in cases for text in _list_searched_texts(case))


def _list_searched_texts(case: Case) -> list[str | None]:
    record = case.registered.old_record
    old = [record.number, join_old_number(record.number)] if record and record.number else []
    return [*_get_title_and_applicant(case), case.registered.number.rpartition("/")[2], *old]


async def query_numbers_by_old_number(store: EventStore, text: str) -> list[str]:
    """Return the numbers of the cases that had exactly this number before their takeover."""
    words = extract_search_words([join_old_number(text)])
    return [row["number"] for row in await store.pool.fetch(NUMBERS_BY_WORD_SQL, f"'{words[0]}'")] if words else []


def build_application_search_index_rows(
    subject: str, rows: list[EventRow], context: ProjectionContext
) -> ReadModelRows:
    case = context.get_case("intake", subject, rows)
    if is_left_out_of_register(case):
        return []
    registered, ended = case.registered, case.progress.ended
    steps_by_deadline = list_open_steps_by_deadline(case)
    project_title, applicant = _get_title_and_applicant(case)
    row = {
        "subject": subject,
        "person": case.person,
        "number": registered.number,
        "provider": registered.provider,
        "procedure": registered.procedure,
        "edition": case.digest,
        "received_at": registered.moments["receipt"],
        "total_due": get_overall_case_deadline(case)[0],
        "state": ended.outcome if ended else CASE_RUNNING_CODE,
        "status": ended.status if ended else CASE_IN_PROGRESS_CODE,
        "open": [o.step.code for o in case.progress.open_steps],
        "doing": steps_by_deadline[0][1] if steps_by_deadline else None,
        "due": None if ended else steps_by_deadline[0][0] if steps_by_deadline else NO_DEADLINE,
        "executor": find_assigned_or_last_executor(case, rows),
        "about": project_title,
        "applicant": applicant,
        "words": list_search_words([case]),
    }
    offices = [registered.provider, *sorted(get_involved_offices_except_provider(case))]
    return [{**row, "office": office, "earlier": offices[:index]} for index, office in enumerate(offices)]


APPLICATIONS_PROJECTION = Projection(
    "applications",
    CREATE_TABLE_SQL,
    is_case_event,
    load_register_projection_context,
    build_application_search_index_rows,
    person_column="person",
    fold_version=7,
    inputs_version=get_all_calendar_data_versions,
    ignores=is_reminder_or_confirmation,
)


async def query_offices_by_application(store: EventStore, subjects: Iterable[str]) -> dict[str, list[str]]:
    """Return the provider of each of these cases, and the other offices that it has reached."""
    return {
        row["subject"]: row["offices"] for row in await store.pool.fetch(OFFICES_BY_APPLICATION_SQL, list(subjects))
    }


async def list_application_rows(store: EventStore, query: ApplicationListQuery, limit: int) -> list[EventRow]:
    """Return one page of rows from the search index, in the query's sort order."""
    return await store.pool.fetch(
        query.format_sql(LIST_APPLICATIONS_SQL), *query.sql_filter_params, limit, *query.after, query.until
    )


async def count_application_rows(
    store: EventStore, query: ApplicationListQuery, now: datetime, day_ends: datetime
) -> ApplicationCounts:
    """Count all matching applications, the overdue ones and those due later today, each up to
    `MAX_COUNTED_APPLICATIONS`.
    """
    [row] = await store.pool.fetch(
        query.format_sql(COUNT_APPLICATIONS_SQL), *query.sql_filter_params, MAX_COUNTED_APPLICATIONS, now, day_ends
    )
    return ApplicationCounts(row["every"], row["overdue"], row["today"])


async def search_application_rows(
    store: EventStore, search: SearchCondition, query: ApplicationListQuery, limit: int
) -> list[EventRow]:
    """Return one page of the rows that meet the search condition. Raise TooManySearchResults."""
    condition = search.sql_template.format("$1")
    _, procedure, state, offices = query.sql_filter_params
    params = search.value, procedure, state, offices, limit, *query.after, query.until, query.executor
    rows = await store.pool.fetch(query.format_sql(SEARCH_APPLICATIONS_SQL, condition), *params)
    if rows[0]["matched"] > MAX_SEARCH_MATCHES:
        raise TooManySearchResults
    return [row for row in rows if row["subject"]]


async def list_providers(store: EventStore) -> list[str]:
    """Return all providers that have received an application."""
    return [row["provider"] for row in await fetch_once_per_scope(store, DISTINCT_PROVIDERS_SQL)]
