"""Open PostgreSQL connections with settings that work on any server an operator provides.

The timeouts ensure that a service neither waits forever nor blocks others forever.

Why: docs/decisions/0024-disable-sequential-scans.md
"""

from functools import partial

import asyncpg

from shared.kernel.postgres.pool import DatabaseConnectionPool
from shared.kernel.postgres.watchdog import open_watched_connection
from shared.kernel.postgres.watched_connection import WatchedConnection

QUERY_TIMEOUT_SECONDS = 60.0
"""How long to wait for a query's response. The watchdog ends a dead connection much sooner, once the server is back."""
SESSION_SETTINGS = {
    # An open writing transaction delays every subscription in the PostgreSQL cluster.
    "idle_in_transaction_session_timeout": "10s",
    "transaction_timeout": "60s",
    # Override any timeouts that the operator has set for other applications.
    "statement_timeout": "0",
    "lock_timeout": "0",
    "idle_session_timeout": "0",
    # Let the server end the session, and free its locks, when the client's machine has disappeared.
    "tcp_keepalives_idle": "10",
    "tcp_keepalives_interval": "5",
    "tcp_keepalives_count": "4",
    # Keepalive does not start while a response or a notification is unacknowledged. TCP would resend it for 15 minutes.
    "tcp_user_timeout": "30s",
    # Every frequent query has an index. PostgreSQL keeps a plan until the table's statistics change, which takes
    # minutes. A plan made while the table was small would keep scanning all of it as it grows.
    "enable_seqscan": "off",
    # A cached plan overestimates its rows, so on a large table PostgreSQL would compile even a query that reads none.
    "jit": "off",
}
DISABLE_TIMEOUTS_SQL = (
    "set idle_in_transaction_session_timeout = 0; set transaction_timeout = 0; set statement_timeout = 0"
)
"""Disables the timeouts for maintenance work that is slow by nature and blocks no user."""
ALLOW_SEQSCAN_SQL = "set local enable_seqscan = on"
"""Allows sequential scans in the current transaction, for queries that read a whole table."""


async def open_pool[RecordT: asyncpg.Record](
    dsn: str, size: int, record_class: type[RecordT], **settings: str
) -> DatabaseConnectionPool[RecordT]:
    """Open a connection pool. The first connection is made at once, so an unreachable server raises here."""
    pool = DatabaseConnectionPool[RecordT](size, partial(_open_connection, dsn, record_class, settings))
    async with pool.acquire():
        return pool


async def connect(dsn: str, **settings: str) -> WatchedConnection:
    """Open a dedicated connection outside the pool, for advisory locks and notifications."""
    return await _open_connection(dsn, asyncpg.Record, settings)


async def _open_connection(dsn: str, record_class: type[asyncpg.Record], settings: dict[str, str]) -> WatchedConnection:
    """Refuse a standby. After a switchover, a connection to it would stay open when the address moves to the new primary."""
    try:
        return await open_watched_connection(
            dsn,
            record_class=record_class,
            command_timeout=QUERY_TIMEOUT_SECONDS,
            max_cached_statement_lifetime=0,  # PostgreSQL plans a newly prepared statement anew for its first five calls.
            server_settings={**SESSION_SETTINGS, **settings},
            target_session_attrs="primary",
        )
    except asyncpg.TargetServerAttributeNotMatched:
        raise ConnectionRefusedError(
            "the PostgreSQL server is a standby; POSTGRES_HOST must lead to the primary"
        ) from None
