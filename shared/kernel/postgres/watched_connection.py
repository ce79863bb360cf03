"""A PostgreSQL connection that records what the watchdog needs to tell a dead connection from a slow query."""

import asyncio
import fcntl
import termios
from collections.abc import Callable, Collection, Coroutine
from contextlib import suppress
from datetime import datetime
from functools import wraps
from time import monotonic
from typing import Any, NamedTuple

import asyncpg

CLOSE_TIMEOUT_SECONDS = 3.0
CONNECTION_ERRORS = (OSError, asyncpg.PostgresError, asyncpg.InterfaceError, asyncpg.InternalClientError)
"""What a request can raise when its connection or the server is gone."""
PING_SQL = "select 'ping'"
IDENTIFY_SESSION_SQL = "select pid, backend_start from pg_stat_get_activity(pg_backend_pid())"
FIRST_CUSTOM_TYPE_OID = 10_000
"""Types with a lower id are built in, and the same in every database."""

_built_in_types_by_oids = dict[frozenset[int], Any]()


class ServerSession(NamedTuple):
    """The PostgreSQL server session that belongs to a client connection.

    The start time is needed because process ids are reused.
    """

    pid: int
    started_at: datetime


class _ByteCountingProtocol(asyncio.Protocol):
    """Passes everything on to asyncpg's protocol, and counts the received bytes."""

    def __init__(self, protocol: asyncio.Protocol) -> None:
        self._protocol, self.received_bytes = protocol, 0

    def data_received(self, data: bytes) -> None:
        self.received_bytes += len(data)
        self._protocol.data_received(data)

    def connection_lost(self, exc: Exception | None) -> None:
        self._protocol.connection_lost(exc)

    def pause_writing(self) -> None:
        self._protocol.pause_writing()

    def resume_writing(self) -> None:
        self._protocol.resume_writing()


def _wrap_to_track_waiting_time(method: Callable[..., Coroutine[Any, Any, Any]]) -> Any:
    """Wrap a method of asyncpg's connection to record when the connection began waiting for the server."""

    @wraps(method)
    async def call_and_track_waiting_time(self: WatchedConnection, *args: Any, **kwargs: Any) -> Any:
        while self.ping and self.ping is not asyncio.current_task():
            await asyncio.wait([self.ping])
        if self.waiting_since is not None:  # asyncpg calls its own public methods, for example to look up a type
            return await method(self, *args, **kwargs)
        self.waiting_since = monotonic()
        try:
            return await method(self, *args, **kwargs)
        except BaseException as error:
            self.was_interrupted |= isinstance(error, TimeoutError | asyncio.CancelledError)
            if self.is_closed():
                self.abandon()
            raise
        finally:
            self.waiting_since, self.last_used_at = None, monotonic()

    return call_and_track_waiting_time


class WatchedConnection(asyncpg.Connection):
    """An asyncpg connection that the watchdog can observe, ping and abandon. Cursors and COPY are not observed.

    - `waiting_since`: when the current request began, or None if there is none.
    - `was_interrupted`: True if a request was given up before its response came.
    - `is_idle_in_pool`: True while the connection lies unused in a pool, where it can be closed without harm.
    - `ping`: the watchdog's running ping. A request waits for it, because a connection does one thing at a time.
    - `on_abandoned`: called once if the connection ends in a way that the server may not have noticed.
    """

    session: ServerSession

    def __init__(self, protocol: asyncio.Protocol, transport: asyncio.Transport, *args: Any) -> None:
        super().__init__(protocol, transport, *args)  # type: ignore[arg-type]
        self._watched_transport, self._counter = transport, _ByteCountingProtocol(protocol)
        transport.set_protocol(self._counter)
        self.waiting_since: float | None = None
        self.last_used_at, self.was_interrupted, self.is_idle_in_pool = monotonic(), False, False
        self.ping: asyncio.Task[None] | None = None
        self.on_abandoned: Callable[[ServerSession], None] | None = None

    execute = _wrap_to_track_waiting_time(asyncpg.Connection.execute)
    executemany = _wrap_to_track_waiting_time(asyncpg.Connection.executemany)
    fetch = _wrap_to_track_waiting_time(asyncpg.Connection.fetch)
    fetchrow = _wrap_to_track_waiting_time(asyncpg.Connection.fetchrow)
    fetchval = _wrap_to_track_waiting_time(asyncpg.Connection.fetchval)
    _close_gracefully = _wrap_to_track_waiting_time(asyncpg.Connection.close)

    async def close(self, *, timeout: float | None = None) -> None:  # noqa: ASYNC109 - asyncpg's signature
        """Close the connection. If the server does not confirm that, abandon it, as its session may hold locks."""
        timeout = timeout or CLOSE_TIMEOUT_SECONDS
        if self.ping:
            await asyncio.wait([self.ping], timeout=timeout)
        if self.ping or self.is_closed():
            self.abandon()
        with suppress(TimeoutError):
            await self._close_gracefully(timeout=timeout)
        self.on_abandoned = None

    def terminate(self) -> None:
        """Close the connection at once. asyncpg also calls this when it fails to cancel a request."""
        if self.was_interrupted:
            self.abandon()
        else:
            super().terminate()

    async def _introspect_types(self, typeoids: Collection[int], timeout: float | None) -> Any:  # noqa: ASYNC109 - asyncpg's signature
        """Look up built-in types, such as `uuid[]`, once per process. asyncpg would ask on every connection.

        That query takes longer than connecting, and leaves 1.5 MB of catalogue in the server's session. Over all
        connections, that is a tenth of an embedded installation's memory.
        """
        look_up = super()._introspect_types  # type: ignore[misc]
        if max(typeoids) >= FIRST_CUSTOM_TYPE_OID:
            return await look_up(typeoids, timeout)
        if (oids := frozenset(typeoids)) not in _built_in_types_by_oids:
            _built_in_types_by_oids[oids] = await look_up(typeoids, timeout)
        return _built_in_types_by_oids[oids]

    async def identify_server_session(self) -> None:
        """Ask the server which session belongs to this connection. Close the connection if that fails."""
        try:
            [row] = await self.fetch(IDENTIFY_SESSION_SQL)
            if row["backend_start"] is None:  # only the role that logged in may see it
                await self.execute("begin; set local role none")
                [row] = await self.fetch(IDENTIFY_SESSION_SQL)
                await self.execute("commit")
        except BaseException:
            self.terminate()
            raise
        self.session = ServerSession(*row)

    def abandon(self) -> None:
        """Close the connection at once, and ask the watchdog to end its server session over another connection."""
        super().terminate()
        if on_abandoned := self.on_abandoned:
            self.on_abandoned = None
            on_abandoned(self.session)

    def start_ping(self) -> None:
        """Send a trivial query in the background, so that a dead connection is found before a user needs it."""
        if self.ping is None:
            self.ping = asyncio.create_task(self._send_ping())
            self.ping.add_done_callback(
                self._forget_finished_ping
            )  # it also runs if the task is cancelled before it starts

    def _forget_finished_ping(self, _: object) -> None:
        self.ping = None

    async def _send_ping(self) -> None:
        try:
            if self.waiting_since is None and not self.is_in_transaction():  # the owner may have been faster
                await self.execute(PING_SQL)
        except CONNECTION_ERRORS:
            self.abandon()

    def measure_network_activity(self) -> tuple[object, ...]:
        """Return a value that changes whenever the database connection finishes a request, or sends or receives data."""
        unsent_in_kernel, transport = b"", self._watched_transport
        if self.is_closed():
            return ()
        with suppress(OSError, ValueError):
            unsent_in_kernel = fcntl.ioctl(transport.get_extra_info("socket").fileno(), termios.TIOCOUTQ, bytes(4))
        return self.waiting_since, self._counter.received_bytes, transport.get_write_buffer_size(), unsent_in_kernel
