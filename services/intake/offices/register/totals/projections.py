"""The register's totals, from which counts and reports are read if the filters allow it.

A case is added to a daily and to a monthly total of its receipt, and again of its end. Only the monthly totals tell
editions, steps, officials and settlements apart, so the number of totals grows with the days and not with the cases.
The columns are named like the register's, so that one SQL condition selects from both tables.
"""

from calendar import monthrange

from services.intake.offices.register.filters import RegisterFilters, RegisterSqlCondition
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.projections.totals import Totals

ENDED_LATE_SQL = "late_after < ended_at"
MONTHLY_KEY_NAMES = ("edition", "procedure", "step", "holders", "executor", "unit")
REGISTER_TOTALS = Totals(
    """{rows}, lateral (
      select is_end, is_monthly, case when is_monthly then day - extract(day from day)::int + 1 else day end as day
      from (values (false, received_on), (true, ended_on)) dated(is_end, day), (values (false), (true)) kind(is_monthly)
      where day is not null
    ) period""",
    keys={
        "provider": "provider",
        "outcome": "outcome",
        "received_on": "case when not is_end then day end",
        "ended_on": "case when is_end then day end",
        **{name: f"case when is_monthly then {name} end" for name in MONTHLY_KEY_NAMES},
        "unanswered": "unanswered",
        "refuse_from": "refuse_from",
        "due": "due",
        "late_after": f"case when {ENDED_LATE_SQL} then '-infinity' else late_after end",
    },
    sums={
        "cases": "1",
        "portal_cases": "(channel = 'portal')::int",
        "heard_cases": "heard::int",
        "anew_cases": "(anew_of is not null)::int",
        "revoked_cases": "(revoked_on is not null)::int",
        "granted_sum": "coalesce(sum, 0)",
        "revoked_sum": "coalesce(case when revoked_on is not null then sum end, 0)",
        "proposed_sum": "coalesce(proposed, 0)",
    },
)
CASES_AS_TOTALS_SQL = ", ".join(f"{sql} as {name}" for name, sql in REGISTER_TOTALS.sums.items())
"""The columns that make each row of the register look like a total of one case."""
FILTERS_THAT_TOTALS_APPLY = {"first_day", "last_day", "by", "provider", "outcome", "unanswered", "late"}
# Naming every outcome lets the index reach the period.
FROM_TOTALS_SQL = """from views.register_totals
where {matches} and outcome in ('running', 'granted', 'refused', 'withdrawn') and {by}_on is not null"""
HAS_CASE_THAT_IS_NOT_YET_LATE_SQL = f"""with not_yet_late as materialized (
  select * from views.register where {ENDED_LATE_SQL} and late_after >= (select {{now}}::timestamptz)
) select exists(select from not_yet_late where {{matches}})"""


def format_totals_sql(predicate: RegisterSqlCondition, filters: RegisterFilters) -> str | None:
    """Return the `from` and `where` clauses of the matching totals, or None if the totals cannot apply these filters.

    The clauses select both kinds of totals. The daily ones have no `edition`.
    """
    used = {name for name in RegisterFilters.model_fields if getattr(filters, name) is not None}
    if (
        predicate.has_search
        or predicate.has_other_offices
        or used - FILTERS_THAT_TOTALS_APPLY
        or filters.late == "ever"
    ):
        return None
    if filters.by == "ended" and not (filters.first_day or filters.last_day):  # Running cases match, but have no end.
        return None
    return FROM_TOTALS_SQL.format(matches=predicate.sql, by=filters.by)


def covers_whole_months(filters: RegisterFilters) -> bool:
    first, last = filters.first_day, filters.last_day
    return (first is None or first.day == 1) and (last is None or last.day == monthrange(last.year, last.month)[1])


async def can_totals_count_late_cases(work: UnitOfWork, predicate: RegisterSqlCondition) -> bool:
    """The totals count a case that ended late as late at any time. That is wrong if a demo's clock was set back."""
    bound = predicate.copy()
    statement = HAS_CASE_THAT_IS_NOT_YET_LATE_SQL.format(now=bound.bind(work.now), matches=bound.sql)
    return not await work.store.pool.fetchval(statement, *bound.params)
