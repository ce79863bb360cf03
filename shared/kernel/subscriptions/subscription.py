"""Subscriptions: the loop that reads a service's event store for event handlers, projections, copying and the outbox
relay.

A handler receives events and returns an effect, which is a function that writes its results. The effect and the
checkpoint are committed together. The checkpoint is updated last, by compare-and-set, so a second worker changes
nothing. Transient errors are retried forever, with backoff.

`run_subscriptions` does the same for several subscriptions that read the same events, each with its own checkpoint.
"""

import asyncio
from collections.abc import Awaitable, Callable, Iterator, Mapping, Sequence
from contextlib import AbstractAsyncContextManager, contextmanager, nullcontext
from dataclasses import dataclass
from time import monotonic
from typing import Any

import asyncpg

from shared.kernel.postgres.pool import DbConnection
from shared.kernel.runtime import failpoints
from shared.kernel.runtime.cancellation import raise_if_cancelled
from shared.kernel.store.event_store import (
    ALL_EVENTS_FILTER,
    CONNECTION_ERRORS,
    INTEGRATION_EVENTS_FILTER,
    OWN_INTEGRATION_EVENTS_FILTER,
    START_POSITION,
    Conflict,
    EventRow,
    EventStore,
    EventStorePosition,
    OutcomeUnknown,
)
from shared.kernel.subscriptions.notify import wait_for_wakeup
from shared.kernel.subscriptions.pacing import BatchPacer

INSERT_CHECKPOINTS_SQL = "insert into cursors(name) select unnest($1::text[]) on conflict do nothing"
# The subselect keeps PostgreSQL from planning this query again every time.
SELECT_CHECKPOINTS_SQL = "select name, tx, position from cursors where name = any((select $1::text[])::text[])"
MOVE_CHECKPOINT_SQL = "update cursors set tx = $4, position = $5 where name = $1 and tx = $2 and position = $3"
MIN_POLL_SECONDS = 0.001
MAX_POLL_SECONDS = 0.25
IDLE_POLL_SECONDS = 1.0
"""How long an idle subscription waits for a notification before it polls anyway."""
MAX_IDLE_POLL_SECONDS = 30.0
"""That wait doubles up to this limit for as long as nothing happens."""
BATCH_SIZE = 500
MIN_RETRY_SECONDS = 0.05
MAX_RETRY_SECONDS = 2.0
MAX_CONSECUTIVE_CONFLICTS = 200

HandlerResultWriter = Callable[[DbConnection], Awaitable[object]]
"""A function that writes a handler's results on the connection that also moves the checkpoint."""
EventBatchHandler = Callable[[list[EventRow]], Awaitable[HandlerResultWriter | None]]


class EventDependencyMissing(Exception):
    """An event cannot be handled yet, because it depends on events that have not arrived.

    `awaits` lists the ids of the missing events or of their subjects, such as applications.
    """

    def __init__(self, *awaits: str) -> None:
        super().__init__(", ".join(awaits))
        self.awaits = awaits


class CheckpointMovedByAnotherWorker(Exception):
    """Another worker moved this subscription's checkpoint first."""


TRANSIENT_ERRORS = (
    *CONNECTION_ERRORS,
    asyncpg.InsufficientResourcesError,
    asyncpg.PostgresSystemError,
    asyncpg.ReadOnlySQLTransactionError,  # the server became a standby, or its disk is full
    asyncpg.SerializationError,
    asyncpg.DeadlockDetectedError,
    OutcomeUnknown,
)
"""Infrastructure errors. They are always retried and never cause an event to be dead-lettered."""


async def find_checkpoint(store: EventStore, name: str) -> EventStorePosition | None:
    """Return the subscription's checkpoint, or None if the subscription has never started."""
    row = await store.pool.fetchrow(SELECT_CHECKPOINTS_SQL, [name])
    return row.global_position if row else None


async def get_or_create_checkpoint(store: EventStore, name: str) -> EventStorePosition:
    """Return the subscription's checkpoint. A new subscription begins at the start of the event store."""
    return (await _get_or_create_checkpoints(store, [name]))[name]


async def _get_or_create_checkpoints(store: EventStore, names: Sequence[str]) -> dict[str, EventStorePosition]:
    checkpoints = {row["name"]: row.global_position for row in await store.pool.fetch(SELECT_CHECKPOINTS_SQL, names)}
    if missing := [name for name in names if name not in checkpoints]:
        await store.pool.execute(INSERT_CHECKPOINTS_SQL, missing)
    return {name: checkpoints.get(name, START_POSITION) for name in names}


@dataclass(frozen=True, slots=True)
class SubscriptionBatch:
    """The events between two positions, to be handled by the named subscriptions.

    `has_held_events` is True if any subscription of this store has deferred or dead-lettered events.
    """

    names: Sequence[str]
    after: EventStorePosition
    last: EventStorePosition
    rows: list[EventRow]
    has_held_events: bool = False


BatchProcessor = Callable[[SubscriptionBatch], Awaitable[None]]
"""A function that handles a batch of events and commits the results with the checkpoints.

It may raise CheckpointMovedByAnotherWorker.
"""


@dataclass(slots=True)
class _SubscriptionPollingState:
    """The current batch size of a subscription loop, and how long the loop waits before it polls again."""

    max_batch_size: int
    batch_size: int
    pacer: BatchPacer | None
    poll_seconds: float = MIN_POLL_SECONDS
    quiet_seconds: float = 0.0
    retry_seconds: float = MIN_RETRY_SECONDS
    conflict_count: int = 0
    checkpoints_read_at: float = 0.0

    async def load_checkpoints(self, target: EventStore, names: Sequence[str]) -> dict[str, EventStorePosition]:
        """Load the checkpoints and remember when they were read."""
        self.checkpoints_read_at = monotonic()
        return await _get_or_create_checkpoints(target, names)

    def on_commit(self) -> None:
        """After a successful commit, reset the subscription's waiting times and double its batch size, up to the limit.

        The commit proves that the checkpoint in memory is current, so the timer for re-reading the checkpoint restarts
        too.
        """
        self.checkpoints_read_at, self.quiet_seconds = monotonic(), 0.0
        self.batch_size, self.poll_seconds, self.retry_seconds, self.conflict_count = (
            min(self.max_batch_size, self.batch_size * 2),
            MIN_POLL_SECONDS,
            MIN_RETRY_SECONDS,
            0,
        )

    async def on_conflict(self, conflict: Exception) -> None:
        """Reduce the subscription's batch size after a conflict with a concurrent writer.

        Re-raise a version conflict that persists, because it is a bug.
        """
        raise_if_cancelled()
        self.batch_size, self.conflict_count = max(1, self.batch_size // 8), self.conflict_count + 1
        if isinstance(conflict, Conflict) and self.conflict_count > MAX_CONSECUTIVE_CONFLICTS:
            raise conflict
        await asyncio.sleep(0.002)

    async def on_transient_error(self) -> None:
        raise_if_cancelled()
        self.quiet_seconds = 0.0
        await asyncio.sleep(self.retry_seconds)
        self.retry_seconds = min(self.retry_seconds * 2, MAX_RETRY_SECONDS)

    async def wait_for_events(self, wakeup: asyncio.Event, has_hidden_events: bool) -> bool:
        """Wait for a notification or a timeout. Return True if the checkpoints should be read again.

        While an open transaction hides events, the timeout starts short and doubles each time.
        """
        self.retry_seconds = MIN_RETRY_SECONDS
        idle_seconds = max(IDLE_POLL_SECONDS, min(self.quiet_seconds, MAX_IDLE_POLL_SECONDS))
        pause, self.poll_seconds = (
            (self.poll_seconds, min(self.poll_seconds * 2, MAX_POLL_SECONDS))
            if has_hidden_events
            else (idle_seconds, MIN_POLL_SECONDS)
        )
        self.quiet_seconds += pause
        if await wait_for_wakeup(wakeup, pause):
            self.poll_seconds, self.quiet_seconds = MIN_POLL_SECONDS, 0.0
        return monotonic() - self.checkpoints_read_at > IDLE_POLL_SECONDS


async def run_subscription(
    source: EventStore,
    name: str,
    handler: EventBatchHandler,
    *,
    target: EventStore | None = None,
    event_filter: str = ALL_EVENTS_FILTER,
    limit: int = BATCH_SIZE,
    writes_events: bool = True,
) -> None:
    """Pass the events in the event store `source` to the handler, in order, starting after the checkpoint `name`.

    - `target`: the event store that keeps the checkpoint. The default is `source`.
    - `writes_events`: True if the handler appends events to `target`. The subscriptions of `target` are then woken
      after each commit.

    The loop ends only when the handler raises a non-transient error or a version conflict persists.
    """
    checkpoint_store = target or source

    async def process_batch(batch: SubscriptionBatch) -> None:
        await commit_handler_results_and_checkpoint(checkpoint_store, batch, await handler(batch.rows), writes_events)

    await run_subscriptions(
        source, [name], process_batch, target=checkpoint_store, event_filter=event_filter, limit=limit
    )


async def run_subscriptions(
    source: EventStore,
    names: Sequence[str],
    process_batch: BatchProcessor,
    *,
    target: EventStore | None = None,
    event_filter: str = ALL_EVENTS_FILTER,
    limit: int = BATCH_SIZE,
    pacer: BatchPacer | None = None,
    on_handover: Callable[[], None] | None = None,
) -> None:
    """Run several subscriptions in one loop. Events are read once for all subscriptions at the same checkpoint.

    A subscription that lags, for example after a rebuild, takes turns with the others until it catches up. The
    `pacer` pauses the loop only when all have caught up. While another worker has its duty, the loop calls
    `on_handover` and waits.
    """
    target, wakeup, backoff = target or source, asyncio.Event(), _SubscriptionPollingState(limit, limit, pacer)
    checkpoints: dict[str, EventStorePosition] = {}  # the subscription that has waited longest comes first
    _register_subscriptions(source, target, names, event_filter)
    with (
        _register_wakeup_signal(_get_wakeup_signals(source, event_filter), wakeup),
        target.duties.apply_for(names[0]) as duty,
    ):
        while True:
            wakeup.clear()
            if on_handover and not duty.may_work.is_set():
                on_handover()
            try:
                async with duty.take_turn() as has_waited:
                    if has_waited or not checkpoints:
                        checkpoints = await backoff.load_checkpoints(target, names)
                    checkpoints, is_idle, has_hidden_events = await _poll_and_process_batch(
                        source, checkpoints, process_batch, event_filter, backoff
                    )
            except (CheckpointMovedByAnotherWorker, Conflict) as conflict:
                checkpoints = {}
                await backoff.on_conflict(conflict)
            except TRANSIENT_ERRORS:
                checkpoints = {}
                await backoff.on_transient_error()
            else:
                if is_idle and await backoff.wait_for_events(wakeup, has_hidden_events):
                    checkpoints = {}  # a rebuild may have moved a checkpoint back


async def _poll_and_process_batch(
    source: EventStore,
    checkpoints: dict[str, EventStorePosition],
    process_batch: BatchProcessor,
    event_filter: str,
    backoff: _SubscriptionPollingState,
) -> tuple[dict[str, EventStorePosition], bool, bool]:
    """Read and process the next batch of the subscription that has waited longest.

    Return the new checkpoints, whether all subscriptions have caught up, and whether the poll found hidden events.
    """
    after, started_at = next(iter(checkpoints.values())), monotonic()
    rows, has_hidden_events, has_held_events = await source.poll_events(after, event_filter, backoff.batch_size)
    batch = _build_subscription_batch(checkpoints, after, rows, has_held_events)
    has_more = len(rows) >= backoff.batch_size or len(batch.rows) < len(rows)
    if rows:
        await process_batch(batch)
        backoff.on_commit()
    checkpoints = _advance_checkpoints(checkpoints, batch)
    is_idle = not has_more and min(checkpoints.values()) >= batch.last
    if rows and is_idle and backoff.pacer:
        await backoff.pacer.pause_after_batch(monotonic() - started_at)
    return checkpoints, is_idle, has_hidden_events


def _register_subscriptions(source: EventStore, target: EventStore, names: Sequence[str], event_filter: str) -> None:
    """Register the subscriptions with the event store that they read, so that metrics can report their lag."""
    for name in names:
        source.subscriptions[target.service, name.partition(":")[0]] = target, name, event_filter


def _get_wakeup_signals(source: EventStore, event_filter: str) -> set[asyncio.Event]:
    """Return the asyncio signals that the event store sets after it commits events that match this filter."""
    return {
        OWN_INTEGRATION_EVENTS_FILTER: source.own_event_wakeups,
        INTEGRATION_EVENTS_FILTER: source.integration_event_wakeups,
    }.get(event_filter, source.subscription_wakeups)


def _advance_checkpoints(
    checkpoints: Mapping[str, EventStorePosition], batch: SubscriptionBatch
) -> dict[str, EventStorePosition]:
    """Return the subscriptions' checkpoints as they are after this batch of events.

    The subscriptions that handled the batch are moved to the end, so that the others get the next turn.
    """
    others = {name: position for name, position in checkpoints.items() if position != batch.after}
    return others | dict.fromkeys(batch.names, batch.last)


def _build_subscription_batch(
    checkpoints: Mapping[str, EventStorePosition],
    after: EventStorePosition,
    rows: list[EventRow],
    has_held_events: bool,
) -> SubscriptionBatch:
    """Build the next batch of events for a subscription.

    If another subscription is further ahead, the batch ends at its checkpoint. From there on, both can share one read.
    """
    last = min([rows[-1].global_position, *(p for p in checkpoints.values() if p > after)]) if rows else after
    return SubscriptionBatch(
        [n for n, p in checkpoints.items() if p == after],
        after,
        last,
        [r for r in rows if r.global_position <= last],
        has_held_events,
    )


@contextmanager
def _register_wakeup_signal(wakeups: set[asyncio.Event], wakeup: asyncio.Event) -> Iterator[None]:
    wakeups.add(wakeup)
    try:
        yield
    finally:
        wakeups.discard(wakeup)


async def commit_handler_results_and_checkpoint(
    target: EventStore, batch: SubscriptionBatch, effect: HandlerResultWriter | None, writes_events: bool = True
) -> None:
    """Commit the results of a subscription's event handler together with its checkpoint.

    Raises CheckpointMovedByAnotherWorker.
    """
    failpoints.trigger_test_failpoint("follower: before effect")
    async with target.pool.acquire() as connection, _open_transaction_if_needed(connection, effect):
        if effect:
            await effect(connection)
        failpoints.trigger_test_failpoint("follower: before cursor")
        if await connection.execute(MOVE_CHECKPOINT_SQL, *batch.names, *batch.after, *batch.last) != "UPDATE 1":
            raise CheckpointMovedByAnotherWorker
        failpoints.trigger_test_failpoint("follower: before commit")
    failpoints.trigger_test_failpoint("follower: committed")
    if effect:
        target.notify_commit(writes_events)


def _open_transaction_if_needed(
    connection: DbConnection, effect: HandlerResultWriter | None
) -> AbstractAsyncContextManager[Any]:
    """Open a transaction only if the event handler has results to write.

    Moving a checkpoint alone is a single statement.
    """
    return connection.transaction() if effect else nullcontext()
