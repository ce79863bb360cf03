"""`follow`: the one loop that reads a service's log, for reactions, views, copies and the relay.

The handler reads and returns an effect; effect and cursor are committed together, the cursor last and by
compare-and-set, so a second worker changes nothing. Trouble of the surroundings is retried for ever, with back-off.
`follow_together`: the same for several who read the same facts, each with a cursor of its own.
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
    OWN_PUBLIC_EVENTS_FILTER,
    READ_AFTER_POSITION_SQL,
    START_POSITION,
    Conflict,
    EventRow,
    EventStore,
    GlobalPosition,
    OutcomeUnknown,
)
from shared.kernel.subscriptions.notify import wait_for_wakeup
from shared.telemetry.spans import trace_each_event

INSERT_CHECKPOINTS_SQL = "insert into cursors(name) select unnest($1::text[]) on conflict do nothing"
SELECT_CHECKPOINTS_SQL = "select name, tx, position from cursors where name = any($1::text[])"
MOVE_CHECKPOINT_SQL = "update cursors set tx = $4, position = $5 where name = $1 and tx = $2 and position = $3"
HAS_HIDDEN_EVENTS_SQL = (
    "select exists(select from events where tx >= pg_snapshot_xmin(pg_current_snapshot())) as hidden"
)
"""Facts that can't be read yet, since an older transaction is still under way."""
HAS_HELD_EVENTS_SQL = "select exists(select from held) as holding"
POLL_SQL = (
    f"select facts.*, hidden, holding from ({HAS_HIDDEN_EVENTS_SQL}) h cross join ({HAS_HELD_EVENTS_SQL}) o left join ({READ_AFTER_POSITION_SQL}) facts on true"
    " order by tx, position"
)
"""All as of one instant: what the one leaves out, the other tells."""
MIN_POLL_SECONDS = 0.001
MAX_POLL_SECONDS = 0.25
IDLE_POLL_SECONDS = 1.0
BATCH_SIZE = 500
MIN_RETRY_SECONDS = 0.05
MAX_RETRY_SECONDS = 2.0
MAX_CONSECUTIVE_CONFLICTS = 200

Effect = Callable[[DbConnection], Awaitable[object]]
"""Writes on the connection that moves the cursor."""
EventBatchHandler = Callable[[list[EventRow]], Awaitable[Effect | None]]


class DependencyMissing(Exception):
    """A fact can't be taken up yet: what it needs hasn't come. `awaits`: subjects or ids of facts."""

    def __init__(self, *awaits: str) -> None:
        super().__init__(", ".join(awaits))
        self.awaits = awaits


class CheckpointMoved(Exception):
    """Another worker moved this cursor."""


TRANSIENT_ERRORS = (
    *CONNECTION_ERRORS,
    asyncpg.InsufficientResourcesError,
    asyncpg.PostgresSystemError,
    asyncpg.ReadOnlySQLTransactionError,  # a server that became a standby, or whose disk is full
    asyncpg.SerializationError,
    asyncpg.DeadlockDetectedError,
    OutcomeUnknown,
)
"""The surroundings' errors: never parked, always retried."""


async def find_checkpoint(store: EventStore, name: str) -> GlobalPosition | None:
    """How far this follower has come; None when it hasn't begun."""
    row = await store.pool.fetchrow(SELECT_CHECKPOINTS_SQL, [name])
    return row.global_position if row else None


async def get_or_create_checkpoint(store: EventStore, name: str) -> GlobalPosition:
    """Where this follower stands; it begins at the start."""
    return (await _get_or_create_checkpoints(store, [name]))[name]


async def _get_or_create_checkpoints(store: EventStore, names: Sequence[str]) -> dict[str, GlobalPosition]:
    checkpoints = {row["name"]: row.global_position for row in await store.pool.fetch(SELECT_CHECKPOINTS_SQL, names)}
    if missing := [name for name in names if name not in checkpoints]:
        await store.pool.execute(INSERT_CHECKPOINTS_SQL, missing)
    return {name: checkpoints.get(name, START_POSITION) for name in names}


@dataclass(frozen=True, slots=True)
class SubscriptionBatch:
    """From one place of the log to another, for the followers of these names, with the facts between. `holding`: whether
    any reader of this log holds anything back."""

    names: Sequence[str]
    after: GlobalPosition
    last: GlobalPosition
    rows: list[EventRow]
    has_held_events: bool = False


BatchProcessor = Callable[[SubscriptionBatch], Awaitable[None]]
"""Commits what these facts bring, with the cursors. Raises Moved."""


@dataclass(slots=True)
class _Backoff:
    """How much is read at once, and how long to wait before the next look."""

    max_batch_size: int
    batch_size: int
    poll_seconds: float = MIN_POLL_SECONDS
    retry_seconds: float = MIN_RETRY_SECONDS
    conflict_count: int = 0
    checkpoints_read_at: float = 0.0

    async def load_checkpoints(self, target: EventStore, names: Sequence[str]) -> dict[str, GlobalPosition]:
        """Where the cursors stand, and that they were asked for now."""
        self.checkpoints_read_at = monotonic()
        return await _get_or_create_checkpoints(target, names)

    def on_commit(self) -> None:
        """Who could move a cursor knows where it stands."""
        self.checkpoints_read_at = monotonic()
        self.batch_size, self.poll_seconds, self.retry_seconds, self.conflict_count = (
            min(self.max_batch_size, self.batch_size * 2),
            MIN_POLL_SECONDS,
            MIN_RETRY_SECONDS,
            0,
        )

    async def on_conflict(self, conflict: Exception) -> None:
        """Somebody keeps winning: smaller bites. A conflict that doesn't pass is our error."""
        raise_if_cancelled()
        self.batch_size, self.conflict_count = max(1, self.batch_size // 8), self.conflict_count + 1
        if isinstance(conflict, Conflict) and self.conflict_count > MAX_CONSECUTIVE_CONFLICTS:
            raise conflict
        await asyncio.sleep(0.002)

    async def on_transient_error(self) -> None:
        raise_if_cancelled()
        await asyncio.sleep(self.retry_seconds)
        self.retry_seconds = min(self.retry_seconds * 2, MAX_RETRY_SECONDS)

    async def wait_for_events(self, wakeup: asyncio.Event, has_hidden_events: bool) -> bool:
        """Until rung, or a while: one that doubles where facts are hidden. Returns whether to ask for the cursor again."""
        self.retry_seconds = MIN_RETRY_SECONDS
        pause, self.poll_seconds = (
            (self.poll_seconds, min(self.poll_seconds * 2, MAX_POLL_SECONDS))
            if has_hidden_events
            else (IDLE_POLL_SECONDS, MIN_POLL_SECONDS)
        )
        if await wait_for_wakeup(wakeup, pause):
            self.poll_seconds = MIN_POLL_SECONDS
        return monotonic() - self.checkpoints_read_at > IDLE_POLL_SECONDS


async def run_subscription(
    source: EventStore,
    name: str,
    handler: EventBatchHandler,
    *,
    target: EventStore | None = None,
    event_filter: str = ALL_EVENTS_FILTER,
    limit: int = BATCH_SIZE,
    span_name: str | None = None,
    writes_events: bool = True,
) -> None:
    """Hand the log's facts to the handler, in order, from the cursor `name` kept in `target` (default: the log).

    `traced_as`: what the spans are called in which a fact is taken; none where the handler makes its own.
    `writes_facts`: whether effects put facts into the target, for which its other followers are to be woken.
    Ends only by an error of the handler's own, or by a conflict that doesn't pass.
    """
    checkpoint_store = target or source

    async def process_batch(batch: SubscriptionBatch) -> None:
        with trace_each_event(span_name, batch.rows):
            await commit_batch(checkpoint_store, batch, await handler(batch.rows), writes_events)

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
) -> None:
    """The loop: facts are read once for all who stand at the same place. One that stands behind, after a rebuild, takes turns
    with the others until it reaches them."""
    target, wakeup, backoff = target or source, asyncio.Event(), _Backoff(limit, limit)
    checkpoints: dict[str, GlobalPosition] = {}  # first who hasn't had a turn for longest
    for name in names:
        source.subscriptions[target.service, name.partition(":")[0]] = target, name, event_filter
    with _register_wakeup(
        source.own_event_wakeups if event_filter == OWN_PUBLIC_EVENTS_FILTER else source.subscription_wakeups, wakeup
    ):
        while True:
            wakeup.clear()
            try:
                checkpoints = checkpoints or await backoff.load_checkpoints(target, names)
                after = next(iter(checkpoints.values()))
                rows, has_hidden_events, has_held_events = await _poll(source, after, event_filter, backoff.batch_size)
                batch = _build_batch(checkpoints, after, rows, has_held_events)
                has_more = len(rows) >= backoff.batch_size or len(batch.rows) < len(rows)
                if rows:
                    await process_batch(batch)
                    backoff.on_commit()
                checkpoints = {n: p for n, p in checkpoints.items() if p != after} | dict.fromkeys(
                    batch.names, batch.last
                )
                if has_more or min(checkpoints.values()) < batch.last:
                    continue
            except (CheckpointMoved, Conflict) as conflict:
                checkpoints = {}
                await backoff.on_conflict(conflict)
                continue
            except TRANSIENT_ERRORS:
                checkpoints = {}
                await backoff.on_transient_error()
                continue
            if await backoff.wait_for_events(wakeup, has_hidden_events):
                checkpoints = {}  # a rebuild may have set a cursor back


def _build_batch(
    checkpoints: Mapping[str, GlobalPosition], after: GlobalPosition, rows: list[EventRow], has_held_events: bool
) -> SubscriptionBatch:
    """No further than to where the next follower stands, so that they go on together."""
    last = min([rows[-1].global_position, *(p for p in checkpoints.values() if p > after)]) if rows else after
    return SubscriptionBatch(
        [n for n, p in checkpoints.items() if p == after],
        after,
        last,
        [r for r in rows if r.global_position <= last],
        has_held_events,
    )


@contextmanager
def _register_wakeup(wakeups: set[asyncio.Event], wakeup: asyncio.Event) -> Iterator[None]:
    wakeups.add(wakeup)
    try:
        yield
    finally:
        wakeups.discard(wakeup)


async def _poll(
    source: EventStore, after: GlobalPosition, event_filter: str, limit: int
) -> tuple[list[EventRow], bool, bool]:
    """The next facts, whether others are hidden, and whether anything is held back."""
    result_rows = await source.pool.fetch(POLL_SQL % event_filter, *after, limit)
    return [row for row in result_rows if row["id"]], result_rows[0]["hidden"], result_rows[0]["holding"]


async def commit_batch(
    target: EventStore, batch: SubscriptionBatch, effect: Effect | None, writes_events: bool = True
) -> None:
    """One follower's effect and its cursor. Raises Moved."""
    failpoints.reached("follower: before effect")
    async with target.pool.acquire() as connection, _transaction_if_needed(connection, effect):
        if effect:
            await effect(connection)
        failpoints.reached("follower: before cursor")
        if await connection.execute(MOVE_CHECKPOINT_SQL, *batch.names, *batch.after, *batch.last) != "UPDATE 1":
            raise CheckpointMoved
        failpoints.reached("follower: before commit")
    failpoints.reached("follower: committed")
    if effect:
        target.notify_commit(writes_events)


def _transaction_if_needed(connection: DbConnection, effect: Effect | None) -> AbstractAsyncContextManager[Any]:
    """Effect and cursor are committed together; a cursor alone is one statement."""
    return connection.transaction() if effect else nullcontext()
