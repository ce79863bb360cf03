"""The SQL queries that count and sum cases for reports. They use the same filters as the register of cases."""

from datetime import date
from typing import NamedTuple

from services.intake.offices.complaint_register.projections import count_complaints_by_edition_and_state
from services.intake.offices.kept_sums.projections import build_kept_sums_query
from services.intake.offices.register.filters import (
    RegisterFilters,
    RegisterSqlCondition,
    build_case_register_sql_condition,
    format_case_is_overdue_sql,
    format_case_missed_time_limit_sql,
)
from shared.case.people.read_access import CasePart, list_offices_where_caller_reads_all_cases
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.postgres.connections import ALLOW_SEQSCAN_SQL
from shared.kernel.store.event_store import EventRow, EventStore

# The inner query reads the rows once and keeps only a few running totals per group. The outer one sees few rows.
REPORT_SQL_TEMPLATE = """select edition, step, executor, unit, outcome = 'running' as is_running,
  day - extract(isodow from day)::int + 1 as week, day - extract(day from day)::int + 1 as month,
  sum(cases)::int as all,
  coalesce(sum(cases) filter (where outcome = 'running'), 0)::int as running,
  coalesce(sum(cases) filter (where outcome = 'granted'), 0)::int as granted,
  coalesce(sum(cases) filter (where outcome = 'refused'), 0)::int as refused,
  coalesce(sum(cases) filter (where outcome = 'withdrawn'), 0)::int as withdrawn,
  coalesce(sum(cases) filter (where late), 0)::int as late,
  coalesce(sum(cases) filter (where overdue), 0)::int as overdue,
  sum(cases - portal)::int as paper, sum(portal)::int as portal, sum(heard)::int as heard, sum(anew)::int as anew,
  sum(revoked)::int as revoked, coalesce(sum(revoked_sum), 0) as revoked_sum,
  coalesce(sum(sum), 0) as sum, coalesce(sum(proposed), 0) as proposed, bool_and(readable) as are_sums_readable
from (
  select edition, step, executor, unit, day, outcome, late, overdue,
    count(*) filter (where channel = 'portal') as portal, count(*) filter (where heard) as heard, count(anew_of) as anew,
    count(revoked_on) as revoked, sum(sum) filter (where revoked_on is not null) as revoked_sum,
    count(*) as cases, sum(sum) as sum, sum(proposed) as proposed, {readable} as readable
  from (
    select *, {by}_on as day, {late} as late, {overdue} as overdue from views.register where {predicate}
  ) matching
  group by outcome, late, overdue, grouping sets ((edition, step, executor, unit), (day))
) grouped
group by edition, step, executor, unit, is_running, week, month"""
FORCE_CUSTOM_QUERY_PLAN_SQL = f"{ALLOW_SEQSCAN_SQL}; set local plan_cache_mode = force_custom_plan"
"""Makes PostgreSQL plan each report query anew, because an index suits a short period and a table scan suits a long one."""
MIN_DECISIONS_FOR_PUBLIC_STATISTICS = 10
"""The fewest decisions in a year for which a service's statistics are published. Fewer could identify people."""
YEARLY_DECISION_STATISTICS_SQL = f"""select extract(year from ended_on)::int as year, provider, procedure, count(*) as decisions,
    count(*) filter (where outcome = 'granted') as grants, count(*) filter (where late_after is null) as on_time,
    percentile_cont(0.5) within group (order by working_days) as median_working_days
  from views.register where outcome in ('granted', 'refused')
  group by year, provider, procedure having count(*) >= {MIN_DECISIONS_FOR_PUBLIC_STATISTICS}
  order by provider, decisions desc, procedure"""

COUNT_WAITING_CASES_SQL = """select edition, step, count(*) as waiting, count(*) filter (where {overdue}) as overdue
from views.register where {predicate} and outcome = 'running' group by edition, step"""
MEDIAN_ACTION_DURATIONS_SQL = """select action, count(*) as completed,
  percentile_cont(0.5) within group (order by minutes) as minutes
from (
  select done_actions, done_on, done_minutes from views.register where {predicate} and outcome = 'running'
  union all
  select done_actions, done_on, done_minutes from views.register where {predicate} and ended_on >= {first_day}
) recent, unnest(done_actions, done_on, done_minutes) done(action, day, minutes)
where day between {first_day} and {last_day} group by action"""
"""Selects the median duration of each action completed in a period. Cases that ended before the period are skipped."""


class GroupedReportRows(NamedTuple):
    """The grouped SQL rows from which a report is built.

    `by_week_and_month` omits running cases if the report is grouped by the date on which cases ended. `complaints`
    counts the complaints by edition. It is None if the request uses a filter that does not apply to complaints.
    `kept_sums` holds what was granted to erased applicants, by edition and month.
    """

    by_edition_step_executor_and_unit: list[EventRow]
    by_week_and_month: list[EventRow]
    complaints: list[EventRow] | None
    kept_sums: list[EventRow]


async def query_grouped_report_rows(work: UnitOfWork, caller: Caller, filters: RegisterFilters) -> GroupedReportRows:
    """Query grouped counts and sums of the cases that match the filters and that the caller may see."""
    predicate = await build_case_register_sql_condition(work, caller, filters)
    now, offices = predicate.bind(work.now), list_offices_where_caller_reads_all_cases(caller, CasePart.SUMMARY)
    readable = "true"
    if offices != list_offices_where_caller_reads_all_cases(
        caller, CasePart.PROGRESS
    ):  # An operator counts cases but reads no sums.
        own_offices = f"{predicate.bind(offices)}::text[]"
        readable = f"bool_and(provider = any({own_offices}) or offices && {own_offices})"
    sql = REPORT_SQL_TEMPLATE.format(
        by=filters.by,
        late=format_case_missed_time_limit_sql(now),
        overdue=format_case_is_overdue_sql(now),
        readable=readable,
        predicate=predicate.sql,
    )
    kept_sql, kept_params = await build_kept_sums_query(work, caller, filters)
    # An erasure moves a sum from one table to the other, so both are read from one snapshot.
    async with work.store.pool.acquire() as connection, connection.transaction(isolation="repeatable_read"):
        await connection.execute(FORCE_CUSTOM_QUERY_PLAN_SQL)
        rows, kept = await connection.fetch(sql, *predicate.params), await connection.fetch(kept_sql, *kept_params)
    complaints = (
        await count_complaints_by_edition_and_state(work, caller, filters)
        if filters.has_only_period_and_service_filters
        else None
    )
    return GroupedReportRows(
        [row for row in rows if row["edition"]], [row for row in rows if row["week"]], complaints, kept
    )


async def query_yearly_decision_statistics(store: EventStore) -> list[EventRow]:
    """Return the statistics of each service and year that has enough decisions to be published."""
    async with store.pool.acquire() as connection, connection.transaction():
        await connection.execute(ALLOW_SEQSCAN_SQL)
        rows: list[EventRow] = await connection.fetch(YEARLY_DECISION_STATISTICS_SQL)
    return rows


async def query_waiting_cases_and_median_durations(
    work: UnitOfWork, predicate: RegisterSqlCondition, first_day: date, last_day: date
) -> tuple[list[EventRow], list[EventRow]]:
    """Count the running cases by edition and step, and find the median time of the actions completed in a period."""
    now, days = predicate.copy(), predicate.copy()
    waiting_sql = COUNT_WAITING_CASES_SQL.format(
        predicate=now.sql, overdue=format_case_is_overdue_sql(now.bind(work.now))
    )
    medians_sql = MEDIAN_ACTION_DURATIONS_SQL.format(
        predicate=days.sql, first_day=days.bind(first_day), last_day=days.bind(last_day)
    )
    async with work.store.pool.acquire() as connection, connection.transaction():
        await connection.execute(FORCE_CUSTOM_QUERY_PLAN_SQL)
        return await connection.fetch(waiting_sql, *now.params), await connection.fetch(medians_sql, *days.params)
