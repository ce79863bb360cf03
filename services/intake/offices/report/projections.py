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
from services.intake.offices.register.projections import END_DAY_SQL
from services.intake.offices.register.totals.projections import (
    CASES_AS_TOTALS_SQL,
    FROM_TOTALS_SQL,
    can_totals_count_late_cases,
    covers_whole_months,
    format_totals_sql,
)
from shared.case.people.read_access import CasePart, list_offices_where_caller_reads_all_cases
from shared.identity.tokens import Caller
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.postgres.connections import ALLOW_SEQSCAN_SQL
from shared.kernel.store.event_store import EventRow, EventStore

# The inner query reads the rows once and keeps only a few running totals per group. The outer one sees few rows.
REPORT_SQL_TEMPLATE = """select edition, step, holders, executor, unit, outcome = 'running' as is_running,
  day - extract(isodow from day)::int + 1 as week, day - extract(day from day)::int + 1 as month,
  sum(cases)::int as all,
  coalesce(sum(cases) filter (where outcome = 'running'), 0)::int as running,
  coalesce(sum(cases) filter (where outcome = 'granted'), 0)::int as granted,
  coalesce(sum(cases) filter (where outcome = 'refused'), 0)::int as refused,
  coalesce(sum(cases) filter (where outcome = 'withdrawn'), 0)::int as withdrawn,
  coalesce(sum(cases) filter (where late), 0)::int as late,
  coalesce(sum(cases) filter (where overdue), 0)::int as overdue,
  sum(cases - portal)::int as paper, sum(portal)::int as portal, sum(heard)::int as heard, sum(anew)::int as anew,
  sum(revoked)::int as revoked, sum(revoked_sum) as revoked_sum,
  sum(sum) as sum, sum(proposed) as proposed, bool_and(readable) as are_sums_readable
from (
  select edition, step, holders, executor, unit, day, outcome, late, overdue,
    sum(portal_cases) as portal, sum(heard_cases) as heard, sum(anew_cases) as anew, sum(revoked_cases) as revoked,
    sum(revoked_sum) as revoked_sum, sum(cases) as cases, sum(granted_sum) as sum, sum(proposed_sum) as proposed,
    {readable} as readable
  from (select *, {late} as late, {overdue} as overdue from ({counted}) counted) matching
  group by outcome, late, overdue, grouping sets ((edition, step, holders, executor, unit), (day))
) grouped
group by edition, step, holders, executor, unit, is_running, week, month"""
REPORTED_CASES_SQL = f"select *, {{by}}_on as day, {CASES_AS_TOTALS_SQL} from views.register where {{predicate}}"
REPORTED_TOTALS_SQL = "select *, case when edition is null then {by}_on end as day {totals}"
"""The monthly totals fill the report's groups by edition, and the daily ones its weeks and months."""
FORCE_CUSTOM_QUERY_PLAN_SQL = f"{ALLOW_SEQSCAN_SQL}; set local plan_cache_mode = force_custom_plan"
"""Makes PostgreSQL plan a query on the cases anew, because an index suits a short period and a table scan a long one."""
MIN_DECISIONS_FOR_PUBLIC_STATISTICS = 10
"""The fewest decisions in a year for which a service's statistics are published. Fewer could identify people."""
YEARLY_DECISION_STATISTICS_SQL = f"""select extract(year from ended_on)::int as year, provider, procedure, count(*) as decisions,
    count(*) filter (where outcome = 'granted') as grants, count(*) filter (where late_after is null) as on_time,
    percentile_cont(0.5) within group (order by working_days) as median_working_days
  from views.register where outcome in ('granted', 'refused')
  group by year, provider, procedure having count(*) >= {MIN_DECISIONS_FOR_PUBLIC_STATISTICS}
  order by provider, decisions desc, procedure"""

COUNT_WAITING_CASES_SQL = """select edition, step, sum({cases})::int as waiting,
  coalesce(sum({cases}) filter (where {overdue}), 0)::int as overdue
{source} and outcome = 'running' group by edition, step"""
MEDIAN_ACTION_DURATIONS_SQL = """with recent as ({recent})
select action, count(*) as completed, percentile_cont(0.5) within group (order by minutes) as minutes,
  (select count(*) from recent) as case_count
from recent, unnest(done_actions, done_on, done_minutes) done(action, day, minutes)
where day between {first_day} and {last_day} group by action"""
"""Selects the median duration of each action completed in a period."""
RECENT_CASES_SQL = """
  select done_actions, done_on, done_minutes from views.register where {predicate} and outcome = 'running'
  union all
  select done_actions, done_on, done_minutes from views.register where {predicate} and ended_on >= {first_day}"""
SAMPLE_OF_RECENT_CASES_SQL = f"""select done_actions, done_on, done_minutes from views.register
  where {{predicate}} and {END_DAY_SQL} >= {{first_day}} order by subject limit {{sample_size}}"""
"""The id of a case says nothing about its course, so the cases with the lowest ids are a fair sample."""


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
    offices = list_offices_where_caller_reads_all_cases(caller, CasePart.SUMMARY)
    reads_all_sums = offices == list_offices_where_caller_reads_all_cases(caller, CasePart.PROGRESS)
    totals_sql = format_totals_sql(predicate, filters) if reads_all_sums and covers_whole_months(filters) else None
    uses_totals = totals_sql and await can_totals_count_late_cases(work, predicate)
    now, readable = predicate.bind(work.now), "true"
    if not reads_all_sums:  # An operator counts cases but reads no sums.
        own_offices = f"{predicate.bind(offices)}::text[]"
        readable = f"bool_and(provider = any({own_offices}) or offices && {own_offices})"
    sql = REPORT_SQL_TEMPLATE.format(
        counted=REPORTED_TOTALS_SQL.format(by=filters.by, totals=totals_sql)
        if uses_totals
        else REPORTED_CASES_SQL.format(by=filters.by, predicate=predicate.sql),
        late=format_case_missed_time_limit_sql(now),
        overdue=format_case_is_overdue_sql(now),
        readable=readable,
    )
    kept_sql, kept_params = await build_kept_sums_query(work, caller, filters)
    # An erasure moves a sum from one table to the other, so both are read from one snapshot.
    async with work.store.pool.acquire() as connection, connection.transaction(isolation="repeatable_read"):
        if not uses_totals:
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


async def count_waiting_cases(work: UnitOfWork, predicate: RegisterSqlCondition) -> list[EventRow]:
    """Count the running cases by edition and step. `predicate` must name a procedure, which only monthly totals have."""
    bound = predicate.copy()
    cases, source = "cases", FROM_TOTALS_SQL.format(matches=bound.sql, by="received")
    if predicate.has_other_offices:
        cases, source = "1", f"from views.register where {bound.sql}"
    overdue = format_case_is_overdue_sql(bound.bind(work.now))
    statement = COUNT_WAITING_CASES_SQL.format(cases=cases, source=source, overdue=overdue)
    return await work.store.pool.fetch(statement, *bound.params)


async def query_median_durations(
    store: EventStore, predicate: RegisterSqlCondition, first_day: date, last_day: date, sample_size: int | None
) -> list[EventRow]:
    """Find the median time of each action completed in a period, among all cases or a sample of them.

    Cases that ended before the period are skipped.
    """
    bound = predicate.copy()
    first, last = f"{bound.bind(first_day)}::date", bound.bind(last_day)
    recent = (SAMPLE_OF_RECENT_CASES_SQL if sample_size else RECENT_CASES_SQL).format(
        predicate=bound.sql, first_day=first, sample_size=sample_size
    )
    async with store.pool.acquire() as connection, connection.transaction():
        await connection.execute(FORCE_CUSTOM_QUERY_PLAN_SQL)
        statement = MEDIAN_ACTION_DURATIONS_SQL.format(recent=recent, first_day=first, last_day=last)
        rows: list[EventRow] = await connection.fetch(statement, *bound.params)
    return rows
