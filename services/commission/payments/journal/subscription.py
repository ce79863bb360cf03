"""Keeps the journal up to date, as a read model of the commission service.

Why: docs/decisions/0041-derive-the-journal-from-the-aggregates.md
"""

import asyncio
from collections.abc import Collection, Mapping
from dataclasses import replace
from functools import partial

from services.commission.payments.journal import projections
from services.commission.payments.journal.checking import check_page
from services.commission.payments.journal.erasure import keep_totals
from services.commission.payments.journal.fold import Folded, fold_subjects
from services.commission.payments.journal.projections import JOURNAL_NAME, JOURNAL_TABLES
from services.commission.payments.journal.sources import Sources, find_touched_subjects, get_touched_name, load_sources
from services.commission.payments.journal.steady import post_steady_payments
from shared.contracts.intake import ApplicantErased
from shared.kernel.checks.finding import ConsistencyProblem
from shared.kernel.commands.cache import BYPASS_CACHE
from shared.kernel.commands.chunks import split_into_chunks
from shared.kernel.commands.unit_of_work import SYSTEM_ACTOR
from shared.kernel.node import ServiceNode
from shared.kernel.postgres.pool import DbConnection
from shared.kernel.projections.sequential import PAUSE_BETWEEN_BATCHES_SECONDS, CheckpointWatcher, find_newest_position
from shared.kernel.sequential_read_model import trace_recent_events
from shared.kernel.subscriptions import held_events
from shared.kernel.subscriptions.batch_parts import split_batch
from shared.kernel.subscriptions.held_events import EventHoldBackRequest
from shared.kernel.subscriptions.subscription import (
    BATCH_SIZE,
    TRANSIENT_ERRORS,
    CheckpointMovedByAnotherWorker,
    SubscriptionBatch,
    commit_handler_results_and_checkpoint,
    run_subscriptions,
)
from shared.refusal import DatabaseUnavailable, Refused

LOCK_CHECKPOINT_SQL = f"{JOURNAL_TABLES.select_checkpoint_sql} and tx = $1 and position = $2 for update of cursors"
RELEASE_HOLDS_SQL = f"delete from held where reader = '{JOURNAL_NAME}' and subject = any($1::text[])"
ERASED_PERSONS_SQL = f"select subject from events where subject = any($1::text[]) and type = '{ApplicantErased.name()}'"


class Journal:
    name = JOURNAL_NAME

    def __init__(self, node: ServiceNode) -> None:
        self.node, self.store = node, node.store
        self.checkpoint = CheckpointWatcher(JOURNAL_TABLES, node.store)

    async def run(self) -> None:
        """Read every event, so that the checkpoint moves and the loop pauses even while no money does."""
        if not await JOURNAL_TABLES.exist(self.store):
            await JOURNAL_TABLES.recreate(self.store)
        await run_subscriptions(self.store, [self.name], self._process_batch, limit=BATCH_SIZE)

    async def is_active(self) -> bool:
        return True

    async def wait_until_current(self, timeout_seconds: float) -> bool:
        """Return whether the journal reaches, before the timeout, every event that is committed now."""
        return await self.checkpoint.wait_for(await find_newest_position(self.store), timeout_seconds)

    async def rebuild(self) -> int:
        """Raises DatabaseUnavailable if no worker makes progress.

        The journal first catches up, because the totals of a person who was just erased are still only in its rows.
        """
        await self._catch_up()
        await JOURNAL_TABLES.recreate(self.store)
        if not await self._catch_up():
            raise DatabaseUnavailable
        return int(await self.store.pool.fetchval(projections.COUNT_ENTRIES_SQL))

    async def check(self, after: str, limit: int) -> tuple[list[ConsistencyProblem], str | None]:
        return await check_page(self.node, self._catch_up, after, limit)

    async def retry(self, subject: str) -> None:
        checkpoint = await JOURNAL_TABLES.find_checkpoint(self.store)
        await self._post(
            SubscriptionBatch([self.name], checkpoint, checkpoint, [], has_held_events=True), [subject], {}
        )

    async def _catch_up(self) -> bool:
        """Wait twice, because on its way the journal may write the kept totals of erased people."""
        for _ in range(2):
            if not await self.checkpoint.wait_unless_stalled(await find_newest_position(self.store)):
                return False
        return True

    async def _process_batch(self, batch: SubscriptionBatch) -> None:
        is_behind = len(batch.rows) == BATCH_SIZE
        BYPASS_CACHE.set(is_behind)
        for part in split_batch(batch, get_touched_name):
            subjects = await self._find_changed_subjects(part)
            with trace_recent_events(self.name, (row for row in batch.rows if row.subject in subjects)):
                await self._post(part, subjects, await post_steady_payments(self.node, part, subjects))
        self.checkpoint.announce_commit()
        if not is_behind:
            await asyncio.sleep(PAUSE_BETWEEN_BATCHES_SECONDS)

    async def _find_changed_subjects(self, batch: SubscriptionBatch) -> set[str]:
        erased = [row.subject for row in batch.rows if row.subject and row.type == ApplicantErased.name()]
        subjects = await find_touched_subjects(self.store.pool, batch.rows)
        subjects |= await projections.find_subjects_of_payees(self.store.pool, erased)
        if batch.has_held_events:
            arrived = (row.subject for row in batch.rows if row.subject)
            holds = await held_events.find_held_back_events_to_recheck(self.store, [self.name], arrived)
            subjects |= {held.subject for held in holds}
        return subjects

    async def _post(self, batch: SubscriptionBatch, subjects: Collection[str], appended: Mapping[str, str]) -> None:
        """Fold the subjects that have no `appended` entry. Raises CheckpointMovedByAnotherWorker."""
        posted = Folded([], [*appended.values()], [])
        for chunk in split_into_chunks(sorted({*subjects} - appended.keys())):
            sources = await load_sources(self.node, self.store.pool, chunk)
            if await self._are_stored_entries_right(batch, chunk):
                sources = replace(sources, posted_until=batch.after)
            folded = await fold_subjects(sources, chunk)
            posted.subjects.extend(folded.subjects)
            posted.json_rows.extend(folded.json_rows)
            posted.holds.extend([await self._keep_totals_if_erased(sources, hold) for hold in folded.holds])
        write = partial(_write, batch, posted, appended.values()) if subjects else None
        await commit_handler_results_and_checkpoint(self.store, batch, write, writes_events=False)

    async def _are_stored_entries_right(self, batch: SubscriptionBatch, subjects: Collection[str]) -> bool:
        """An erasure changes old entries, and a held subject lacks some."""
        if any(row.type == ApplicantErased.name() for row in batch.rows):
            return False
        return not (
            batch.has_held_events
            and await held_events.find_held_back_events_to_recheck(self.store, [self.name], subjects)
        )

    async def _keep_totals_if_erased(self, sources: Sources, hold: EventHoldBackRequest) -> EventHoldBackRequest:
        """The hold stays until the journal reads the new events. A missing key alone proves no erasure."""
        if hold.awaits and await self.store.pool.fetchval(ERASED_PERSONS_SQL, hold.awaits):
            try:
                keep = partial(keep_totals, sources=sources, subject=hold.subject)
                await self.node.execute_command(keep, SYSTEM_ACTOR)
            except (Refused, *TRANSIENT_ERRORS):
                raise
            except Exception as error:
                return hold._replace(awaits=(), error=held_events.describe_error(error))
        return hold


async def _write(batch: SubscriptionBatch, folded: Folded, appended: Collection[str], connection: DbConnection) -> None:
    """Lock the checkpoint first, so that a second worker or a rebuild cannot change the same rows meanwhile.

    A retry leaves the checkpoint where it is, and its fold may have posted an `appended` entry already.
    """
    is_unmoved = await connection.fetchrow(LOCK_CHECKPOINT_SQL, *batch.after)
    if not is_unmoved or await projections.has_any_entry(connection, appended):
        raise CheckpointMovedByAnotherWorker
    await projections.replace_rows(connection, folded.subjects, folded.json)
    if batch.has_held_events:
        await connection.execute(RELEASE_HOLDS_SQL, folded.subjects)
    await held_events.save_held_back_events(connection, JOURNAL_NAME, folded.holds)


def get_journal(node: ServiceNode) -> Journal:
    journal = node.sequential_read_models[JOURNAL_NAME]
    assert isinstance(journal, Journal)
    return journal
