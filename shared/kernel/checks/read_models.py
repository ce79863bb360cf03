"""Check that read models match their events: recompute the rows from the events and compare them with the stored
rows.
"""

import asyncio
from collections.abc import Sequence

from shared.kernel.checks.catch_up import wait_until_subscriptions_caught_up
from shared.kernel.checks.finding import ConsistencyProblem
from shared.kernel.projections.projection import Projector

SELECT_READ_MODEL_SUBJECT_IDS_SQL = (
    "select distinct subject from views.{view} where subject > $1 and ($2::text is null or subject <= $2)"
)
SELECT_IDS_WITH_WRONG_READ_MODEL_ROWS_SQL = """\
with fold as (select subject, to_jsonb(n) as row from jsonb_populate_recordset(null::views.{view}, $1::jsonb) n),
  live as (select subject, to_jsonb(l) as row from views.{view} l where subject = any($2::text[]))
select distinct subject from (
  (select * from fold except all select * from live) union all (select * from live except all select * from fold)
) differing"""
RECHECK_ATTEMPTS = 5
RECHECK_DELAY_SECONDS = 0.2


async def compare_read_model_with_events(
    projector: Projector, after: str, limit: int
) -> tuple[list[ConsistencyProblem], str | None]:
    """Compare a read model with its events, for one page of subjects such as applications.

    Return the differences and the cursor of the next page, or None after the last page.
    """
    pool, view = projector.store.pool, projector.projection.name
    stored_subjects = await projector.list_event_subject_ids(after, limit)
    last = stored_subjects[-1] if len(stored_subjects) == limit else None
    projected_subjects = {
        r["subject"] for r in await pool.fetch(SELECT_READ_MODEL_SUBJECT_IDS_SQL.format(view=view), after, last)
    }
    differences = await _find_read_model_differences(projector, sorted(projected_subjects.union(stored_subjects)))
    for _ in range(RECHECK_ATTEMPTS):
        if not differences:
            break
        await asyncio.sleep(RECHECK_DELAY_SECONDS)  # the projection may only be catching up
        if not await wait_until_subscriptions_caught_up(projector.store, view, projector.projection.event_filter):
            return [ConsistencyProblem("view", view, "the subscription lags behind the event store")], None
        differences = await _find_read_model_differences(projector, sorted(differences))
    totals = projector.projection.totals
    if totals and last is None and await pool.fetchval(totals.format_check_sql(view)):
        differences["totals"] = "the totals do not match the read model's rows"
    return [
        ConsistencyProblem("view", f"{view}/{subject}", message) for subject, message in sorted(differences.items())
    ], last


async def _find_read_model_differences(projector: Projector, subjects: Sequence[str]) -> dict[str, str]:
    """Describe how the stored read model rows differ from recomputed ones, for each subject (such as an application).

    A subject that waits for a missing event keeps its old rows. That does not count as a difference.
    """
    json_rows, holds = await projector.read_events_and_compute_rows(subjects)
    query = SELECT_IDS_WITH_WRONG_READ_MODEL_ROWS_SQL.format(view=projector.projection.name)
    differing_rows = await projector.store.pool.fetch(query, f"[{','.join(json_rows)}]", list(subjects))
    failed = {h.subject: f"the projection fails: {h.error}" for h in holds if h.error}
    held_subjects = {h.subject for h in holds}
    return {
        r["subject"]: "the read model does not match its events"
        for r in differing_rows
        if r["subject"] not in held_subjects
    } | failed
