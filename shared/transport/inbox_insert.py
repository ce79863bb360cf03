"""How others' facts enter a log: together, or one by one when something among them can't."""

from collections.abc import Sequence
from contextlib import suppress

import asyncpg

from shared.kernel.postgres.pool import DbConnection
from shared.kernel.store.append_sql import EVENT_COLUMNS, UNNEST_EVENTS_SQL
from shared.kernel.store.event_store import NewEventRow
from shared.telemetry.metrics import observe_delivery

INSERT_COPIES_SQL = f"insert into events({EVENT_COLUMNS}) {UNNEST_EVENTS_SQL} on conflict do nothing"
SELECT_DIVERGED_SQL = (
    "select stream, version from unnest($1::uuid[], $2::text[], $3::int[]) n(id, stream, version)"
    " where not exists (select from events e where (e.stream, e.version, e.id) = (n.stream, n.version, n.id))"
)
COPY_LOCK_SQL = "select pg_advisory_xact_lock(7162002)"
"""Before the first write, so that two copiers of the same rows can't mix the log's order."""
POISON_ERRORS = (asyncpg.DataError, asyncpg.IntegrityConstraintViolationError)
"""What lies in the record itself: it would fail again."""


class HistoryDiverged(Exception):
    """The same place in a stream holds another fact, or the same fact stands in another place: two histories."""


async def insert_valid_events(connection: DbConnection, rows: Sequence[NewEventRow]) -> dict[int, str]:
    """Append what can enter the log; returns why the others can't, by their index. Within the caller's transaction."""
    if not rows:
        return {}
    await connection.execute(
        f"{COPY_LOCK_SQL}; savepoint together"
    )  # in this order: a rollback would let go of the lock
    with suppress(HistoryDiverged, *POISON_ERRORS):
        await insert_copies(connection, rows)
        return {}
    await connection.execute("rollback to together")
    reasons = {index: await _try_insert(connection, row) for index, row in enumerate(rows)}
    return {index: reason for index, reason in reasons.items() if reason}


async def insert_copies(connection: DbConnection, rows: Sequence[NewEventRow]) -> None:
    """Append others' facts verbatim; what is there already is there. Raises Forked when another fact has the place."""
    columns = list(zip(*rows, strict=True))
    status = await connection.execute(INSERT_COPIES_SQL, *columns)
    if int(status.split()[2]) == len(rows):  # of facts that come again the delivery says nothing
        observe_delivery((row.origin or "", row.at) for row in rows)
    elif forks := await connection.fetch(SELECT_DIVERGED_SQL, *columns[:3]):
        raise HistoryDiverged(", ".join(f"{f['stream']}@{f['version']}" for f in forks))


async def _try_insert(connection: DbConnection, row: NewEventRow) -> str | None:
    try:
        async with connection.transaction():
            await insert_copies(connection, [row])
    except HistoryDiverged as forked:
        return f"another fact has its place or its id: {forked}"
    except POISON_ERRORS as error:
        return f"the log can't hold it: {type(error).__name__}"  # the message may quote it
    return None
