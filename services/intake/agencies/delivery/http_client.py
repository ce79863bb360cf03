"""A small HTTP/1.1 client that posts to one address over one kept-alive connection, and ignores the response's body.

Every event is posted once to every agency, so the client's CPU time decides what webhooks cost. A POST takes about
0.1 ms here, and 1.3 ms with httpx. The client follows no redirect, and uses no proxy, cookies or stored credentials.
"""

import asyncio
from collections.abc import Mapping
from contextlib import suppress
from functools import cache
from http import HTTPStatus
from ssl import SSLContext
from time import monotonic
from typing import NamedTuple

import httptools
import httpx

from services.intake.agencies.delivery.connecting import connect_to_any_address
from shared.tls import allow_self_made_certificate_authority

MAX_RESPONSE_BYTES = 64 * 1024
RESPONSE_BODY_TIMEOUT_SECONDS = 1.0
"""How long to wait for a response's body after its headers. The body is read only so that the connection can be reused."""
MAX_CONNECTION_IDLE_SECONDS = 60.0
"""A connection that was idle for longer than this is replaced, because a firewall may have dropped it silently."""


class InvalidResponse(Exception):
    """The server's response is not HTTP, or its headers are too long."""


class ConnectionClosed(Exception):
    """The server closed the connection before it had sent a response's headers."""


class ClientCertificateRequired(Exception):
    """The server refused the connection because we showed no certificate. In TLS 1.3 it says so after the handshake."""


class Response(NamedTuple):
    """`retry_after` is the text of that header, or empty."""

    status: int
    retry_after: str


class KeepAliveHttpClient:
    """Posts to one URL, one request at a time. The owner must call `close`."""

    def __init__(self, url: str) -> None:
        self.url = httpx.URL(url)
        self.port = self.url.port or (443 if self.url.scheme == "https" else 80)
        self._request_start = b"POST %b HTTP/1.1\r\nhost: %b\r\n" % (self.url.raw_path, self.url.netloc)
        self._connection: _Connection | None = None

    async def post(self, headers: Mapping[str, str], body: bytes, timeout_seconds: float) -> Response:
        """Send a request and return the response. The headers must not contain a user's input.

        The timeout covers everything from looking up the host to reading the response. Raises TimeoutError, another
        OSError, ConnectionClosed, ClientCertificateRequired or InvalidResponse.
        """
        lines = "".join(f"{name}: {value}\r\n" for name, value in headers.items()).encode()
        request = b"%b%bcontent-length: %d\r\n\r\n%b" % (self._request_start, lines, len(body), body)
        deadline = asyncio.get_running_loop().time() + timeout_seconds
        if self._connection and self._connection.is_reusable():
            with suppress(ConnectionClosed):  # a server may close an idle connection while the request is on its way
                return await self._connection.send_request(request, deadline)
        self.close()
        host, is_https = self.url.raw_host.decode(), self.url.scheme == "https"
        async with asyncio.timeout_at(deadline):
            _, self._connection = await asyncio.get_running_loop().create_connection(
                _Connection,
                ssl=load_ssl_context() if is_https else None,
                server_hostname=host if is_https else None,
                sock=await connect_to_any_address(host, self.port),
            )
        return await self._connection.send_request(request, deadline)

    def close(self) -> None:
        if self._connection:
            self._connection.transport.abort()
            self._connection = None


class _Connection(asyncio.Protocol):
    """One HTTP connection to a webhook receiver. asyncio calls the protocol methods; httptools calls the `on_…` methods."""

    transport: asyncio.Transport

    def __init__(self) -> None:
        self._parser = httptools.HttpResponseParser(self)
        self._finished: asyncio.Future[None] | None = None
        self._status = self._status_in_first_line = self._received_bytes = 0
        self._is_complete = self._is_invalid = self._keeps_alive = False
        self._retry_after = b""
        self._closing_error: type[Exception] | None = None
        self._body_timer: asyncio.TimerHandle | None = None
        self._used_at = monotonic()

    def is_reusable(self) -> bool:
        return not self.transport.is_closing() and monotonic() - self._used_at < MAX_CONNECTION_IDLE_SECONDS

    async def send_request(self, request: bytes, deadline: float) -> Response:
        """Send the request and return the response. Close the connection unless the response ended properly."""
        if self._closing_error:
            raise self._closing_error
        self._status = self._status_in_first_line = self._received_bytes = 0
        self._is_complete = self._keeps_alive = False
        self._finished = asyncio.get_running_loop().create_future()
        try:
            if not self.transport.is_closing():  # otherwise `connection_lost` is about to tell why
                self.transport.write(request)
            async with asyncio.timeout_at(deadline):
                await self._finished
        except TimeoutError:
            if not self._status:
                raise
        finally:
            self._used_at = monotonic()
            if self._body_timer:
                self._body_timer.cancel()
                self._body_timer = None
            if not (self._is_complete and self._keeps_alive):
                self.transport.abort()
        if not self._status:
            raise InvalidResponse if self._is_invalid else self._closing_error or ConnectionClosed
        return Response(self._status, self._retry_after.decode("latin-1").strip())

    def connection_made(self, transport: asyncio.Transport) -> None:  # type: ignore[override]
        self.transport = transport

    def connection_lost(self, error: Exception | None) -> None:
        needs_certificate = getattr(error, "reason", None) == "TLSV13_ALERT_CERTIFICATE_REQUIRED"
        self._closing_error = ClientCertificateRequired if needs_certificate else ConnectionClosed
        self._mark_response_finished()

    def data_received(self, data: bytes) -> None:
        if self._finished is None or self._finished.done():  # unrequested data must not pass for the next response
            self.transport.abort()
            return
        self._received_bytes += len(data)
        try:
            self._parser.feed_data(data)
        except httptools.HttpParserError, httptools.HttpParserUpgrade:
            # The parser is stricter than common clients, for example about a repeated header. The status still counts.
            self._is_invalid, self._status = True, self._status or self._status_in_first_line
        if self._is_invalid or self._received_bytes > MAX_RESPONSE_BYTES:
            self._is_invalid = True
            self.transport.abort()
        elif self._is_complete:
            self._mark_response_finished()
        elif self._status and not self._body_timer:
            self._body_timer = asyncio.get_running_loop().call_later(
                RESPONSE_BODY_TIMEOUT_SECONDS, self._mark_response_finished
            )

    def on_message_begin(self) -> None:
        self._is_invalid |= self._is_complete  # a second response to one request
        self._retry_after = b""

    def on_status(self, _reason: bytes) -> None:
        if (status := self._parser.get_status_code()) >= HTTPStatus.OK:
            self._status_in_first_line = status

    def on_header(self, name: bytes, value: bytes) -> None:
        if name.lower() == b"retry-after":
            self._retry_after = value

    def on_headers_complete(self) -> None:
        if not self._status and (status := self._parser.get_status_code()) >= HTTPStatus.OK:  # 1xx is only interim
            self._status, self._keeps_alive = status, self._parser.should_keep_alive()

    def on_message_complete(self) -> None:
        self._is_complete = bool(self._status)

    def _mark_response_finished(self) -> None:
        if self._finished and not self._finished.done():
            self._finished.set_result(None)


@cache
def load_ssl_context() -> SSLContext:
    """Return the shared TLS settings, which trust the authorities in `SSL_CERT_FILE` or else the public ones."""
    return allow_self_made_certificate_authority(httpx.create_ssl_context())
