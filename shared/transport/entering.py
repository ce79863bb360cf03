"""How others' facts enter a log: together, or one by one when something among them can't."""

from collections.abc import Sequence
from contextlib import suppress

import asyncpg

from shared.kernel.appending import COLUMNS, ROWS
from shared.kernel.log import NewRow
from shared.kernel.pool import DbConnection
from shared.telemetry.metrics import delivered

COPY = f"insert into events({COLUMNS}) {ROWS} on conflict do nothing"
FORKS = (
    "select stream, version from unnest($1::uuid[], $2::text[], $3::int[]) n(id, stream, version)"
    " where not exists (select from events e where (e.stream, e.version, e.id) = (n.stream, n.version, n.id))"
)
COPY_LOCK = "select pg_advisory_xact_lock(7162002)"
"""Before the first write, so that two copiers of the same rows can't mix the log's order."""
POISON = (asyncpg.DataError, asyncpg.IntegrityConstraintViolationError)
"""What lies in the record itself: it would fail again."""


class Forked(Exception):
    """The same place in a stream holds another fact, or the same fact stands in another place: two histories."""


async def enter(connection: DbConnection, rows: Sequence[NewRow]) -> dict[int, str]:
    """Append what can enter the log; returns why the others can't, by their index. Within the caller's transaction."""
    if not rows:
        return {}
    await connection.execute(f"{COPY_LOCK}; savepoint together")  # in this order: a rollback would let go of the lock
    with suppress(Forked, *POISON):
        await copy(connection, rows)
        return {}
    await connection.execute("rollback to together")
    reasons = {index: await _refusal(connection, row) for index, row in enumerate(rows)}
    return {index: reason for index, reason in reasons.items() if reason}


async def copy(connection: DbConnection, rows: Sequence[NewRow]) -> None:
    """Append others' facts verbatim; what is there already is there. Raises Forked when another fact has the place."""
    columns = list(zip(*rows, strict=True))
    done = await connection.execute(COPY, *columns)
    if int(done.split()[2]) == len(rows):  # of facts that come again the delivery says nothing
        delivered((row.origin or "", row.at) for row in rows)
    elif forks := await connection.fetch(FORKS, *columns[:3]):
        raise Forked(", ".join(f"{f['stream']}@{f['version']}" for f in forks))


async def _refusal(connection: DbConnection, row: NewRow) -> str | None:
    try:
        async with connection.transaction():
            await copy(connection, [row])
    except Forked as forked:
        return f"another fact has its place or its id: {forked}"
    except POISON as error:
        return f"the log can't hold it: {type(error).__name__}"  # the message may quote it
    return None
