"""Keeps the list of reviews up to date. A row depends on several streams, so it cannot be an ordinary projection."""

import asyncio
from collections.abc import Iterable, Sequence
from contextlib import suppress
from functools import partial
from typing import NamedTuple

from services.commission.benefits.entitlement.indexation import compute_digest_of_figure_files
from services.commission.benefits.entitlement.projections import REVIEW_TABLES
from services.commission.decisions.review import deadlines, projections
from services.commission.decisions.review.projections import ReviewRow, project_review
from shared.contracts.recalculations import BenefitReviewChanged
from shared.kernel.checks.finding import ConsistencyProblem
from shared.kernel.commands.chunks import split_into_chunks
from shared.kernel.commands.unit_of_work import SYSTEM_ACTOR, UnitOfWork
from shared.kernel.node import ServiceNode
from shared.kernel.projections.sequential import PAUSE_BETWEEN_BATCHES_SECONDS, CheckpointWatcher, find_newest_position
from shared.kernel.store.event_store import EventStorePosition
from shared.kernel.store.restore_guard import RestoredBehind
from shared.kernel.subscriptions import held_events
from shared.kernel.subscriptions.held_events import EventHoldBackRequest
from shared.kernel.subscriptions.subscription import (
    BATCH_SIZE,
    TRANSIENT_ERRORS,
    CheckpointMovedByAnotherWorker,
    EventDependencyMissing,
    SubscriptionBatch,
    commit_handler_results_and_checkpoint,
    run_subscriptions,
)
from shared.refusal import DatabaseUnavailable

LOCK_CHECKPOINT_SQL = f"{REVIEW_TABLES.select_checkpoint_sql} and tx = $1 and position = $2 for update of cursors"
RELEASE_HOLDS_SQL = "delete from held where reader = $1 and subject = any($2::text[])"


class ProjectedPage(NamedTuple):
    """`changes` are the openings and ends that are not recorded yet, by application."""

    rows: list[ReviewRow]
    holds: list[EventHoldBackRequest]
    changes: dict[str, BenefitReviewChanged]


class ReviewList:
    """It records only when a review opens or ends, outside the case, so building it changes no benefit."""

    name = REVIEW_TABLES.name

    def __init__(self, node: ServiceNode) -> None:
        self.node = node
        self.store = node.store
        self.checkpoint = CheckpointWatcher(REVIEW_TABLES, node.store)

    async def run(self) -> None:
        if not await REVIEW_TABLES.exist(self.store):
            await REVIEW_TABLES.recreate(self.store)
        await self.follow_figure_files()
        await run_subscriptions(self.store, [self.name], self._process_batch)

    async def follow_figure_files(self) -> None:
        """A release or the operator's file can correct a figure without any event."""
        while True:
            with suppress(CheckpointMovedByAnotherWorker):
                checkpoint = await REVIEW_TABLES.find_checkpoint(self.store)
                rows = await self.store.pool.fetch(projections.BY_OTHER_FILES_SQL, compute_digest_of_figure_files())
                return await self._replace_rows((row["subject"] for row in rows), checkpoint)

    async def is_active(self) -> bool:
        return True

    async def wait_until_current(self, timeout_seconds: float) -> bool:
        return await self.checkpoint.wait_for(await find_newest_position(self.store), timeout_seconds)

    async def rebuild(self) -> int:
        """Raises DatabaseUnavailable if no worker makes progress."""
        await REVIEW_TABLES.recreate(self.store)
        if not await self._catch_up():
            raise DatabaseUnavailable
        return int(await self.store.pool.fetchval(projections.COUNT_ROWS_SQL))

    async def check(self, after: str, limit: int) -> tuple[list[ConsistencyProblem], str | None]:
        """A row must differ twice, because a command may have changed its benefit a moment ago."""
        if not await REVIEW_TABLES.exist(self.store):
            return [], None
        differing, last = await self._compare_page(after, limit)
        if differing and await self._catch_up():
            differing &= (await self._compare_page(after, limit))[0]
        message = "the row does not match the events"
        return [ConsistencyProblem("view", f"{self.name}/{subject}", message) for subject in sorted(differing)], last

    async def retry(self, subject: str) -> None:
        await self._replace_rows([subject], await REVIEW_TABLES.find_checkpoint(self.store))

    async def _compare_page(self, after: str, limit: int) -> tuple[set[str], str | None]:
        rows = await self.store.pool.fetch(projections.PAGE_OF_ROWS_SQL, after, limit)
        subjects = [row["subject"] for row in rows]
        kinds = {row.subject: row.kinds for row in (await self._project(subjects)).rows}
        differing = {row["subject"] for row in rows if kinds.get(row["subject"], []) != row["kinds"]}
        return differing, subjects[-1] if len(subjects) == limit else None

    async def _catch_up(self) -> bool:
        return await self.checkpoint.wait_unless_stalled(await find_newest_position(self.store))

    async def _process_batch(self, batch: SubscriptionBatch) -> None:
        """The checkpoint moves last, so that a crash only repeats the work."""
        subjects = await projections.find_touched_subjects(self.store, batch.rows)
        if batch.has_held_events:
            arrived = held_events.get_event_and_subject_ids(batch.rows)
            holds = await held_events.find_held_back_events_to_recheck(self.store, [self.name], arrived)
            subjects |= {held.subject for held in holds}
        await self._replace_rows(subjects, batch.after)
        await commit_handler_results_and_checkpoint(self.store, batch, None)
        self.checkpoint.announce_commit()
        if len(batch.rows) < BATCH_SIZE:
            await asyncio.sleep(PAUSE_BETWEEN_BATCHES_SECONDS)

    async def _replace_rows(self, subjects: Iterable[str], checkpoint: EventStorePosition) -> None:
        """Raises CheckpointMovedByAnotherWorker."""
        for page in split_into_chunks(sorted(subjects)):
            rows, holds, changes = await self._project(page)
            if changes:
                with suppress(RestoredBehind):  # The list must work while a restore is being repaired.
                    await self.node.execute_command(partial(deadlines.record_changes, changes=changes), SYSTEM_ACTOR)
            if not (rows or holds or await self.store.pool.fetchval(projections.IS_ANY_STORED_SQL, self.name, page)):
                continue
            async with self.store.pool.acquire() as connection, connection.transaction():
                if not await connection.fetchrow(LOCK_CHECKPOINT_SQL, *checkpoint):
                    raise CheckpointMovedByAnotherWorker
                await connection.execute(projections.DELETE_ROWS_SQL, page)
                await connection.executemany(projections.INSERT_ROW_SQL, rows)
                await connection.execute(RELEASE_HOLDS_SQL, self.name, page)
                await held_events.save_held_back_events(connection, self.name, holds)

    async def _project(self, subjects: Sequence[str]) -> ProjectedPage:
        """A benefit that fails is held back, so that it does not stop the others."""
        work = UnitOfWork(self.store, self.node.service, self.node.vault, await self.node.read_clock())
        await work.prefetch_events([*subjects, *map(deadlines.get_subject_of_review, subjects)])
        page = ProjectedPage([], [], {})
        for subject in subjects:
            try:
                row = await project_review(work, subject)
                if change := await deadlines.find_change_to_record(work, subject, is_open=bool(row and row.kinds)):
                    page.changes[subject] = change
                if row:
                    page.rows.append(row)
            except TRANSIENT_ERRORS:
                raise
            except Exception as error:
                last = (await self.store.read_integration_events_for_subjects([subject]))[-1]
                awaits = error.awaits if isinstance(error, EventDependencyMissing) else ()
                reason = None if awaits else held_events.describe_error(error)
                page.holds.append(EventHoldBackRequest(subject, last.global_position, last.id, awaits, reason))
        return page


def get_review_list(node: ServiceNode) -> ReviewList:
    reviews = node.sequential_read_models[ReviewList.name]
    assert isinstance(reviews, ReviewList)
    return reviews
