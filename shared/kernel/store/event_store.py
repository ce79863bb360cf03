"""The event store of one service. It only appends and reads; the database itself rejects updates and deletes.

Subscriptions read only transactions that are older than every open one, ordered by (tx, position). Reading by a plain
sequence number would skip events that commit out of order.
"""

import asyncio
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from itertools import compress
from operator import itemgetter
from typing import Any, NamedTuple
from uuid import UUID

import asyncpg

from shared.kernel.postgres.connections import open_pool
from shared.kernel.postgres.pool import DbPoolOrConnection
from shared.kernel.runtime import failpoints
from shared.kernel.runtime.read_batching import ReadBatcher
from shared.kernel.store.append_sql import build_append_query
from shared.kernel.store.awaited_versions import AwaitedVersion, find_reached_versions
from shared.kernel.store.group_commit import GroupCommit
from shared.kernel.store.prefetch import PrefetchHints
from shared.kernel.store.read_sql import READ_EVENTS_BY_SUBJECT_SQL, SELECT_EVENTS_SQL, build_read_query
from shared.kernel.store.security_log import SecurityEntry
from shared.kernel.store.stream_locks import (
    StreamLock,
    lock_streams_and_check_versions,
    open_transaction_if_locks_needed,
)
from shared.kernel.store.worker_duties import WorkerDuties
from shared.telemetry.metrics import EVENT_APPEND_SECONDS_HISTOGRAM
from shared.telemetry.spans import trace_event_store_append

# The subselects hide the values from the planner. Otherwise PostgreSQL plans every poll again once the table has grown.
READ_AFTER_POSITION_SQL = (
    f"{SELECT_EVENTS_SQL} where (tx, position) > ((select $1::xid8), (select $2::bigint))"
    " and tx < pg_snapshot_xmin(pg_current_snapshot()) and %s order by tx, position limit (select $3::bigint)"
)
ALL_EVENTS_FILTER = "true"
INTEGRATION_EVENTS_FILTER = "subject is not null"
OWN_INTEGRATION_EVENTS_FILTER = "subject is not null and origin is null"
READ_STREAM_SQL = f"{SELECT_EVENTS_SQL} where stream = $1 order by version"
READ_STREAMS_SQL = f"{SELECT_EVENTS_SQL} where stream = any((select $1::text[])::text[]) order by version"
FIND_EXISTING_STREAM_SQL = "select stream from events where stream = any($1::text[]) and version = 1 limit 1"
READ_EVENTS_AT_POSITIONS_SQL = (
    f"{SELECT_EVENTS_SQL} where (tx, position) in (select * from unnest($1::xid8[], $2::bigint[]))"
)
SELECT_HEAD_POSITION_SQL = (
    "select tx, position from events where tx < pg_snapshot_xmin(pg_current_snapshot()) and %s"
    " order by tx desc, position desc limit 1"
)
HAS_EVENTS_BEHIND_OPEN_TRANSACTION_SQL = (
    "select exists(select from events where tx >= pg_snapshot_xmin(pg_current_snapshot())) as hidden"
)
"""Tests for committed events that cannot be read yet, because an older transaction is still open."""
HAS_HELD_BACK_EVENTS_SQL = "select exists(select from held) as holding"
POLL_EVENTS_SQL = (
    f"select facts.*, hidden, holding from ({HAS_EVENTS_BEHIND_OPEN_TRANSACTION_SQL}) h cross join ({HAS_HELD_BACK_EVENTS_SQL}) o"
    f" left join ({READ_AFTER_POSITION_SQL}) facts on true order by tx, position"
)
"""SQL that reads a subscription's next events, along with two flags.

- `holding`: the processing of some events has been postponed.
- `hidden`: some committed events cannot be read yet, because an older transaction is still open.

All parts use one database snapshot, so the `hidden` flag cannot miss an event.
"""
POOL_SIZE = 8
NEW_EVENTS_NOTIFY_PAYLOAD = "facts"
"""Notification payload: new events were committed."""
DOMAIN_EVENTS_NOTIFY_PAYLOAD = "domain"
"""Notification payload: only domain events were committed."""
READ_MODELS_CHANGED_NOTIFY_PAYLOAD = "views"
"""Notification payload: only read models changed."""
PERSON_ERASED_NOTIFY_PAYLOAD = "erased"
"""Notification payload: a person was erased."""
DISK_FULL_NOTIFY_PAYLOAD = "disk-full"
"""Notification payload: the database refuses writes for lack of space."""
READER_WAITS_SIGNAL = "reader-waits"


class Conflict(Exception):
    """A version conflict: another writer appended to the stream first, so the command must read and decide again.

    `stream` is the first stream that the command wanted to write, if known.
    """

    stream: str | None = None


class OutcomeUnknown(Exception):
    """The connection was lost during a commit, so the commit may or may not have happened."""


CONFLICT_ERRORS = (asyncpg.UniqueViolationError, asyncpg.SerializationError, asyncpg.DeadlockDetectedError)
CONNECTION_ERRORS = (
    OSError,
    asyncpg.InterfaceError,
    asyncpg.InternalClientError,  # asyncpg sometimes raises this when the server has just closed the session
    asyncpg.PostgresConnectionError,
    asyncpg.OperatorInterventionError,
)


class EventStorePosition(NamedTuple):
    """The position of an event in this service's event store. It leaves the service only inside opaque cursors."""

    tx: int
    position: int


START_POSITION = EventStorePosition(0, 0)


def _make_column_property(name: str) -> Any:
    """Return a property that reads a column.

    Rows are read many times, and `__getattr__` would be seven times slower.
    """
    return property(itemgetter(name))


class EventRow(asyncpg.Record):
    """A stored event, as read from the `events` table."""

    tx: int = _make_column_property("tx")
    position: int = _make_column_property("position")
    id: UUID = _make_column_property("id")
    stream: str = _make_column_property("stream")
    version: int = _make_column_property("version")
    subject: str | None = _make_column_property("subject")
    type: str = _make_column_property("type")
    data: str = _make_column_property("data")
    meta: str = _make_column_property("meta")
    at: datetime = _make_column_property("at")
    origin: str | None = _make_column_property("origin")

    @property
    def global_position(self) -> EventStorePosition:
        return EventStorePosition(self.tx, self.position)

    @property
    def source_service(self) -> str:
        """The service that published this integration event. It is the first part of the stream's name."""
        return self.stream.partition(":")[0]


class NewEventRow(NamedTuple):
    """An event to append. The fields are in the order of EVENT_COLUMNS."""

    id: UUID
    stream: str
    version: int
    subject: str | None
    type: str
    data: str
    meta: str
    at: datetime
    origin: str | None = None

    @property
    def source_service(self) -> str:
        return self.stream.partition(":")[0]


class _PollRequest(NamedTuple):
    after: EventStorePosition
    event_filter: str
    limit: int


class IdempotencyRecord(NamedTuple):
    """The stored response to a command with an Idempotency-Key: the HTTP status and the id of the result."""

    scope: str
    key: str
    body_digest: str
    status: int
    result: str


class EventStoreReadRequest(NamedTuple):
    """Everything that a command reads from the event store in one query.

    - `subjects`: ids, such as application ids. All integration events about them are read.
    - `streams`: the first version to read from each aggregate stream.
    - `key`: the scope and key of the idempotency record to look up.
    """

    subjects: Sequence[str]
    streams: Mapping[str, int]
    key: tuple[str, str] | None = None


@dataclass(frozen=True, slots=True)
class EventAppendBatch:
    """Everything that one command writes atomically.

    It also lists the streams that must be locked, because the command's decision depends on them.
    """

    rows: tuple[NewEventRow, ...]
    idempotency_records: tuple[IdempotencyRecord, ...] = ()
    stream_locks: tuple[StreamLock, ...] = ()
    security_entries: tuple[SecurityEntry, ...] = ()


async def append_event_batches(connection: DbPoolOrConnection, batches: Sequence[EventAppendBatch]) -> None:
    """Append the batches in one statement. Raises Conflict.

    Rows are sorted so that concurrent writers cannot deadlock. If a batch has stream locks, call this inside a
    transaction.
    """
    rows = sorted((r for b in batches for r in b.rows), key=lambda r: (r.stream, r.version))
    idempotency_records, stream_locks = (
        sorted(a for b in batches for a in b.idempotency_records),
        [g for b in batches for g in b.stream_locks],
    )
    try:
        if stream_locks and not await lock_streams_and_check_versions(connection, stream_locks):
            raise Conflict
        security_entries = [entry for batch in batches for entry in batch.security_entries]
        await connection.execute(*build_append_query(rows, idempotency_records, security_entries))
    except CONFLICT_ERRORS:
        raise Conflict from None


class EventStore:
    """One service's event store. It owns the connection pool and wakes waiting readers after each commit.

    `subscriptions` lists the subscriptions in this process that read this store, so that their lag can be measured. A
    key is (subscribing service, kind of subscription). A value is (store that keeps the checkpoint, checkpoint name,
    event filter).

    `change_signals` wake loops that depend on one kind of aggregate, by that kind's `Aggregate.change_signal`.
    """

    def __init__(self, service: str, dsn: str, pool_size: int = POOL_SIZE) -> None:
        self.service, self.dsn, self.pool_size = service, dsn, pool_size
        self.subscription_wakeups, self.reader_wakeups = set[asyncio.Event](), set[asyncio.Event]()
        self.integration_event_wakeups = set[asyncio.Event]()  # for subscriptions that ignore domain events
        self.own_event_wakeups = set[asyncio.Event]()  # for those that also ignore events copied from other services
        self.subscriptions: dict[tuple[str, str], tuple[EventStore, str, str]] = {}
        self.commit_signal, self.pending_notifications = asyncio.Event(), set[str]()
        self.change_signals = defaultdict[str, asyncio.Event](asyncio.Event)
        self.disk_full_notified_at = float("-inf")  # by another process, on the clock of the event loop
        self.duties = WorkerDuties(service, dsn)
        self.prefetch_hints = PrefetchHints()
        self._read_batcher = ReadBatcher(self._fetch_events_for_read_requests)
        self._poll_batcher = ReadBatcher(self._run_distinct_polls)
        self.awaited_versions = ReadBatcher[AwaitedVersion, set[AwaitedVersion]](
            lambda awaited: find_reached_versions(self.pool, awaited)
        )
        self._append_timer = EVENT_APPEND_SECONDS_HISTOGRAM.labels(service)
        self.group_commit = GroupCommit(self._commit_batches_together)

    async def open(self, **settings: str) -> EventStore:
        default_settings = {"search_path": "public, views", "application_name": self.service}
        self.pool = await open_pool(self.dsn, self.pool_size, EventRow, **default_settings, **settings)
        return self

    async def close(self) -> None:
        await self.group_commit.wait_for_queued_writes()
        await self.pool.close()

    def notify_commit(
        self, has_new_events: bool = True, only_copies: bool = False, only_domain_events: bool = False
    ) -> None:
        """Wake the tasks that wait for a commit. Other processes are notified too, if LISTEN/NOTIFY is running.

        Pass `has_new_events=False` if only read models changed.
        """
        payload = DOMAIN_EVENTS_NOTIFY_PAYLOAD if only_domain_events else NEW_EVENTS_NOTIFY_PAYLOAD
        self.pending_notifications.add(payload if has_new_events else READ_MODELS_CHANGED_NOTIFY_PAYLOAD)
        self.commit_signal.set()
        self.wake_waiting_readers(has_new_events, only_copies, only_domain_events)

    def wake_aggregate_watchers(self, signal: str) -> None:
        """Wake the background loops that wait for a change to one kind of aggregate.

        `signal` is a key of `change_signals`. Other processes are notified too, if LISTEN/NOTIFY is running.
        """
        self.pending_notifications.add(signal)
        self.commit_signal.set()
        self.change_signals[signal].set()

    def hurry_read_models(self) -> None:
        """Shorten the pause between the projections' batches, in every process, because a reader waits for them."""
        self.wake_aggregate_watchers(READER_WAITS_SIGNAL)

    def wake_waiting_readers(
        self, has_new_events: bool = True, only_copies: bool = False, only_domain_events: bool = False
    ) -> None:
        """Wake this process's waiting readers after a commit, and the subscriptions that read its kind of events."""
        wakeups = set(self.reader_wakeups)
        if has_new_events:
            wakeups |= self.subscription_wakeups
        if has_new_events and not only_domain_events:
            wakeups |= self.integration_event_wakeups
            wakeups.update(() if only_copies else self.own_event_wakeups)
        for wakeup in wakeups:
            wakeup.set()

    async def append(self, batch: EventAppendBatch) -> None:
        """Commit one command's events, in one transaction with those of concurrent commands.

        Raises Conflict, or OutcomeUnknown if the connection was lost during the commit.
        """
        with trace_event_store_append(batch.rows), self._append_timer.time():
            await self.group_commit.write(batch)

    async def _commit_batches_together(self, group: list[EventAppendBatch]) -> list[Exception | None]:
        """Commit the event batches of several commands together.

        If several batches write the same stream version, the first wins and the others get a conflict.
        """
        claimed_versions, is_winner = set[tuple[str, int]](), list[bool]()
        for batch in group:
            versions = [(row.stream, row.version) for row in batch.rows]
            is_winner.append(claimed_versions.isdisjoint(versions))
            claimed_versions.update(versions if is_winner[-1] else ())
        errors = iter(await self._commit_batches_splitting_on_failure([*compress(group, is_winner)]))
        self.notify_commit(only_domain_events=not any(row.subject for batch in group for row in batch.rows))
        return [next(errors) if tried else Conflict() for tried in is_winner]

    async def _commit_batches_splitting_on_failure(self, batches: list[EventAppendBatch]) -> list[Exception | None]:
        """Commit all batches in one statement.

        If that definitely failed, retry each half, so one bad batch blocks no other.
        """
        error, half = await self._commit(batches), len(batches) // 2
        if error and half and not isinstance(error, OutcomeUnknown):
            return await self._commit_batches_splitting_on_failure(
                batches[:half]
            ) + await self._commit_batches_splitting_on_failure(batches[half:])
        return [error] * len(batches)

    async def _commit(self, batches: list[EventAppendBatch]) -> Exception | None:
        try:
            failpoints.trigger_test_failpoint("append: before commit")
            async with open_transaction_if_locks_needed(
                self.pool, [g for b in batches for g in b.stream_locks]
            ) as connection:
                await append_event_batches(connection, batches)
            failpoints.trigger_test_failpoint("append: committed")
        except CONNECTION_ERRORS as lost:
            return OutcomeUnknown(type(lost).__name__)
        except Exception as error:
            return error
        return None

    async def read_events_after_position(
        self, after: EventStorePosition, event_filter: str = ALL_EVENTS_FILTER, limit: int = 500
    ) -> list[EventRow]:
        return await self.pool.fetch(READ_AFTER_POSITION_SQL % event_filter, *after, limit)

    async def poll_events(
        self, after: EventStorePosition, event_filter: str, limit: int
    ) -> tuple[list[EventRow], bool, bool]:
        """Return a subscription's next events, and the flags `hidden` and `holding` of POLL_EVENTS_SQL.

        The loops that copy this service's events to each of the others wake together, so they share one query.
        """
        request = _PollRequest(after, event_filter, limit)
        is_shared = event_filter == OWN_INTEGRATION_EVENTS_FILTER
        rows = (await (self._poll_batcher.read(request) if is_shared else self._run_distinct_polls([request])))[request]
        return [row for row in rows if row["id"]], rows[0]["hidden"], rows[0]["holding"]

    async def _run_distinct_polls(self, requests: Sequence[_PollRequest]) -> dict[_PollRequest, list[EventRow]]:
        return {r: await self.pool.fetch(POLL_EVENTS_SQL % r.event_filter, *r.after, r.limit) for r in set(requests)}

    async def read_stream(self, stream: str) -> list[EventRow]:
        return await self.pool.fetch(READ_STREAM_SQL, stream)

    async def read_streams(self, streams: Iterable[str]) -> list[EventRow]:
        return await self.pool.fetch(READ_STREAMS_SQL, list(streams))

    async def read_integration_events_for_subjects(self, subjects: Iterable[str]) -> list[EventRow]:
        """Return the stored integration events about these subjects (such as applications), in any order."""
        return await self.pool.fetch(READ_EVENTS_BY_SUBJECT_SQL, list(subjects))

    async def read_events_for_command(
        self, read_request: EventStoreReadRequest
    ) -> tuple[dict[str, list[EventRow]], IdempotencyRecord | None]:
        """Read in one query everything that a command needs.

        Return the events of each requested stream and subject (such as an application), sorted by version, and the
        idempotency record if there is one. A stream and a subject may have the same name, as an act's do.
        """
        matches, idempotency_records = await self._read_batcher.read(read_request)
        rows = {name: [row for row in matches.get(name, ()) if row.subject] for name in read_request.subjects}
        for stream, since in read_request.streams.items():
            rows[stream] = [row for row in matches.get(stream, ()) if row.version >= since and not row.subject]
        return rows, idempotency_records.get(read_request.key) if read_request.key else None

    async def _fetch_events_for_read_requests(
        self, read_requests: Sequence[EventStoreReadRequest]
    ) -> tuple[dict[str, list[EventRow]], dict[tuple[str, str], IdempotencyRecord]]:
        subjects: set[str] = set()
        since: dict[str, int] = {}
        for read_request in read_requests:
            subjects.update(read_request.subjects)
            for stream, version in read_request.streams.items():
                since[stream] = min(version, since.get(stream, version))
        matches = await self.pool.fetch(
            *build_read_query(subjects, since, [read_request.key for read_request in read_requests if read_request.key])
        )
        rows: dict[str, list[EventRow]] = {}
        idempotency_records: dict[tuple[str, str], IdempotencyRecord] = {}
        for row in sorted(matches, key=itemgetter("version")):
            if row.id is None:
                idempotency_records[row.stream, row.type] = IdempotencyRecord(
                    row.stream, row.type, row.meta, row.version, row.data
                )
            else:
                rows.setdefault(row.subject or row.stream, []).append(row)
        return rows, idempotency_records

    async def find_existing_stream(self, streams: Iterable[str]) -> str | None:
        """Return one of these streams that already has events, or None."""
        existing_stream: str | None = await self.pool.fetchval(FIND_EXISTING_STREAM_SQL, list(streams))
        return existing_stream

    async def read_events_at_positions(self, positions: Sequence[EventStorePosition]) -> list[EventRow]:
        return (
            await self.pool.fetch(
                READ_EVENTS_AT_POSITIONS_SQL, [p.tx for p in positions], [p.position for p in positions]
            )
            if positions
            else []
        )

    async def get_head_position(self, event_filter: str = ALL_EVENTS_FILTER) -> EventStorePosition:
        row = await self.pool.fetchrow(SELECT_HEAD_POSITION_SQL % event_filter)
        return row.global_position if row else START_POSITION
