"""The read model and queries of the register of cases. It has one small row per application, and totals for counting.

The texts of a case (number, name and title) stay in the search index, `views.applications`, and are joined to a page.
A projection cannot read the clock, so the row stores deadlines and each query compares them with the current time.
"""

from collections.abc import Sequence
from typing import NamedTuple
from uuid import UUID

from pydantic import AwareDatetime

from services.intake.cases.projection_context import load_register_projection_context
from services.intake.offices.register.commands import RegisterSort
from services.intake.offices.register.filters import (
    RegisterFilters,
    RegisterSqlCondition,
    format_case_is_overdue_sql,
    format_case_missed_time_limit_sql,
)
from services.intake.offices.register.rows import build_case_register_rows
from services.intake.offices.register.totals.projections import (
    ENDED_LATE_SQL,
    REGISTER_TOTALS,
    can_totals_count_late_cases,
    format_totals_sql,
)
from services.intake.offices.search.projections import WORDS_MATCH_SQL, SearchCondition
from shared.calendar.calendar import get_all_calendar_data_versions
from shared.case.projections import is_case_event
from shared.case.routine_events import is_reminder_or_confirmation
from shared.contracts.people import ListRecalculated
from shared.contracts.recalculations import BenefitRecalculated
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.projections.projection import Projection
from shared.kernel.projections.shortcut import keep_rows
from shared.kernel.store.event_store import EventRow, EventStore
from shared.pagination import decode_cursor, encode_cursor

DEADLINE_SORT_KEY_SQL = "coalesce(due, '9999-01-01 00:00Z')"
END_DAY_SQL = "coalesce(ended_on, 'infinity')"
CREATE_TABLE_SQL = f"""create table {{table}}(
  person uuid not null,
  executor uuid,
  received_at timestamptz not null,
  ended_at timestamptz,
  due timestamptz, -- the earliest deadline that is still running; the case is overdue after it
  late_after timestamptz, -- the earliest deadline that was not kept or is still running; the case is late after it
  received_on date not null, -- days are in the act's time zone
  ended_on date,
  revoked_on date, -- while the head's revocation of the grant stands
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
  holders text[], -- who holds that step
  sum numeric, -- tenge granted, once the case has ended
  proposed numeric, -- tenge that a body has supported and the head has yet to decide on
  offices text[] not null, -- the offices beside the provider that the case has reached
  subject text primary key,
  edition text not null,
  name_key text not null,
  words text[] not null, -- the search words of this case and of the earlier ones
  earlier_cases text[], -- the cases of this application whose decisions were cancelled
  anew_of text, -- the number of the last of them
  limits json, -- the limits that were not kept or are still running, by deadline
  done_actions text[], -- the completed actions; the next two arrays have the same order
  done_on date[],
  done_minutes int[] -- the working time that the case spent at the action
);
create index on {{table}}(provider, outcome, procedure, unit, executor, step, unanswered);
create index on {{table}}(provider, received_at, subject);
create index on {{table}}(provider, ({DEADLINE_SORT_KEY_SQL}), subject);
create index on {{table}}(provider, name_key, subject);
create index on {{table}}(provider, due) where due is not null;
create index on {{table}}(provider, late_after) where late_after is not null;
create index on {{table}}(late_after) where {ENDED_LATE_SQL};
create index on {{table}}(provider, ended_on, received_on);
create index on {{table}}(procedure, subject, ({END_DAY_SQL}));
create index on {{table}}(provider, executor) where executor is not null;
create index on {{table}}(provider) where unanswered;
create index on {{table}}(provider) where refuse_from is not null;
create index on {{table}}(provider) where earlier_cases is not null;
create index on {{table}}(received_at);
create index on {{table}} using gin (offices);
create index on {{table}} using gin (array_to_tsvector(words));
create index on {{table}}(person)"""
"""The SQL that creates the table and indexes of the register of cases.

The first index has few distinct keys, so it is small. A count that the totals cannot give uses that index alone.
"""


async def find_successors_of_recalculated_cases(store: EventStore, events: Sequence[EventRow]) -> set[str]:
    """A successor's row shows the cancelled grant's sum until it grants one itself."""
    names = (BenefitRecalculated.name(), ListRecalculated.name())
    recalculated = [event.subject for event in events if event.type in names]
    query = "select subject from views.register where earlier_cases is not null and earlier_cases && $1::text[]"
    return {row["subject"] for row in await store.pool.fetch(query, recalculated)} if recalculated else set()


REGISTER_PROJECTION = Projection(
    "register",
    CREATE_TABLE_SQL,
    is_case_event,
    load_register_projection_context,
    build_case_register_rows,
    person_column="person",
    fold_version=5,
    inputs_version=get_all_calendar_data_versions,
    totals=REGISTER_TOTALS,
    find_dependents=find_successors_of_recalculated_cases,
    ignores=is_reminder_or_confirmation,
    on_steady=keep_rows,
)


class SortOrder(NamedTuple):
    """A sort order of the register's rows. The case's id (`subject`) breaks ties, and an index covers both columns."""

    key_sql: str
    direction: str
    after_operator: str

    @property
    def sql(self) -> str:
        return f"{self.key_sql} {self.direction}, subject {self.direction}"


SORT_ORDERS: dict[RegisterSort, SortOrder] = {
    "received": SortOrder("received_at", "desc", "<"),
    "due": SortOrder(DEADLINE_SORT_KEY_SQL, "asc", ">"),
    "applicant": SortOrder("name_key", "asc", ">"),
}
JOIN_CASE_NUMBER_NAME_AND_TITLE_SQL = """join lateral (
  select number, applicant, about from views.applications a where (a.subject, a.office) = (r.subject, r.provider) limit 1
) texts on true"""
SELECT_PAGE_SQL = f"""with matched as {{materialized}} (
  select subject, {{key}} as sort_key, {{on_page}} as is_on_page from {{table}} where {{matches}}
) select total, page.* from (
  select r.*, texts.*, sort_key
  from (select * from matched where is_on_page order by sort_key {{direction}}, subject {{direction}} limit {{limit}}) listed
  join lateral (select * from {{table}} where subject = listed.subject limit 1) r on true
  {JOIN_CASE_NUMBER_NAME_AND_TITLE_SQL}
) page right join ({{total}}) counted(total) on true order by sort_key {{direction}}, subject {{direction}}"""
SELECT_ROWS_BY_ID_SQL = f"""select r.*, texts.* from unnest($1::text[]) with ordinality asked(subject, place)
join {{table}} r using (subject) {JOIN_CASE_NUMBER_NAME_AND_TITLE_SQL} order by place"""
COUNT_SQL = """with counted as {counted}
select outcome as name, {count} as count from counted group by outcome
union all select 'overdue', {count} from counted where {overdue}
union all select 'late', {count} from counted where {late}
union all select 'unanswered', {count} from counted where unanswered
union all select 'in_hearing', {count} from counted where refuse_from is not null"""
SUM_OF_CASES_SQL = "coalesce(sum(cases), 0)::int"
SELECT_IDS_SQL = """select array_agg(subject order by {order}) as matched,
  array_agg(subject) filter (where {named}) as named from {table} where {matches}"""
SEARCH_CONDITION_SQL = """subject = any(array(
  with found as materialized (select subject from views.applications where {found} and office = provider)
  select subject from found
  union all select subject from views.register, unnest(earlier_cases) earlier
    where earlier_cases is not null and (earlier in (select subject from found)) is true))"""
"""The SQL condition for a text search. A match on a case with a cancelled decision also finds the case that replaced it.

`is true` makes PostgreSQL hash the matches. As a join, it could read all successors again for each match.
"""
DISTINCT_EXECUTORS_SQL = """with recursive e as (
  select provider, (select executor from views.register where provider = asked.provider and executor is not null
    order by executor limit 1) from unnest((select $1::text[])) asked(provider)
  union all
  select provider, (select executor from views.register where provider = e.provider and executor > e.executor
    order by executor limit 1) from e where executor is not null
) select distinct executor from e where executor is not null"""
"""Lists the distinct executors by skipping through an index, so its cost does not grow with the number of cases."""


class PageOfRegisterRows(NamedTuple):
    """A page of rows, the number of all matches, and the cursor of the next page."""

    rows: list[EventRow]
    total: int
    next: str | None


async def fetch_register_page(
    store: EventStore,
    predicate: RegisterSqlCondition,
    sort: RegisterSort,
    cursor: str | None,
    limit: int,
    totals_sql: str | None = None,
) -> PageOfRegisterRows:
    """Fetch one page of the register's cases and count all matches, in one statement so that both agree.

    With `totals_sql`, the count comes from the totals. Raises InvalidPaginationCursor.
    """
    order, bound = SORT_ORDERS[sort], predicate.copy()
    after_cursor = _format_after_cursor_sql(bound, sort, cursor) if cursor else "true"
    statement = SELECT_PAGE_SQL.format(
        materialized="materialized" if predicate.has_search else "not materialized",
        table=predicate.table,
        matches=predicate.sql,
        total=f"select {SUM_OF_CASES_SQL} {totals_sql} and edition is null"
        if totals_sql
        else "select count(*) from matched",
        on_page=" and ".join([after_cursor, *predicate.receipt_bounds]),
        key=order.key_sql,
        direction=order.direction,
        limit=limit + 1,
    )
    found = await store.pool.fetch(statement, *bound.params)
    rows = [row for row in found if row["subject"]]
    last = rows[limit - 1] if len(rows) > limit else None
    return PageOfRegisterRows(rows[:limit], found[0]["total"], _encode_cursor(last, sort) if last else None)


def _encode_cursor(row: EventRow, sort: RegisterSort) -> str:
    """Return the cursor after this row. A cursor is sent in URLs, so it never holds a name."""
    return encode_cursor(row["subject"]) if sort == "applicant" else encode_cursor(row["sort_key"], row["subject"])


def _format_after_cursor_sql(predicate: RegisterSqlCondition, sort: RegisterSort, cursor: str) -> str:
    order = SORT_ORDERS[sort]
    if sort == "applicant":
        subject = predicate.bind(str(decode_cursor(cursor, tuple[UUID])[0]))
        key = f"(select name_key from {predicate.table} where subject = {subject} and {predicate.scope_sql})"
    else:
        instant, application = decode_cursor(cursor, tuple[AwareDatetime, UUID])
        key, subject = f"{predicate.bind(instant.isoformat())}::text::timestamptz", predicate.bind(str(application))
    return f"({order.key_sql}, subject) {order.after_operator} ({key}, {subject})"


async def count_cases_by_status(
    work: UnitOfWork, predicate: RegisterSqlCondition, filters: RegisterFilters
) -> dict[str, int]:
    """Count the matching cases by outcome, and count those that are overdue, late, unanswered or in a hearing."""
    totals_sql, bound = format_totals_sql(predicate, filters), predicate.copy()
    if totals_sql and await can_totals_count_late_cases(work, predicate):
        counted, count = f"(select * {totals_sql} and edition is null)", SUM_OF_CASES_SQL
    else:
        counted, count = f"not materialized (select * from views.register where {predicate.sql})", "count(*)"
    now = bound.bind(work.now)
    statement = COUNT_SQL.format(
        counted=counted,
        count=count,
        overdue=format_case_is_overdue_sql(now),
        late=format_case_missed_time_limit_sql(now),
    )
    return {row["name"]: row["count"] for row in await work.store.pool.fetch(statement, *bound.params)}


async def count_cases_matching_filters(store: EventStore, predicate: RegisterSqlCondition) -> int:
    return int(
        await store.pool.fetchval(f"select count(*) from {predicate.table} where {predicate.sql}", *predicate.params)
    )


async def fetch_ids_of_matching_cases(
    store: EventStore, predicate: RegisterSqlCondition, sort: RegisterSort, named_sql: str
) -> tuple[list[str], list[str]]:
    """Return two lists of case ids: all matching cases in sort order, and the subset that also meets `named_sql`.

    `named_sql` selects the cases whose applicant's name will be shown, which the caller must write to the access log.
    """
    statement = SELECT_IDS_SQL.format(
        table=predicate.table, order=SORT_ORDERS[sort].sql, named=named_sql, matches=predicate.sql
    )
    [row] = await store.pool.fetch(statement, *predicate.params)
    return row["matched"] or [], row["named"] or []


async def fetch_rows_by_id(store: EventStore, table: str, applications: Sequence[str]) -> list[EventRow]:
    return await store.pool.fetch(SELECT_ROWS_BY_ID_SQL.format(table=table), applications)


async def list_executors(store: EventStore, providers: Sequence[str]) -> list[UUID]:
    """Return the accounts that are the executor of any case of these providers."""
    return [row["executor"] for row in await store.pool.fetch(DISTINCT_EXECUTORS_SQL, providers)]


def add_search_condition(predicate: RegisterSqlCondition, search: SearchCondition) -> None:
    """A common name has thousands of matches, so the register's own words save a second lookup for each of them."""
    found_sql = search.sql_template.format(predicate.bind(search.value))
    has_own_words = search.sql_template == WORDS_MATCH_SQL and predicate.table == "views.register"
    predicate.conditions.append(found_sql if has_own_words else SEARCH_CONDITION_SQL.format(found=found_sql))
    predicate.has_search = True
