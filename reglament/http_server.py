"""Run an ASGI app with Uvicorn on a socket that is already bound."""

import asyncio
import os
import socket
import ssl
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, suppress
from types import FrameType
from typing import Any

import uvicorn
from starlette.types import ASGIApp, Receive, Scope, Send
from uvicorn.protocols.websockets.websockets_sansio_impl import WebSocketsSansIOProtocol

from shared.web.security_headers import SecurityHeadersMiddleware

DATE_HEADER_REFRESH_SECONDS = 1.0


class _QuietServer(uvicorn.Server):
    """A server that wakes only to refresh its `Date` header. Uvicorn's own checks ten times a second whether to stop."""

    def __init__(self, config: uvicorn.Config) -> None:
        super().__init__(config)
        self._loop, self._stop_requested = asyncio.get_running_loop(), asyncio.Event()

    async def main_loop(self) -> None:
        while not await self.on_tick(0):
            with suppress(TimeoutError):
                async with asyncio.timeout(DATE_HEADER_REFRESH_SECONDS):
                    await self._stop_requested.wait()

    def handle_exit(self, sig: int, frame: FrameType | None) -> None:
        super().handle_exit(sig, frame)
        self._loop.call_soon_threadsafe(self.stop)

    def stop(self) -> None:
        self.should_exit = True
        self._stop_requested.set()


class _WebSocketProtocol(WebSocketsSansIOProtocol):
    """Uvicorn takes a handshake that was refused with an HTTP response for an unanswered one, and logs an error."""

    async def send(self, message: Any) -> None:
        await super().send(message)
        if self.close_sent:
            self.handshake_complete = True

    def shutdown(self) -> None:
        """Uvicorn would raise for a socket that its client has just closed, and leave the others open."""
        if not self.transport.is_closing():
            super().shutdown()


def bind_socket(host: str, port: int) -> socket.socket:
    """Return a TCP socket bound to the address. Raises OSError if it is in use, or OverflowError for a bad port.

    A name with addresses of both families gets its IPv4 address. The host `::` accepts both IPv6 and IPv4.
    """
    found = socket.getaddrinfo(os.fsencode(host), None, type=socket.SOCK_STREAM)
    family, _, _, _, (address, _, *ipv6_fields) = min(found, key=lambda entry: entry[0] != socket.AF_INET)
    listener = socket.socket(family)
    listener.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    # Otherwise each response waits for a TCP acknowledgement.
    listener.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    if family == socket.AF_INET6:
        listener.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_V6ONLY, 0)
    try:
        listener.bind((address, port, *ipv6_fields))
    except OSError, OverflowError:
        listener.close()
        raise
    return listener


def _unmap_ipv4_addresses(app: ASGIApp) -> ASGIApp:
    """An IPv6 socket reports an IPv4 peer as `::ffff:127.0.0.1`, which would match no entry of FORWARDED_ALLOW_IPS."""

    async def unmapping_app(scope: Scope, receive: Receive, send: Send) -> None:
        for end in ("client", "server"):
            if (address := scope.get(end)) and "." in address[0]:
                scope[end] = address[0].removeprefix("::ffff:"), address[1]
        await app(scope, receive, send)

    return unmapping_app


@asynccontextmanager
async def serve_app(
    app: object, listener: socket.socket, tls: ssl.SSLContext | None = None
) -> AsyncIterator[asyncio.Future[None]]:
    """Serve the app, with security headers, inside the `async with` block.

    The yielded future completes on Ctrl-C or SIGTERM.
    """
    config = uvicorn.Config(
        SecurityHeadersMiddleware(app),  # type: ignore[arg-type]
        log_config=None,
        access_log=False,
        # h11 is strict and limits incomplete requests. The C parser, the default if installed, is not and does not.
        http="h11",
        lifespan="off",
        timeout_graceful_shutdown=3,
        timeout_keep_alive=15,  # Longer than the clients' keep-alive, so they never write to a closing connection.
        ws=_WebSocketProtocol,
        ws_max_size=16_384,
        ws_ping_interval=None,  # The sockets send heartbeats of their own, and end when their tokens expire.
        backlog=4096,
        ssl_context_factory=(lambda *_: tls) if tls else None,
    )
    if listener.family == socket.AF_INET6:
        config.load()  # Wraps the app in Uvicorn's check of trusted proxies, which must see the plain addresses.
        config.loaded_app = _unmap_ipv4_addresses(config.loaded_app)
    server = _QuietServer(config)
    serving = asyncio.ensure_future(server.serve(sockets=[listener]))
    while not server.started and not serving.done():  # noqa: ASYNC110 - Uvicorn offers only this flag
        await asyncio.sleep(0.01)
    try:
        yield serving
    finally:
        server.stop()
        await serving
