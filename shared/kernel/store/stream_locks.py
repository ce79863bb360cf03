"""What a command was decided on without writing to it: nobody else may write there before the command has committed.

Many stand on a stream side by side; whoever writes to it waits for them and comes after all of them, or comes first and has
them decide again.

Why: docs/decisions/0022-lock-streams-that-a-command-only-reads.md
"""

from collections.abc import AsyncIterator, Iterable
from contextlib import asynccontextmanager
from typing import NamedTuple

from shared.kernel.postgres.pool import DbPool, Queryable

SHARED_LOCK_SQL = "select pg_advisory_xact_lock_shared(7162004, hashtext($1))"
EXCLUSIVE_LOCK_SQL = "select pg_advisory_xact_lock(7162004, hashtext($1))"
HAS_NEWER_VERSION_SQL = (
    "select exists(select from unnest($1::text[], $2::int[]) g(stream, version)"
    " join events e on e.stream = g.stream and e.version > g.version)"
)


class StreamLock(NamedTuple):
    """A stream as a command found it; `version` None where the command writes to it itself."""

    stream: str
    version: int | None


@asynccontextmanager
async def transaction_for_locks(pool: DbPool, locks: Iterable[StreamLock]) -> AsyncIterator[Queryable]:
    """What to append on: locks last as long as a transaction, and only where there are grounds is one needed."""
    if not any(True for _ in locks):
        yield pool
        return
    async with pool.acquire() as connection, connection.transaction():
        yield connection


async def lock_and_check_versions(connection: Queryable, locks: Iterable[StreamLock]) -> bool:
    """Lock the grounds until the transaction ends; False when somebody wrote to one since it was read."""
    exclusive_streams = {lock.stream for lock in locks if lock.version is None}
    read_versions = sorted({(lock.stream, lock.version) for lock in locks if lock.version is not None})
    for stream in sorted({lock.stream for lock in locks}):  # in one order, so that nobody waits for each other
        await connection.execute(EXCLUSIVE_LOCK_SQL if stream in exclusive_streams else SHARED_LOCK_SQL, stream)
    if not read_versions:
        return True
    return not await connection.fetchval(
        HAS_NEWER_VERSION_SQL, [s for s, _ in read_versions], [v for _, v in read_versions]
    )
