"""Insert other services' events into the event store: all at once, or one by one if any of them is rejected."""

from collections.abc import Sequence
from contextlib import suppress

import asyncpg

from shared.kernel.postgres.pool import DbConnection
from shared.kernel.store.append_sql import EVENT_COLUMNS, UNNEST_EVENTS_SQL
from shared.kernel.store.event_store import NewEventRow
from shared.telemetry.metrics import record_event_delivery_delay

INSERT_EVENT_COPIES_SQL = f"insert into events({EVENT_COLUMNS}) {UNNEST_EVENTS_SQL} on conflict do nothing"
SELECT_CONFLICTING_EVENTS_SQL = (
    "select stream, version from unnest($1::uuid[], $2::text[], $3::int[]) n(id, stream, version)"
    " where not exists (select from events e where (e.stream, e.version, e.id) = (n.stream, n.version, n.id))"
)
LOCK_EVENT_COPYING_SQL = "select pg_advisory_xact_lock(7162002)"
"""SQL that takes a lock before other services' events are inserted.

The lock keeps the events in order when two workers insert the same ones.
"""
POISON_RECORD_ERRORS = (asyncpg.DataError, asyncpg.IntegrityConstraintViolationError)
"""Errors caused by the record's content. A retry would fail again."""


class ReceivedEventConflictsWithHistory(Exception):
    """A received event conflicts with the stored ones.

    Either its stream already has a different event at that version, or the same event is stored with a different
    version.
    """


async def insert_valid_events(connection: DbConnection, rows: Sequence[NewEventRow]) -> dict[int, str]:
    """Insert the events that can be stored, and return the reason for each rejected one by its index.

    Call this inside a transaction.
    """
    if not rows:
        return {}
    # lock first: a rollback to the savepoint would release a later lock
    await connection.execute(f"{LOCK_EVENT_COPYING_SQL}; savepoint together")
    with suppress(ReceivedEventConflictsWithHistory, *POISON_RECORD_ERRORS):
        await insert_events_from_other_services(connection, rows)
        return {}
    await connection.execute("rollback to together")
    reasons = {index: await _try_insert_event(connection, row) for index, row in enumerate(rows)}
    return {index: reason for index, reason in reasons.items() if reason}


async def insert_events_from_other_services(connection: DbConnection, rows: Sequence[NewEventRow]) -> None:
    """Insert other services' events unchanged, skipping duplicates.

    Raises ReceivedEventConflictsWithHistory if they conflict with stored events.
    """
    columns = list(zip(*rows, strict=True))
    status = await connection.execute(INSERT_EVENT_COPIES_SQL, *columns)
    if int(status.split()[2]) == len(rows):  # redelivered events would distort the delivery metric
        record_event_delivery_delay((row.origin or "", row.at) for row in rows)
    elif forks := await connection.fetch(SELECT_CONFLICTING_EVENTS_SQL, *columns[:3]):
        raise ReceivedEventConflictsWithHistory(", ".join(f"{f['stream']}@{f['version']}" for f in forks))


async def _try_insert_event(connection: DbConnection, row: NewEventRow) -> str | None:
    try:
        async with connection.transaction():
            await insert_events_from_other_services(connection, [row])
    except ReceivedEventConflictsWithHistory as forked:
        return f"another event has the same stream version or id: {forked}"
    except POISON_RECORD_ERRORS as error:
        return (
            f"the event store rejected it: {type(error).__name__}"  # omit the error's message: it may quote the record
        )
    return None
