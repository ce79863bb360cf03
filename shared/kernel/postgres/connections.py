"""How services speak to PostgreSQL, whatever server the operator brings: nobody waits without end, nor makes others wait.

Why: docs/decisions/0024-disable-sequential-scans.md
"""

from typing import TypeVar

import asyncpg

from shared.kernel.postgres.pool import Pool

R = TypeVar("R", bound=asyncpg.Record)

QUERY_TIMEOUT_SECONDS = 60.0
"""Seconds that an answer is waited for: a host may vanish without a word."""
SESSION_SETTINGS = {
    # An open writing transaction delays every reader of the logs in the cluster.
    "idle_in_transaction_session_timeout": "10s",
    "transaction_timeout": "60s",
    # An operator's, if there are any, are for others.
    "statement_timeout": "0",
    "lock_timeout": "0",
    "idle_session_timeout": "0",
    # What a service asks its stores for all the time has an index. The server keeps a plan for as long as it knows nothing
    # new of a table, minutes: one made while the table was small would read all of it, again and again, while it grows.
    "enable_seqscan": "off",
}
DISABLE_TIMEOUTS_SQL = (
    "set idle_in_transaction_session_timeout = 0; set transaction_timeout = 0; set statement_timeout = 0"
)
"""For what may take long by its nature and runs while nobody waits."""
ALLOW_SEQSCAN_SQL = "set local enable_seqscan = on"
"""For what looks at all of a table, within its transaction."""


async def open_pool(dsn: str, size: int, record_class: type[R], **settings: str) -> Pool[R]:
    """Raises at once where the server can't be reached."""

    async def open_connection() -> "asyncpg.Connection[R]":
        return await asyncpg.connect(
            dsn,
            record_class=record_class,
            command_timeout=QUERY_TIMEOUT_SECONDS,
            server_settings={**SESSION_SETTINGS, **settings},
        )

    pool = Pool(size, open_connection)
    async with pool.acquire():
        return pool


async def connect(dsn: str, **settings: str) -> "asyncpg.Connection[asyncpg.Record]":
    """One session of its own, for locks and notices."""
    return await asyncpg.connect(
        dsn, command_timeout=QUERY_TIMEOUT_SECONDS, server_settings={**SESSION_SETTINGS, **settings}
    )
