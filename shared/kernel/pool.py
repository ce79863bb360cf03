"""Sessions that are handed from one user to the next. asyncpg's own pool makes a task and two timers for each use, which costs as
much as a statement."""

import asyncio
from collections.abc import Awaitable, Callable, Iterable
from contextlib import suppress
from time import monotonic
from types import TracebackType
from typing import Any, Generic, TypeAlias, TypeVar

import asyncpg

R = TypeVar("R", bound=asyncpg.Record)

IDLE, FAREWELL = 300.0, 10.0
"""Seconds after which a session that nobody needed is ended, and for which the server's answer to that is waited for."""


class Pool(Generic[R]):
    """Up to `size` sessions, made when they are needed. One whose user was interrupted, or that was lost, is ended."""

    def __init__(self, size: int, connect: "Callable[[], Awaitable[asyncpg.Connection[R]]]") -> None:
        self._size, self._connect = size, connect
        self._room = asyncio.Semaphore(size)
        self._free: list[tuple[float, asyncpg.Connection[R]]] = []
        self._used: set[asyncpg.Connection[R]] = set()
        self._ending = set[asyncio.Task[None]]()
        self._closing = False

    def acquire(self) -> "_Use[R]":
        """`async with` gives a session that nobody else uses meanwhile."""
        return _Use(self)

    async def fetch(self, query: str, *args: object) -> list[R]:
        async with self.acquire() as connection:
            return await connection.fetch(query, *args)

    async def fetchrow(self, query: str, *args: object) -> R | None:
        async with self.acquire() as connection:
            return await connection.fetchrow(query, *args)

    async def fetchval(self, query: str, *args: object) -> Any:
        async with self.acquire() as connection:
            return await connection.fetchval(query, *args)

    async def execute(self, query: str, *args: object) -> str:
        async with self.acquire() as connection:
            return await connection.execute(query, *args)

    async def executemany(self, query: str, args: Iterable[tuple[object, ...]]) -> None:
        async with self.acquire() as connection:
            await connection.executemany(query, args)

    def is_closing(self) -> bool:
        return self._closing

    async def close(self) -> None:
        """Whoever has a session finishes with it first; whoever waits for one is refused."""
        self._closing = True
        for _ in range(self._size):
            await self._room.acquire()
        while self._free:
            self._end(self._free.pop()[1])
        await asyncio.gather(*self._ending)
        for _ in range(self._size):
            self._room.release()

    def terminate(self) -> None:
        """Every session falls, whatever it is doing."""
        self._closing = True
        for connection in (*self._used, *(c for _, c in self._free)):
            connection.terminate()

    async def take(self) -> "asyncpg.Connection[R]":
        await self._room.acquire()
        try:
            connection = self._left() or await self._connect()
        except BaseException:
            self._room.release()
            raise
        self._used.add(connection)
        return connection

    def give_back(self, connection: "asyncpg.Connection[R]", error: BaseException | None) -> None:
        """Never waits, so that nothing can come between a session and its next user."""
        self._used.discard(connection)
        if isinstance(error, TimeoutError) or (isinstance(error, Exception) and connection.is_closed()):
            self._discard_idle_connections()
        if not connection.is_closed():
            if _unharmed(error):
                self._free.append((monotonic(), connection))
            else:
                self._end(connection)
        if self._free and self._free[0][0] < monotonic() - IDLE:
            self._end(self._free.pop(0)[1])
        self._room.release()

    def _discard_idle_connections(self) -> None:
        """Close all idle connections, because another one timed out or broke.

        After a failover they are probably dead too, and each would make one more request wait for the full timeout.
        """
        while self._free:
            _, connection = self._free.pop()
            connection.terminate()

    def _left(self) -> "asyncpg.Connection[R] | None":
        """The session that was used last, while the server's caches are warm."""
        if self._closing:
            raise asyncpg.InterfaceError("the pool is closed")
        while self._free:
            _, connection = self._free.pop()
            if not connection.is_closed():
                return connection
        return None

    def _end(self, connection: "asyncpg.Connection[R]") -> None:
        self._ending.add(ending := asyncio.create_task(_ended(connection)))
        ending.add_done_callback(self._ending.discard)


DbPool: TypeAlias = Pool[Any]
"""A connection pool with any record class."""
DbConnection: TypeAlias = "asyncpg.Connection[Any]"
"""One connection with any record class. Use it where statements must share a transaction."""
Queryable: TypeAlias = "DbPool | DbConnection"
"""A pool or a connection, for a function that only runs single statements."""


class _Use(Generic[R]):
    """A session from its taking to its return."""

    __slots__ = ("connection", "pool")

    def __init__(self, pool: Pool[R]) -> None:
        self.pool = pool

    async def __aenter__(self) -> "asyncpg.Connection[R]":
        self.connection = await self.pool.take()
        return self.connection

    async def __aexit__(self, _: object, error: BaseException | None, __: TracebackType | None) -> None:
        self.pool.give_back(self.connection, error)


def _unharmed(error: BaseException | None) -> bool:
    """After an interruption the server may still be at work on the statement."""
    return error is None or (
        isinstance(error, Exception)
        and not isinstance(error, OSError | asyncpg.InterfaceError | asyncpg.InternalClientError)
    )


async def _ended(connection: "asyncpg.Connection[Any]") -> None:
    with suppress(OSError, asyncpg.PostgresError, asyncpg.InterfaceError, asyncpg.InternalClientError):
        await connection.close(timeout=FAREWELL)
