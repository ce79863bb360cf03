"""Fill the table of the agencies' event feed, processing the event store in order.

When a subject, such as a case, has a new event, its feed rows are computed ("folded") from all of its stored events,
including those after the current batch. So while the feed catches up with old cases, each case is computed only once.
"""

import asyncio
from collections.abc import Mapping, Sequence, Set
from concurrent.futures import ProcessPoolExecutor

from services.intake.agencies.feed import projections
from services.intake.agencies.feed.domain import RETRY_EVENT_NAMES, RETRY_STREAM_PREFIX
from services.intake.agencies.feed.fold import (
    FeedRowsComputationInput,
    FeedRowsResult,
    append_steady_payments,
    compute_feed_rows_in_worker,
    compute_subject_feed_rows,
    does_event_affect_feed,
    find_application_of_recipient_batch,
)
from shared.case.projections import ProjectionContext, load_projection_context
from shared.case.steady_payments import find_steady_payments
from shared.contracts.people import PeopleListed
from shared.kernel.commands.cache import BYPASS_CACHE
from shared.kernel.commands.chunks import split_into_chunks
from shared.kernel.projections.fold import start_worker_process_pool
from shared.kernel.projections.shortcut import leave_to_fold_on_error
from shared.kernel.runtime.cores import count_usable_cores
from shared.kernel.runtime.priority import give_way
from shared.kernel.sequential_read_model import trace_recent_events
from shared.kernel.store.event_store import START_POSITION, EventRow, EventStore, EventStorePosition
from shared.kernel.store.read_sql import READ_EVENTS_BY_SUBJECT_SQL, SELECT_EVENTS_SQL
from shared.kernel.store.vault import KeyVault
from shared.kernel.subscriptions.held_events import HeldBackEvent, find_held_back_events_to_recheck
from shared.kernel.subscriptions.subscription import BATCH_SIZE, SubscriptionBatch

FEED_INPUT_EVENTS_FILTER_SQL = f"(subject is not null or starts_with(stream, '{RETRY_STREAM_PREFIX}'))"
READ_SUBJECT_EVENTS_SQL = f"""select * from (
  {READ_EVENTS_BY_SUBJECT_SQL} and type <> '{PeopleListed.name()}'
  union all {SELECT_EVENTS_SQL} where stream = any((select $2::text[])::text[])
) events where tx < pg_snapshot_xmin(pg_current_snapshot())"""
"""The query that reads the stored events of the given subjects, such as cases, for the agencies' feed.

It skips events that are newer than the oldest open transaction, because that transaction may still add earlier events.
"""
SELECT_NEWEST_POSITION_SQL = (
    f"select tx, position from events where {FEED_INPUT_EVENTS_FILTER_SQL} order by tx desc, position desc limit 1"
)
IS_FEED_MORE_THAN_ONE_BATCH_BEHIND_SQL = (
    f"select exists(select from events where (tx, position) > ($1, $2) order by tx, position offset {BATCH_SIZE})"
)
MIN_SUBJECTS_FOR_WORKER_PROCESSES = 300
"""The number of subjects (such as cases) that the feed computes in the service's own process while catching up.

Further subjects are computed in worker processes, so that requests stay fast.
"""


class FeedBuilder:
    """Turns batches of stored events into rows of the feed. Call `stop_workers` when the subscription ends."""

    def __init__(self, store: EventStore, vault: KeyVault) -> None:
        self.store, self.vault = store, vault
        self._workers: ProcessPoolExecutor | None = None
        self._subjects_computed_while_behind = 0

    async def process_batch(self, batch: SubscriptionBatch) -> bool:
        """Compute and commit the feed rows of the subjects, such as cases, that have new events in this batch.

        Return whether the feed is still far behind the event store. Raise CheckpointMovedByAnotherWorker.
        """
        is_behind: bool = await self.store.pool.fetchval(IS_FEED_MORE_THAN_ONE_BATCH_BEHIND_SQL, *batch.last)
        BYPASS_CACHE.set(is_behind)
        if not is_behind:
            self.stop_workers()
        holds = await self._find_holds(batch)
        newest = _find_changed_subjects(batch, holds)
        row_version, folded = await projections.read_feed_progress_of_subjects(self.store, batch.after, list(newest))
        subjects = [subject for subject, position in newest.items() if position > folded.get(subject, START_POSITION)]
        with trace_recent_events(projections.FEED_NAME, batch.rows):
            results: list[FeedRowsResult] = []
            waiting = {held.subject for held in holds}
            for chunk in split_into_chunks(subjects):
                appended = await self._append_steady_payments(batch, set(chunk) - waiting, folded)
                results += appended.values()
                if others := [subject for subject in chunk if subject not in appended]:
                    results += await self._compute_feed_rows(
                        *await load_feed_row_inputs(self.store, self.vault, others, folded)
                    )
                    self._subjects_computed_while_behind += len(others) if is_behind else 0
            await projections.commit_feed_rows_and_checkpoint(self.store, batch, row_version, results)
        return is_behind

    def stop_workers(self) -> None:
        if self._workers:
            self._workers.shutdown(wait=False, cancel_futures=True)
        self._workers, self._subjects_computed_while_behind = None, 0

    async def _find_holds(self, batch: SubscriptionBatch) -> list[HeldBackEvent]:
        if not batch.has_held_events:
            return []
        arrived = map(_get_subject_of_event_row, batch.rows)  # any event may fill the gap in a stream
        return await find_held_back_events_to_recheck(self.store, [projections.FEED_NAME], arrived)

    async def _append_steady_payments(
        self, batch: SubscriptionBatch, subjects: Set[str], folded: Mapping[str, EventStorePosition]
    ) -> dict[str, FeedRowsResult]:
        """A subject that was folded beyond the checkpoint has some of these rows already."""
        up_to_date = {subject for subject in subjects if subject in folded and folded[subject] <= batch.after}
        up_to_date -= {_get_subject_of_event_row(row) for row in batch.rows if row.type in RETRY_EVENT_NAMES}
        rows = [row for row in batch.rows if row.subject in up_to_date]
        appended = {}
        for subject, steady in (await find_steady_payments(self.store, self.vault, rows)).items():
            with leave_to_fold_on_error(projections.FEED_NAME):
                appended[subject] = append_steady_payments(steady)
        return appended

    async def _compute_feed_rows(
        self, tasks: Sequence[FeedRowsComputationInput], context: ProjectionContext
    ) -> list[FeedRowsResult]:
        if self._subjects_computed_while_behind < MIN_SUBJECTS_FOR_WORKER_PROCESSES:
            return await compute_feed_rows_in_this_process(tasks, context)
        cores = count_usable_cores()
        self._workers = self._workers or start_worker_process_pool(cores)
        picklable = [task._replace(rows=[tuple(row) for row in task.rows]) for task in tasks]  # type: ignore[misc]
        context = ProjectionContext(context.keys, context.editions)  # Its event rows cannot be pickled.
        futures = [
            self._workers.submit(compute_feed_rows_in_worker, picklable[i::cores], context) for i in range(cores)
        ]
        # Shielded, because a process pool that breaks fails on cancelled futures.
        shares = await asyncio.shield(asyncio.gather(*map(asyncio.wrap_future, futures)))
        return [result for share in shares for result in share]


def _find_changed_subjects(batch: SubscriptionBatch, holds: Sequence[HeldBackEvent]) -> dict[str, EventStorePosition]:
    """Return the subjects (such as cases) whose feed rows are outdated, each with its newest event's position.

    A subject whose rows failed to compute is left out until the operator retries it.
    """
    newest = {row.subject: row.global_position for row in batch.rows if row.subject and does_event_affect_feed(row)}
    newest |= {held.subject: batch.last for held in holds}
    for held in holds:
        if held.error:
            newest.pop(held.subject, None)
    return newest | {_get_subject_of_event_row(row): batch.last for row in batch.rows if row.type in RETRY_EVENT_NAMES}


async def find_position_of_newest_feed_input_event(store: EventStore) -> EventStorePosition:
    """Return the event store position that the feed must reach to include every event committed so far.

    This includes events that subscriptions cannot read yet because an older transaction is still open.
    """
    row = await store.pool.fetchrow(SELECT_NEWEST_POSITION_SQL)
    return row.global_position if row else START_POSITION


async def compute_feed_rows_in_this_process(
    tasks: Sequence[FeedRowsComputationInput], context: ProjectionContext
) -> list[FeedRowsResult]:
    results = []
    for task in tasks:
        await give_way(len(tasks))
        results.append(compute_subject_feed_rows(task, context))
    return results


async def load_feed_row_inputs(
    store: EventStore, vault: KeyVault, subjects: Sequence[str], folded: Mapping[str, EventStorePosition]
) -> tuple[list[FeedRowsComputationInput], ProjectionContext]:
    """Load the events, encryption keys and editions that are needed to compute the feed rows of these subjects.

    `folded` gives the position up to which each subject's events have already been processed.
    """
    cases = {subject: case for subject in subjects if (case := find_application_of_recipient_batch(subject))}
    streams = [f"{RETRY_STREAM_PREFIX}{subject}" for subject in subjects]
    rows = (
        await store.pool.fetch(READ_SUBJECT_EVENTS_SQL, list({*subjects, *cases.values()}), streams) if subjects else []
    )
    rows_by_subject: dict[str, list[EventRow]] = {}
    for row in rows:
        rows_by_subject.setdefault(_get_subject_of_event_row(row), []).append(row)
    tasks = []
    for subject in subjects:
        own = rows_by_subject.get(subject, [])
        of_case = [row for row in rows_by_subject.get(cases.get(subject, ""), ()) if row.subject]
        if any(row.subject and does_event_affect_feed(row) for row in own):
            ordered = sorted([*own, *of_case], key=lambda row: (row.tx, row.position))
            tasks.append(FeedRowsComputationInput(subject, ordered, folded.get(subject, START_POSITION)))
    return tasks, await load_projection_context(store, vault, [row for task in tasks for row in task.rows])


def _get_subject_of_event_row(row: EventRow) -> str:
    return row.subject or row.stream.removeprefix(RETRY_STREAM_PREFIX)
