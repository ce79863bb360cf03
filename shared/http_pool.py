"""A pool of HTTP connections whose cost per request does not grow with the number of connections.

httpcore 1.0's own pool inspects every pair of its connections twice per request, and offers one idle connection to all
waiting requests at once. A case's page makes fifteen concurrent API calls, so a few simultaneous pages would keep the
portal and the gateway busy with little else. This pool manages httpcore's connections instead. Remove it when the
`region` benchmark is as fast with `httpcore.AsyncConnectionPool`.
"""

import asyncio
import sys
from collections import defaultdict, deque
from collections.abc import AsyncIterator
from contextlib import AbstractAsyncContextManager, AsyncExitStack
from ssl import SSLContext

import httpcore

KEEPALIVE_SECONDS = 3.0
"""How long an idle connection may be reused.

It is shorter than the servers' keep-alive, so that a request rarely uses a connection that was just closed.
"""


class HttpConnectionPool(httpcore.AsyncConnectionInterface, AbstractAsyncContextManager["HttpConnectionPool"]):
    """Sends up to `size` requests at once, each over a connection of its own. Further requests wait for their turn."""

    def __init__(self, tls: SSLContext, size: int = sys.maxsize) -> None:
        self._tls, self._slots = tls, asyncio.Semaphore(size)
        self._idle_by_origin = defaultdict[str, deque[httpcore.AsyncHTTPConnection]](deque)
        self._in_use = set[httpcore.AsyncHTTPConnection]()

    async def handle_async_request(self, request: httpcore.Request) -> httpcore.Response:
        """Send a request and return its response, which the caller must close. Raises httpcore's errors."""
        async with AsyncExitStack() as cleanup:
            await self._wait_for_slot(request)
            cleanup.callback(self._slots.release)
            await self._close_expired_connections()
            connection = await self._take_connection(request.url.origin)
            self._in_use.add(connection)
            cleanup.push_async_callback(self._return_connection, request.url.origin, connection)
            response = await connection.handle_async_request(request)
            cleanup.push_async_callback(response.aclose)
            body = _ResponseBody(response, cleanup.pop_all())
        return httpcore.Response(
            response.status, headers=response.headers, content=body, extensions=response.extensions
        )

    async def aclose(self) -> None:
        for connection in self._in_use.union(*self._idle_by_origin.values()):
            await connection.aclose()

    async def __aexit__(self, *_: object) -> None:
        await self.aclose()

    async def _wait_for_slot(self, request: httpcore.Request) -> None:
        try:
            async with asyncio.timeout(request.extensions.get("timeout", {}).get("pool")):
                await self._slots.acquire()
        except TimeoutError:
            raise httpcore.PoolTimeout from None

    async def _close_expired_connections(self) -> None:
        """Close the idle connections whose keep-alive time has passed, such as those left after a burst of requests."""
        for origin, idle in list(self._idle_by_origin.items()):
            while idle and idle[0].has_expired():
                await idle.popleft().aclose()
            if not self._idle_by_origin[origin]:
                del self._idle_by_origin[origin]

    async def _take_connection(self, origin: httpcore.Origin) -> httpcore.AsyncHTTPConnection:
        """Return the most recently used connection that the server has not closed, or else a new one."""
        while idle := self._idle_by_origin.get(str(origin)):
            if not (connection := idle.pop()).has_expired():
                return connection
            await connection.aclose()
        return httpcore.AsyncHTTPConnection(origin, self._tls, KEEPALIVE_SECONDS)

    async def _return_connection(self, origin: httpcore.Origin, connection: httpcore.AsyncHTTPConnection) -> None:
        self._in_use.remove(connection)
        if connection.is_available():
            self._idle_by_origin[str(origin)].append(connection)
        else:
            await connection.aclose()


class _ResponseBody:
    """A response's body. Closing it gives the connection back to the pool."""

    def __init__(self, response: httpcore.Response, cleanup: AsyncExitStack) -> None:
        self._response, self._cleanup = response, cleanup

    async def __aiter__(self) -> AsyncIterator[bytes]:
        async with self._cleanup:  # httpx does not close a streamed response that breaks off.
            async for chunk in self._response.aiter_stream():
                yield chunk

    async def aclose(self) -> None:
        await self._cleanup.aclose()
