"""An HTTP/1.1 client connection that sends httpcore's requests and raises httpcore's errors.

Every page passes through the gateway several times, and httpcore's own connection, which is built on h11 and anyio, takes
most of a proxied request's CPU time. This one parses with httptools, straight from the event loop.
"""

import asyncio
import re
import select
from collections import deque
from collections.abc import AsyncIterable, AsyncIterator, Mapping
from http import HTTPStatus
from ssl import SSLContext
from typing import cast

import httpcore
import httptools

MAX_BUFFERED_BYTES = 256 * 1024
"""Limits a response's headers, and how much of its body is read ahead of the caller."""
REQUEST_LINE_PATTERN = re.compile(rb"[!-~]+ [!-~]+")
HEADER_NAME_PATTERN = re.compile(rb"[-!#$%&'*+.^_`|~0-9a-zA-Z]+")
FORBIDDEN_IN_HEADER_PATTERN = re.compile(rb"[\x00\n\x0b\x0c\r]")

Timeouts = Mapping[str, float | None]


class HttpConnection(asyncio.Protocol):
    """Carries one request at a time. Call `send_request`, and then `read_body`."""

    _transport: asyncio.Transport

    def __init__(self) -> None:
        self._response: _Response | None = None
        self._wakeup = asyncio.Event()
        self._is_closed = self._is_writing_paused = self._is_request_sent = False

    @classmethod
    async def open(cls, origin: httpcore.Origin, tls: SSLContext, timeout_seconds: float | None) -> HttpConnection:
        try:
            async with asyncio.timeout(timeout_seconds):
                _, connection = await asyncio.get_running_loop().create_connection(
                    cls, origin.host.decode(), origin.port, ssl=tls if origin.scheme == b"https" else None
                )
        except TimeoutError:
            raise httpcore.ConnectTimeout from None
        except OSError as error:
            raise httpcore.ConnectError(error) from error
        return connection

    @property
    def is_reusable(self) -> bool:
        response = self._response
        is_finished = response is not None and response.is_complete and response.keeps_alive
        return is_finished and self._is_request_sent and not self._is_closed and not self._transport.is_closing()

    def has_unread_input(self) -> bool:
        """Ask the kernel, because the event loop may not have noticed yet that the server closed an idle connection."""
        poll = select.poll()
        poll.register(self._transport.get_extra_info("socket").fileno(), select.POLLIN)
        return bool(poll.poll(0))

    def close(self) -> None:
        self._transport.abort()
        self.connection_lost(ConnectionAbortedError())

    async def send_request(
        self, request: httpcore.Request, timeouts: Timeouts
    ) -> tuple[int, list[tuple[bytes, bytes]]]:
        """Send a request, and return the response's status and headers."""
        response = self._response = _Response(has_body=request.method != b"HEAD")
        self._is_request_sent = False
        self._is_request_sent = await self._write_request(request, timeouts.get("write"))
        while not response.status:
            await self._wait_for_data(timeouts.get("read"))
        return response.status, response.headers

    async def read_body(self, timeouts: Timeouts) -> AsyncIterator[bytes]:
        """Yield the response's body as it arrives. Raises RemoteProtocolError if it breaks off."""
        response = self._response
        assert response
        while response.chunks or not response.is_complete:
            if response.chunks:
                yield response.chunks.popleft()
            elif self._is_closed and response.ends_with_connection:
                return
            else:
                await self._wait_for_data(timeouts.get("read"))

    async def _write_request(self, request: httpcore.Request, timeout_seconds: float | None) -> bool:
        """Return False if the server closed the connection first. It may have answered, as with a refused upload."""
        async for data in _encode_request(request):
            if self._is_closed or self._transport.is_closing():
                return False
            self._transport.write(data)
            while self._is_writing_paused and not self._is_closed:
                await self._wait(timeout_seconds, httpcore.WriteTimeout)
        return True

    async def _wait_for_data(self, timeout_seconds: float | None) -> None:
        if self._is_closed:
            raise httpcore.RemoteProtocolError("the server closed the connection or sent an invalid response")
        if self._response and self._response.status:
            self._response.buffered_bytes = 0
            self._transport.resume_reading()
        await self._wait(timeout_seconds, httpcore.ReadTimeout)

    async def _wait(self, timeout_seconds: float | None, timeout_error: type[Exception]) -> None:
        self._wakeup.clear()
        try:
            async with asyncio.timeout(timeout_seconds):
                await self._wakeup.wait()
        except TimeoutError:
            raise timeout_error from None

    def connection_made(self, transport: asyncio.Transport) -> None:  # type: ignore[override]
        self._transport = transport

    def connection_lost(self, error: Exception | None) -> None:
        if error and self._response:
            self._response.ends_with_connection = False
        self._is_closed = True
        self._wakeup.set()

    def pause_writing(self) -> None:
        self._is_writing_paused = True

    def resume_writing(self) -> None:
        self._is_writing_paused = False
        self._wakeup.set()

    def data_received(self, data: bytes) -> None:
        response = self._response
        if response is None or response.is_complete or not response.feed(data):
            self.close()  # Unrequested data must not pass for the next response.
        elif response.is_complete or response.buffered_bytes <= MAX_BUFFERED_BYTES:
            self._transport.resume_reading()  # TLS may deliver the end of a response after a pause.
        elif response.status:
            self._transport.pause_reading()
        else:
            self.close()
        self._wakeup.set()


class _Response:
    """A response that is being received. httptools calls the `on_…` methods. `status` is zero until the headers end."""

    def __init__(self, *, has_body: bool) -> None:
        self.status = self.buffered_bytes = 0
        self.headers, self.chunks = list[tuple[bytes, bytes]](), deque[bytes]()
        self.is_complete = self.keeps_alive = self.ends_with_connection = False
        self._has_body = has_body
        self._parser: httptools.HttpResponseParser | None = httptools.HttpResponseParser(self)

    def feed(self, data: bytes) -> bool:
        """Parse more of the response. Return False if the data is invalid."""
        assert self._parser
        self.buffered_bytes += len(data)
        try:
            self._parser.feed_data(data)
        except httptools.HttpParserError, httptools.HttpParserUpgrade:
            return False
        if self.is_complete:
            self._parser = None  # It refers back to this object, which would then wait for the garbage collector.
        return True

    def on_message_begin(self) -> None:
        if self.is_complete:
            raise ValueError("a second response to one request")
        self.headers.clear()

    def on_header(self, name: bytes, value: bytes) -> None:
        if not self.status:  # Later ones are trailers.
            self.headers.append((name, value))

    def on_headers_complete(self) -> None:
        assert self._parser
        if (status := self._parser.get_status_code()) >= HTTPStatus.OK:  # 1xx is only interim
            self.status, self.keeps_alive = status, self._parser.should_keep_alive()
            self.is_complete = not self._has_body
            names = {name.lower() for name, _ in self.headers}
            self.ends_with_connection = names.isdisjoint((b"content-length", b"transfer-encoding"))
            if self.is_complete and b"content-length" not in names:
                self.keeps_alive = False  # After HEAD, the server may still be producing the stream that it omits.

    def on_body(self, chunk: bytes) -> None:
        if self.is_complete:
            raise ValueError("a body in response to HEAD")
        self.chunks.append(chunk)

    def on_message_complete(self) -> None:
        self.is_complete = bool(self.status)


async def _encode_request(request: httpcore.Request) -> AsyncIterator[bytes]:
    yield _encode_head(request)
    headers = {name.lower(): value for name, value in request.headers}
    is_chunked, bytes_left = b"transfer-encoding" in headers, int(headers.get(b"content-length", 0))
    async for piece in cast("AsyncIterable[bytes]", request.stream):
        if not is_chunked and (bytes_left := bytes_left - len(piece)) < 0:
            break
        if piece:
            yield b"%x\r\n%b\r\n" % (len(piece), piece) if is_chunked else piece
    if is_chunked:
        yield b"0\r\n\r\n"
    elif bytes_left:
        raise httpcore.LocalProtocolError("the body does not have the declared length")


def _encode_head(request: httpcore.Request) -> bytes:
    """Raises LocalProtocolError for a line break or another character with which a user's text could forge a header."""
    line = b"%b %b" % (request.method, request.url.target)
    if not REQUEST_LINE_PATTERN.fullmatch(line) or any(
        not HEADER_NAME_PATTERN.fullmatch(name) or FORBIDDEN_IN_HEADER_PATTERN.search(value)
        for name, value in request.headers
    ):
        raise httpcore.LocalProtocolError("the request's target or a header has an illegal character")
    return b"%b HTTP/1.1\r\n%b\r\n" % (line, b"".join([b"%b: %b\r\n" % header for header in request.headers]))
