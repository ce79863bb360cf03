"""A minimal PostgreSQL connection pool.

asyncpg's own pool creates a task and two timers for each use, which costs as much as a query.
"""

import asyncio
from collections.abc import Awaitable, Callable
from contextlib import suppress
from time import monotonic
from types import TracebackType
from typing import Any, cast

import asyncpg

from shared.kernel.postgres.watched_connection import CONNECTION_ERRORS, WatchedConnection

MAX_IDLE_SECONDS = 300.0
WAIT_BEFORE_GROWING_SECONDS = 0.03
"""A connection in use is usually back sooner than a new one is opened and has planned its statements."""


class DatabaseConnectionPool[RecordT: asyncpg.Record]:
    """A pool of up to `size` connections, opened on demand.

    A connection is closed if it was lost or its user was interrupted. `disk_full_signal` is set whenever the server
    refuses a write for lack of space.
    """

    def __init__(self, size: int, connect: Callable[[], Awaitable[WatchedConnection]]) -> None:
        self._size, self._connect = size, connect
        self._slots = asyncio.Semaphore(size)
        self._idle: list[tuple[float, WatchedConnection]] = []
        self._in_use: set[WatchedConnection] = set()
        self._released = asyncio.Event()
        self._close_tasks = set[asyncio.Task[None]]()
        self._closing, self._is_terminated = False, False
        self.disk_full_signal = asyncio.Event()

    def acquire(self) -> _ConnectionLease[RecordT]:
        """Return an async context manager that lends a connection for exclusive use."""
        return _ConnectionLease(self)

    async def fetch(self, query: str, *args: object) -> list[RecordT]:
        async with self.acquire() as connection:
            return await connection.fetch(query, *args)

    async def fetchrow(self, query: str, *args: object) -> RecordT | None:
        async with self.acquire() as connection:
            return await connection.fetchrow(query, *args)

    async def fetchval(self, query: str, *args: object) -> Any:
        async with self.acquire() as connection:
            return await connection.fetchval(query, *args)

    async def execute(self, query: str, *args: object) -> str:
        async with self.acquire() as connection:
            return await connection.execute(query, *args)

    def is_closing(self) -> bool:
        return self._closing

    async def close(self) -> None:
        """Wait for connections in use to be returned, then close all.

        Callers that still wait for a connection get an error.
        """
        self._closing = True
        for _ in range(self._size):
            await self._slots.acquire()
        while self._idle:
            self._close_connection_in_background(self._idle.pop()[1])
        await asyncio.gather(*self._close_tasks)
        for _ in range(self._size):
            self._slots.release()

    def terminate(self) -> None:
        """Abort every connection immediately, even if it is in use."""
        self._closing, self._is_terminated = True, True
        for connection in (*self._in_use, *(c for _, c in self._idle)):
            connection.terminate()

    async def checkout_connection(self) -> WatchedConnection:
        await self._slots.acquire()
        try:
            if self._in_use and not self._idle:
                await self._wait_for_idle_connection()
            while self._idle and (ping := self._idle[-1][1].ping):  # it may show that the connection is dead
                await asyncio.wait([ping])
            connection = self._pop_idle_connection() or await self._connect()
        except BaseException:
            self._slots.release()
            raise
        connection.is_idle_in_pool = False
        self._in_use.add(connection)
        return connection

    async def _wait_for_idle_connection(self) -> None:
        with suppress(TimeoutError):
            async with asyncio.timeout(WAIT_BEFORE_GROWING_SECONDS):
                while not self._idle:
                    self._released.clear()
                    await self._released.wait()

    def release_connection(self, connection: WatchedConnection, error: BaseException | None) -> None:
        """Return a connection to the pool. This never awaits, so a cancellation cannot interrupt it."""
        self._in_use.discard(connection)
        if error is not None and find_error_in_cause_chain(error, asyncpg.DiskFullError):
            self.disk_full_signal.set()
        if isinstance(error, TimeoutError) or (isinstance(error, Exception) and connection.is_closed()):
            self._discard_idle_connections()
        if not connection.is_closed():
            if self._is_terminated:  # the connection was still being opened when the others were aborted
                connection.terminate()
            elif _is_connection_reusable_after_error(error):
                connection.is_idle_in_pool = True
                self._idle.append((monotonic(), connection))
                self._released.set()
            else:
                self._close_connection_in_background(connection)
        if self._idle and self._idle[0][0] < monotonic() - MAX_IDLE_SECONDS:
            self._close_connection_in_background(self._idle.pop(0)[1])
        self._slots.release()

    def _discard_idle_connections(self) -> None:
        """Close all idle connections after one connection of the pool timed out or broke.

        After a database failover the idle ones are probably dead too. Each would make one more request fail.
        """
        while self._idle:
            _, connection = self._idle.pop()
            connection.abandon()

    def _pop_idle_connection(self) -> WatchedConnection | None:
        """Return the most recently used idle connection, whose server-side caches are still warm."""
        if self._closing:
            raise asyncpg.InterfaceError("the pool is closed")
        while self._idle:
            _, connection = self._idle.pop()
            if not connection.is_closed():
                return connection
            connection.abandon()
        return None

    def _close_connection_in_background(self, connection: WatchedConnection) -> None:
        self._close_tasks.add(close_task := asyncio.create_task(_close_connection_quietly(connection)))
        close_task.add_done_callback(self._close_tasks.discard)


type DbPool = DatabaseConnectionPool[Any]
"""A connection pool with any record class."""
type DbConnection = asyncpg.Connection[Any]
"""One connection with any record class. Use it where statements must share a transaction."""
type DbPoolOrConnection = DbPool | DbConnection
"""A pool or a connection, for a function that only runs single statements."""


class _ConnectionLease[RecordT: asyncpg.Record]:
    """A context manager that takes a connection from the pool and returns it afterwards."""

    __slots__ = ("connection", "pool")

    def __init__(self, pool: DatabaseConnectionPool[RecordT]) -> None:
        self.pool = pool

    async def __aenter__(self) -> asyncpg.Connection[RecordT]:
        self.connection = await self.pool.checkout_connection()
        return cast("asyncpg.Connection[RecordT]", self.connection)

    async def __aexit__(self, _: object, error: BaseException | None, __: TracebackType | None) -> None:
        self.pool.release_connection(self.connection, error)


def find_error_in_cause_chain[ErrorT: BaseException](
    error: BaseException | None, error_class: type[ErrorT]
) -> ErrorT | None:
    """Return the first exception of this class in an error's chain of causes, starting with the error itself.

    A server that stops for lack of space also drops the connection, and asyncpg then raises that as the error.
    """
    seen = set[int]()  # the chain is a circle if an error was raised again after it had been wrapped
    while error is not None and id(error) not in seen:
        if isinstance(error, error_class):
            return error
        seen.add(id(error))
        error = error.__cause__ or error.__context__
    return None


def _is_connection_reusable_after_error(error: BaseException | None) -> bool:
    """Return True if a connection can be reused after this error.

    After an interruption, its query may still be running.
    """
    return error is None or (
        isinstance(error, Exception)
        and not isinstance(error, OSError | asyncpg.InterfaceError | asyncpg.InternalClientError)
    )


async def _close_connection_quietly(connection: asyncpg.Connection[Any]) -> None:
    with suppress(*CONNECTION_ERRORS):
        await connection.close()
