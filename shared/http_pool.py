"""A pool of HTTP connections whose cost per request does not grow with the number of connections.

httpcore 1.0's own pool inspects every pair of its connections twice per request, and offers one idle connection to all
waiting requests at once. A few simultaneous pages would keep the portal and the gateway busy with little else.
"""

import asyncio
import sys
from collections import deque
from collections.abc import AsyncIterator, Callable
from contextlib import AbstractAsyncContextManager, nullcontext
from functools import partial
from ssl import SSLContext
from time import monotonic

import httpcore

from shared.http_connection import HttpConnection, Timeouts

KEEPALIVE_SECONDS = 10.0
"""How long an idle connection may be reused.

It is shorter than the servers' keep-alive, so that a request rarely uses a connection that was just closed.
"""


class HttpConnectionPool(httpcore.AsyncConnectionInterface, AbstractAsyncContextManager["HttpConnectionPool"]):
    """Sends up to `size` requests at once, each over a connection of its own. Further requests wait for their turn."""

    def __init__(self, tls: SSLContext, size: int = sys.maxsize) -> None:
        self._tls, self._slots = tls, asyncio.Semaphore(size)
        self._idle_by_origin = dict[str, deque[tuple[float, HttpConnection]]]()  # each with its expiry, oldest first
        self._in_use = set[HttpConnection]()

    async def handle_async_request(self, request: httpcore.Request) -> httpcore.Response:
        """Send a request and return its response, which the caller must close. Raises httpcore's errors."""
        timeouts: Timeouts = request.extensions.get("timeout", {})
        origin, connection = request.url.origin, None
        await self._wait_for_slot(timeouts.get("pool"))
        try:
            connection = self._take_idle_connection(str(origin))
            connection = connection or await HttpConnection.open(origin, self._tls, timeouts.get("connect"))
            self._in_use.add(connection)
            status, headers = await connection.send_request(request, timeouts)
        except BaseException:
            self._release(str(origin), connection)
            raise
        body = _ResponseBody(connection.read_body(timeouts), partial(self._release, str(origin), connection))
        return httpcore.Response(status, headers=headers, content=body)

    async def aclose(self) -> None:
        for connection in self._in_use.union(c for idle in self._idle_by_origin.values() for _, c in idle):
            connection.close()

    async def __aexit__(self, *_: object) -> None:
        await self.aclose()

    async def _wait_for_slot(self, timeout_seconds: float | None) -> None:
        try:
            async with asyncio.timeout(timeout_seconds) if self._slots.locked() else nullcontext():
                await self._slots.acquire()
        except TimeoutError:
            raise httpcore.PoolTimeout from None

    def _take_idle_connection(self, origin: str) -> HttpConnection | None:
        """Return the most recently used connection that the server has not closed."""
        self._close_expired_connections()
        idle = self._idle_by_origin.get(origin)
        while idle:
            if (connection := idle.pop()[1]).is_reusable and not connection.has_unread_input():
                return connection
            connection.close()
        return None

    def _close_expired_connections(self) -> None:
        """Close the idle connections whose keep-alive time has passed, such as those left after a burst of requests."""
        now = monotonic()
        for origin, idle in list(self._idle_by_origin.items()):
            while idle and idle[0][0] <= now:
                idle.popleft()[1].close()
            if not idle:
                del self._idle_by_origin[origin]

    def _release(self, origin: str, connection: HttpConnection | None) -> None:
        self._slots.release()
        if connection:
            self._in_use.remove(connection)
            if connection.is_reusable:
                self._idle_by_origin.setdefault(origin, deque()).append((monotonic() + KEEPALIVE_SECONDS, connection))
            else:
                connection.close()


class _ResponseBody:
    """A response's body. Closing it gives the connection back to the pool."""

    def __init__(self, chunks: AsyncIterator[bytes], release: Callable[[], None]) -> None:
        self._chunks = chunks
        self._release: Callable[[], None] | None = release

    async def __aiter__(self) -> AsyncIterator[bytes]:
        try:
            async for chunk in self._chunks:
                yield chunk
        finally:  # httpx does not close a streamed response that breaks off.
            await self.aclose()

    async def aclose(self) -> None:
        if release := self._release:
            self._release = None
            release()
