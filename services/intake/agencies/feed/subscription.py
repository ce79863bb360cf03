"""Run the agencies' event feed as a read model of the intake service, which can be rebuilt, checked and retried.

Unlike other read models, the feed is built in the order of the event store, and can be read during a rebuild. It is not
built until the installation has an agency.

Why: docs/decisions/0038-store-the-agencies-feed.md
"""

import asyncio
from functools import partial

from services.intake.agencies.agency.domain import Agency
from services.intake.agencies.feed import projections
from services.intake.agencies.feed.building import (
    FEED_INPUT_EVENTS_FILTER_SQL,
    FeedBuilder,
    find_position_of_newest_feed_input_event,
)
from services.intake.agencies.feed.checking import compare_stored_and_recomputed_feed
from services.intake.agencies.feed.handlers import request_retry
from shared.kernel.checks.finding import ConsistencyProblem
from shared.kernel.commands.unit_of_work import SYSTEM_ACTOR
from shared.kernel.node import ServiceNode
from shared.kernel.projections.sequential import STALL_TIMEOUT_SECONDS, CheckpointWatcher
from shared.kernel.store.event_store import EventStorePosition
from shared.kernel.subscriptions.held_events import list_dead_letter_events
from shared.kernel.subscriptions.notify import wait_for_wakeup
from shared.kernel.subscriptions.subscription import (
    BATCH_SIZE,
    IDLE_POLL_SECONDS,
    CheckpointMovedByAnotherWorker,
    SubscriptionBatch,
    run_subscriptions,
)
from shared.refusal import DatabaseUnavailable

DOES_ANY_AGENCY_EXIST_SQL = """select exists(
  select from events where stream > 'agency:' and stream < 'agency;' and meta::jsonb ->> 'role' <> 'system')"""
"""The query that checks whether an operator has added or changed any outside agency.

An agency that the system added, such as the demonstration's mock, cannot read the feed, because nobody has its secret.
"""
PAUSE_BETWEEN_BATCHES_SECONDS = 0.25
"""How long the feed sleeps between batches of events. The pause makes batches larger, which saves CPU time."""
AGENCY_POLL_SECONDS = 5.0
"""How often the feed checks whether the first agency has been added, in case the notification about it was lost."""


class AgencyFeed:
    """Builds, rebuilds and checks the event feed for outside agencies. Each intake process has one; see `get_agency_feed`."""

    name = projections.FEED_NAME

    def __init__(self, node: ServiceNode) -> None:
        self.node, self.store = node, node.store
        self.checkpoint = CheckpointWatcher(projections.FEED_TABLES, node.store)

    async def run(self) -> None:
        """Wait until the installation has an agency, then keep the feed's table up to date."""
        await self._wait_for_first_agency()
        if not await projections.FEED_TABLES.exist(self.store):
            await self._reset_feed_tables()
        builder = FeedBuilder(self.store, self.node.vault)

        async def process_batch(batch: SubscriptionBatch) -> None:
            try:
                is_behind = await builder.process_batch(batch)
            except CheckpointMovedByAnotherWorker:
                builder.stop_workers()
                await asyncio.sleep(IDLE_POLL_SECONDS)  # leave the work to the other worker
                raise
            self.checkpoint.announce_commit()
            if not is_behind:
                await asyncio.sleep(PAUSE_BETWEEN_BATCHES_SECONDS)

        try:
            await run_subscriptions(
                self.store,
                [self.name],
                process_batch,
                event_filter=FEED_INPUT_EVENTS_FILTER_SQL,
                limit=BATCH_SIZE,
                on_handover=builder.stop_workers,
            )
        finally:
            builder.stop_workers()

    async def is_active(self) -> bool:
        return bool(await self.store.pool.fetchval(DOES_ANY_AGENCY_EXIST_SQL))

    async def _wait_for_first_agency(self) -> None:
        changed = self.store.change_signals[Agency.change_signal]
        while not await self.is_active():
            if changed.is_set():  # clearing it could hide a change from the other loops that wait for it
                await asyncio.sleep(IDLE_POLL_SECONDS)
            else:
                await wait_for_wakeup(changed, AGENCY_POLL_SECONDS)

    async def wait_for_events(self, after: EventStorePosition, timeout_seconds: float) -> None:
        """Wait until the agencies' feed has advanced past the position `after`, or until the timeout.

        Progress in this process is noticed at once. Progress in another process is noticed within a second.
        """
        await self.checkpoint.wait_for(after._replace(position=after.position + 1), timeout_seconds, IDLE_POLL_SECONDS)

    async def rebuild(self) -> int:
        """Empty the feed, wait until the subscription has filled it again, and return the number of rows.

        Raises DatabaseUnavailable if no worker makes progress.
        """
        if not await self.is_active():
            return 0
        await self._reset_feed_tables()
        head = await self.store.get_head_position(FEED_INPUT_EVENTS_FILTER_SQL)
        if not await self.checkpoint.wait_unless_stalled(head):
            raise DatabaseUnavailable
        return int(await self.store.pool.fetchval(projections.COUNT_ROWS_SQL))

    async def check(self, after: str, limit: int) -> tuple[list[ConsistencyProblem], str | None]:
        if not await projections.FEED_TABLES.exist(self.store):
            return [], None
        return await compare_stored_and_recomputed_feed(self.store, self.node.vault, after, limit)

    async def retry(self, subject: str) -> None:
        """Compute the feed rows of a dead-lettered subject, such as a case, again. Do nothing for any other subject."""
        if subject in await self._list_dead_lettered_subjects():
            await self.node.execute_command(partial(request_retry, subject=subject), SYSTEM_ACTOR)
            await self.checkpoint.wait_for(
                await find_position_of_newest_feed_input_event(self.store), STALL_TIMEOUT_SECONDS
            )

    async def _reset_feed_tables(self) -> None:
        """Empty the feed's tables, so that the feed is built again.

        First record a retry of each dead-lettered subject. Otherwise its events would appear at positions that agencies
        have already read past.
        """
        for subject in await self._list_dead_lettered_subjects():
            await self.node.execute_command(partial(request_retry, subject=subject), SYSTEM_ACTOR)
        await projections.FEED_TABLES.recreate(self.store)

    async def _list_dead_lettered_subjects(self) -> list[str]:
        return [held.subject for held in await list_dead_letter_events(self.store) if held.subscription == self.name]


def get_agency_feed(node: ServiceNode) -> AgencyFeed:
    feed = node.sequential_read_models[projections.FEED_NAME]
    assert isinstance(feed, AgencyFeed)
    return feed
