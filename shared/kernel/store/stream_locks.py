"""Lock streams that a command's decision depends on but that the command does not write.

No other command may write to such a stream until this command has committed. Many commands can hold the shared lock at
once. A writer either waits for all of them, or commits first and forces them to retry.

Why: docs/decisions/0022-lock-streams-that-a-command-only-reads.md
"""

from collections.abc import AsyncIterator, Iterable
from contextlib import asynccontextmanager
from typing import NamedTuple

from shared.kernel.postgres.pool import DbPool, DbPoolOrConnection

SHARED_LOCK_SQL = "select pg_advisory_xact_lock_shared(7162004, hashtext($1))"
EXCLUSIVE_LOCK_SQL = "select pg_advisory_xact_lock(7162004, hashtext($1))"
HAS_NEWER_VERSION_SQL = (
    "select exists(select from unnest($1::text[], $2::int[]) g(stream, version)"
    " join events e on e.stream = g.stream and e.version > g.version)"
)


class StreamLock(NamedTuple):
    """A stream to lock, with the version that the command read.

    `version` is None if the command writes to the stream.
    """

    stream: str
    version: int | None


@asynccontextmanager
async def open_transaction_if_locks_needed(
    pool: DbPool, locks: Iterable[StreamLock]
) -> AsyncIterator[DbPoolOrConnection]:
    """Yield a connection in a transaction if there are locks to hold, because locks last for one transaction.

    Otherwise yield the pool itself.
    """
    if not any(True for _ in locks):
        yield pool
        return
    async with pool.acquire() as connection, connection.transaction():
        yield connection


async def lock_streams_and_check_versions(connection: DbPoolOrConnection, locks: Iterable[StreamLock]) -> bool:
    """Lock the streams until the transaction ends. Return False if any of them has changed since it was read."""
    exclusive_streams = {lock.stream for lock in locks if lock.version is None}
    read_versions = sorted({(lock.stream, lock.version) for lock in locks if lock.version is not None})
    for stream in sorted({lock.stream for lock in locks}):  # a fixed order prevents deadlocks
        await connection.execute(EXCLUSIVE_LOCK_SQL if stream in exclusive_streams else SHARED_LOCK_SQL, stream)
    if not read_versions:
        return True
    return not await connection.fetchval(
        HAS_NEWER_VERSION_SQL, [s for s, _ in read_versions], [v for _, v in read_versions]
    )
