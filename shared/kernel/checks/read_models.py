"""Check that read models match their events: recompute the rows from the events and compare them with the stored
rows.
"""

import asyncio
from collections.abc import Iterable, Sequence

from shared.kernel.checks.catch_up import wait_until_subscriptions_caught_up
from shared.kernel.checks.finding import ConsistencyProblem
from shared.kernel.projections.full_pass import compute_chunk, split_into_chunks
from shared.kernel.projections.projection import Projector

SELECT_IDS_WITH_WRONG_READ_MODEL_ROWS_SQL = """\
with fold as (select subject, to_jsonb(n) as row from jsonb_populate_recordset(null::views.{view}, $1::jsonb) n),
  live as (select subject, to_jsonb(l) as row from views.{view} l where subject = any((select $2::text[])::text[]))
select distinct subject from (
  (select * from fold except all select * from live) union all (select * from live except all select * from fold)
) differing"""
LAGGING_MESSAGE = "the subscription lags behind the event store, so the check of the read models ended early"
"""Going on would wait for the subscription again on every page."""
RECHECK_ATTEMPTS = 5
RECHECK_DELAY_SECONDS = 0.2


async def compare_read_models_with_events(
    group: Sequence[Projector], after: str, limit: int
) -> tuple[list[ConsistencyProblem], str | None]:
    """Compare one of `group_by_subject_kind`'s groups with its events, for one page of subjects.

    Return the differences and the cursor of the next page, or None after the last page.
    """
    pool = group[0].store.pool
    stored_subjects = await group[0].list_event_subject_ids(after, limit)
    last = stored_subjects[-1] if len(stored_subjects) == limit else None
    condition = "subject > $1 and subject <= $2" if last else "subject > $1"
    query = " union ".join(f"select distinct subject from views.{p.projection.name} where {condition}" for p in group)
    projected_subjects = {row["subject"] for row in await pool.fetch(query, after, *([last] if last else []))}
    differences = await find_differences(group, projected_subjects.union(stored_subjects))
    for _ in range(RECHECK_ATTEMPTS):
        if not differences:
            break
        await asyncio.sleep(RECHECK_DELAY_SECONDS)  # the projections may only be catching up
        differing = [p for p in group if any(view == p.projection.name for view, _ in differences)]
        if lagging := await _report_lagging(differing):
            return lagging, None
        again = await find_differences(differing, {subject for _, subject in differences})
        differences = {place: message for place, message in again.items() if place in differences}
    for view in () if last else (projector.projection for projector in group):
        if view.totals and await pool.fetchval(view.totals.format_check_sql(view.name)):
            differences[view.name, "totals"] = "the totals do not match the read model's rows"
    return [
        ConsistencyProblem("view", "/".join(place), message) for place, message in sorted(differences.items())
    ], last


async def _report_lagging(projectors: Sequence[Projector]) -> list[ConsistencyProblem]:
    have_caught_up = await asyncio.gather(
        *(wait_until_subscriptions_caught_up(p.store, p.projection.name, p.projection.event_filter) for p in projectors)
    )
    return [
        ConsistencyProblem("view", projector.projection.name, LAGGING_MESSAGE)
        for projector, has_caught_up in zip(projectors, have_caught_up, strict=True)
        if not has_caught_up
    ]


async def find_differences(group: Sequence[Projector], subjects: Iterable[str]) -> dict[tuple[str, str], str]:
    """Describe how the stored rows differ from recomputed ones, by read model and subject.

    A subject that waits for a missing event keeps its old rows. That does not count as a difference.
    """
    differences = {}
    for chunk in await split_into_chunks(group[0], sorted(subjects)):
        for projector, json_rows, holds in await compute_chunk(group, chunk):
            view = projector.projection.name
            query = SELECT_IDS_WITH_WRONG_READ_MODEL_ROWS_SQL.format(view=view)
            computed = set(chunk) - {hold.subject for hold in holds}
            for row in await projector.store.pool.fetch(query, f"[{','.join(json_rows)}]", computed):
                differences[view, row["subject"]] = "the read model does not match its events"
            differences |= {(view, hold.subject): f"the projection fails: {hold.error}" for hold in holds if hold.error}
    return differences
