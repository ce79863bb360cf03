"""Find PostgreSQL connections that have gone silent, for example after a failover, and end them on both sides.

A timeout cannot tell a dead connection from a slow query. When a response is overdue, the watchdog therefore asks the
server about that session over a new connection. A session that is working or waiting for a lock is left alone.

Why: docs/decisions/0037-ask-the-server-about-silent-connections.md
"""

import asyncio
import logging
from contextvars import Context
from dataclasses import dataclass, field
from functools import partial
from itertools import cycle
from time import monotonic
from typing import Any
from weakref import WeakSet

import asyncpg

from shared.kernel.postgres.connecting import connect_with_overlapping_attempts
from shared.kernel.postgres.watched_connection import CONNECTION_ERRORS, ServerSession, WatchedConnection
from shared.telemetry.log import log

CHECK_INTERVAL_SECONDS = 1.0
CHECKS_PER_PING = 3
QUERY_OVERDUE_AFTER_SECONDS = 1.5
"""The watchdog asks the server about a query that takes longer than this, and pings a connection that is idle for longer."""
STALLED_CONNECTION_OBSERVATION_SECONDS = 1.0
"""How long both sides must be seen waiting for each other before a connection counts as dead."""
INSPECTION_QUERY_TIMEOUT_SECONDS = 3.0
FORGET_ABANDONED_SESSION_AFTER_SECONDS = 600.0
"""How long to keep trying to end the server session of a dead connection. After that, TCP keepalive has ended it."""
INSPECTION_SESSION_SETTINGS = {"application_name": "watchdog", "idle_session_timeout": "30s"}

_OWN_SESSIONS_SQL = (
    "from unnest($1::int[], $2::timestamptz[]) own(pid, backend_start) join pg_stat_activity using (pid, backend_start)"
)
SELECT_SESSION_STATES_SQL = (
    f"select pid, wait_event_type = 'Client' as waits_for_client, state_change {_OWN_SESSIONS_SQL}"
)
END_SESSIONS_SQL = f"select pg_terminate_backend(pid) {_OWN_SESSIONS_SQL}"


@dataclass
class _WatchedDatabase:
    """The watched connections that share a DSN.

    They have the same database role, which may inspect and end its own sessions.
    """

    dsn: str
    connections: WeakSet[WatchedConnection] = field(default_factory=WeakSet)
    abandoned_at: dict[ServerSession, float] = field(default_factory=dict)
    inspection: asyncio.Task[None] | None = None

    def list_connections_with_overdue_query(self) -> list[WatchedConnection]:
        limit = monotonic() - QUERY_OVERDUE_AFTER_SECONDS
        return [c for c in self.connections if c.waiting_since and c.waiting_since < limit and not c.is_closed()]

    def forget_closed_connections_and_old_sessions(self) -> None:
        self.connections -= {c for c in self.connections if c.is_closed()}
        limit = monotonic() - FORGET_ABANDONED_SESSION_AFTER_SECONDS
        self.abandoned_at = {session: at for session, at in self.abandoned_at.items() if at > limit}


class _Watchdog:
    """Checks all PostgreSQL connections of one event loop every second, and stops when none is left."""

    def __init__(self, loop: asyncio.AbstractEventLoop) -> None:
        self._loop = loop
        self._databases: dict[str, _WatchedDatabase] = {}
        self._is_ping_due = cycle(check == 0 for check in range(CHECKS_PER_PING))
        loop.call_later(CHECK_INTERVAL_SECONDS, self._check_connections, context=Context())

    def watch_connection(self, dsn: str, connection: WatchedConnection) -> None:
        database = self._databases.setdefault(dsn, _WatchedDatabase(dsn))
        database.connections.add(connection)
        connection.on_abandoned = partial(_remember_abandoned_session, dsn)

    def remember_abandoned_session(self, dsn: str, session: ServerSession) -> None:
        self._databases.setdefault(dsn, _WatchedDatabase(dsn)).abandoned_at[session] = monotonic()

    def _check_connections(self) -> None:
        """Run one round of checks for dead connections, and schedule the next round.

        Inspect each database that has an overdue query or a session to end. Every few rounds, ping the connection that is
        idle longest.
        """
        for database in [*self._databases.values()]:
            database.forget_closed_connections_and_old_sessions()
            if database.inspection:
                continue
            if database.abandoned_at or database.list_connections_with_overdue_query():
                database.inspection = self._loop.create_task(self._end_dead_connections_and_their_sessions(database))
            elif not database.connections:
                del self._databases[database.dsn]
        if next(self._is_ping_due) and (unused := self._list_idle_connections_to_ping()):
            min(unused, key=lambda connection: connection.last_used_at).start_ping()
        if self._databases:
            self._loop.call_later(CHECK_INTERVAL_SECONDS, self._check_connections)
        elif _WATCHDOG_BY_LOOP.get(self._loop) is self:
            del _WATCHDOG_BY_LOOP[self._loop]

    def _list_idle_connections_to_ping(self) -> list[WatchedConnection]:
        limit = monotonic() - QUERY_OVERDUE_AFTER_SECONDS
        return [
            c
            for database in self._databases.values()
            for c in database.connections
            if c.waiting_since is None and c.last_used_at < limit and not (c.is_closed() or c.is_in_transaction())
        ]

    async def _end_dead_connections_and_their_sessions(self, database: _WatchedDatabase) -> None:
        """Close the dead connections to one database, and end their sessions on the server to release their locks."""
        inspector = None
        try:
            inspector = await connect_with_overlapping_attempts(partial(_open_inspection_connection, database.dsn))
            await inspector.execute("set role none")  # sessions belong to the role that logged in
            if dead := await _find_dead_connections(inspector, database.list_connections_with_overdue_query()):
                log("database-connections-dead", level=logging.WARNING, count=len(dead))
                self._close_dead_and_idle_connections(dead)
            if sessions := [*database.abandoned_at]:
                await inspector.execute(END_SESSIONS_SQL, *zip(*sessions, strict=True))
                database.abandoned_at = {s: at for s, at in database.abandoned_at.items() if s not in sessions}
        except CONNECTION_ERRORS:
            pass  # The server is still away. The next check tries again.
        finally:
            database.inspection = None
            if inspector:
                inspector.terminate()

    def _close_dead_and_idle_connections(self, dead: list[WatchedConnection]) -> None:
        """Close the dead connections and all idle pooled connections, which have probably died too.

        Idle connections outside a pool are pinged instead.
        """
        spare = [c for database in self._databases.values() for c in database.connections if c.is_idle_in_pool]
        for connection in (*dead, *spare):
            connection.abandon()
        for connection in self._list_idle_connections_to_ping():
            connection.start_ping()


_WATCHDOG_BY_LOOP: dict[asyncio.AbstractEventLoop, _Watchdog] = {}


async def open_watched_connection(dsn: str, **options: Any) -> WatchedConnection:
    """Open a database connection that is monitored, so that its queries fail quickly if the server stops responding.

    `options` go to `asyncpg.connect`.
    """

    async def connect() -> WatchedConnection:
        connection: WatchedConnection = await asyncpg.connect(dsn, connection_class=WatchedConnection, **options)
        await connection.identify_server_session()
        return connection

    connection = await connect_with_overlapping_attempts(connect)
    _get_watchdog().watch_connection(dsn, connection)
    return connection


def _get_watchdog() -> _Watchdog:
    loop = asyncio.get_running_loop()
    if loop not in _WATCHDOG_BY_LOOP:
        _WATCHDOG_BY_LOOP[loop] = _Watchdog(loop)
    return _WATCHDOG_BY_LOOP[loop]


def _remember_abandoned_session(dsn: str, session: ServerSession) -> None:
    _get_watchdog().remember_abandoned_session(dsn, session)


async def _open_inspection_connection(dsn: str) -> asyncpg.Connection[asyncpg.Record]:
    return await asyncpg.connect(
        dsn, command_timeout=INSPECTION_QUERY_TIMEOUT_SECONDS, server_settings=INSPECTION_SESSION_SETTINGS
    )


async def _find_dead_connections(
    inspector: asyncpg.Connection[asyncpg.Record], overdue: list[WatchedConnection]
) -> list[WatchedConnection]:
    """Return the connections with an overdue query that are dead: the server is not running it, and no data is moving.

    The state is observed twice, because a response may be in transit during a single observation.
    """
    before = await _observe_stalled_connections(inspector, overdue)
    if not before:
        return []
    await asyncio.sleep(STALLED_CONNECTION_OBSERVATION_SECONDS)
    after = await _observe_stalled_connections(inspector, [*before])
    return [connection for connection, state in after.items() if state == before[connection]]


async def _observe_stalled_connections(
    inspector: asyncpg.Connection[asyncpg.Record], connections: list[WatchedConnection]
) -> dict[WatchedConnection, object]:
    """Find the connections that await a response although their server session is idle or gone.

    For each, return when the session last changed its state and a snapshot of the connection's network activity. If
    neither changes between two calls, the connection is dead.
    """
    if not connections:
        return {}
    rows = await inspector.fetch(SELECT_SESSION_STATES_SQL, *zip(*(c.session for c in connections), strict=True))
    working = {row["pid"] for row in rows if not row["waits_for_client"]}
    state_changed_at = {row["pid"]: row["state_change"] for row in rows}
    return {
        c: (state_changed_at.get(c.session.pid), c.measure_network_activity())
        for c in connections
        if c.waiting_since and c.session.pid not in working
    }
