"""Tests for how the HTTP server handles oversized, malformed and unusual requests on a raw socket."""

import asyncio
from collections.abc import AsyncIterator, Iterable, Iterator
from contextlib import asynccontextmanager

from starlette.types import Receive, Scope, Send
from websockets import InvalidState
from websockets.asyncio.client import connect

from reglament.http_server import bind_socket, serve_app

SMALL_CHUNK_BYTES = 10_000
LARGE_CHUNK_BYTES = 65_536
TIMEOUT_SECONDS = 20
MASKED_CLOSE_FRAME = b"\x88\x80\0\0\0\0"


async def body_length_app(scope: Scope, receive: Receive, send: Send) -> None:
    """ASGI app that responds with the length of the request body."""
    length, more = 0, True
    while more:
        message = await receive()
        length, more = length + len(message.get("body", b"")), message.get("more_body", False)
    payload = str(length).encode()
    await send({"type": "http.response.start", "status": 200, "headers": [(b"content-length", b"%d" % len(payload))]})
    await send({"type": "http.response.body", "body": payload})


@asynccontextmanager
async def open_raw_connection() -> AsyncIterator[tuple[asyncio.StreamReader, asyncio.StreamWriter]]:
    with bind_socket("127.0.0.1", 0) as listener:
        async with serve_app(body_length_app, listener):
            reader, writer = await asyncio.open_connection(*listener.getsockname())
            try:
                async with asyncio.timeout(TIMEOUT_SECONDS):
                    yield reader, writer
            finally:
                writer.close()


async def send_in_pieces(pieces: Iterable[bytes]) -> tuple[int, str]:
    """Send the pieces until the server responds. Return the status, and the body if it has a Content-Length."""
    async with open_raw_connection() as (reader, writer):
        response_head = asyncio.ensure_future(reader.readuntil(b"\r\n\r\n"))
        for piece in pieces:
            writer.write(piece)
            await asyncio.sleep(0.002)
            if response_head.done():
                break
        head = (await response_head).lower()
        body = await reader.readexactly(int(head.partition(b"content-length: ")[2].partition(b"\r\n")[0] or 0))
        return int(head.split()[1]), body.decode()


def repeat_forever(start: bytes, piece: bytes) -> Iterator[bytes]:
    yield start
    while True:
        yield piece


def build_chunked_request(size: int, count: int) -> Iterator[bytes]:
    yield b"POST / HTTP/1.1\r\nHost: here\r\nTransfer-Encoding: chunked\r\n\r\n"
    for _ in range(count):
        yield b"%x\r\n%b\r\n" % (size, b"x" * size)
    yield b"0\r\n\r\n"


class TestEndlessRequest:
    async def test_endless_path_is_rejected(self) -> None:
        assert (await send_in_pieces(repeat_forever(b"GET /", b"a" * SMALL_CHUNK_BYTES)))[0] == 400

    async def test_endless_header_is_rejected(self) -> None:
        assert (await send_in_pieces(repeat_forever(b"GET / HTTP/1.1\r\nX-Long: ", b"a" * SMALL_CHUNK_BYTES)))[0] == 400

    async def test_endless_list_of_headers_is_rejected(self) -> None:
        header = b"".join(b"X-%d: a\r\n" % n for n in range(SMALL_CHUNK_BYTES // 8))
        assert (await send_in_pieces(repeat_forever(b"GET / HTTP/1.1\r\n", header)))[0] == 400

    async def test_endless_trailer_is_rejected(self) -> None:
        start = b"POST / HTTP/1.1\r\nHost: here\r\nTransfer-Encoding: chunked\r\n\r\n1\r\na\r\n0\r\nX-Long: "
        assert (await send_in_pieces(repeat_forever(start, b"a" * SMALL_CHUNK_BYTES)))[0] == 400


class TestRequestParsing:
    async def test_request_with_long_headers_is_accepted(self) -> None:
        long_request = b"GET / HTTP/1.1\r\nHost: here\r\nX-Long: " + b"a" * SMALL_CHUNK_BYTES + b"\r\n\r\n"
        assert await send_in_pieces([long_request]) == (200, "0")

    async def test_request_with_a_large_body_is_accepted(self) -> None:
        size = 50 * LARGE_CHUNK_BYTES
        start = b"POST / HTTP/1.1\r\nHost: here\r\nContent-Length: %d\r\n\r\n" % size
        assert await send_in_pieces([start, *[b"x" * LARGE_CHUNK_BYTES] * (size // LARGE_CHUNK_BYTES)]) == (
            200,
            str(size),
        )

    async def test_request_with_many_small_chunks_is_accepted(self) -> None:
        assert await send_in_pieces([b"".join(build_chunked_request(50, 40_000))]) == (200, "2000000")

    async def test_header_size_limit_applies_per_request_not_per_connection(self) -> None:
        request = b"GET / HTTP/1.1\r\nHost: here\r\nX-Long: " + b"a" * SMALL_CHUNK_BYTES + b"\r\n\r\n"
        async with open_raw_connection() as (reader, writer):
            for _ in range(3 * LARGE_CHUNK_BYTES // SMALL_CHUNK_BYTES):
                writer.write(request)
                assert (await reader.readuntil(b"\r\n\r\n")).startswith(b"HTTP/1.1 200")
                await reader.readexactly(1)

    async def test_request_with_an_h2c_upgrade_header_keeps_its_body(self) -> None:
        start = b"POST / HTTP/1.1\r\nHost: here\r\nConnection: Upgrade, HTTP2-Settings\r\nUpgrade: h2c\r\n"
        assert await send_in_pieces([start + b"Content-Length: 4\r\n\r\n", b"body"]) == (200, "4")

    async def test_request_without_a_host_header_is_rejected(self) -> None:
        assert (await send_in_pieces([b"GET / HTTP/1.1\r\n\r\n"]))[0] == 400

    async def test_non_http_request_is_rejected(self) -> None:
        assert (await send_in_pieces([b"HELO there\r\n\r\n"]))[0] == 400


async def test_server_stops_although_a_client_has_just_closed_its_websocket() -> None:
    stopped = asyncio.get_running_loop().create_future()

    async def app(scope, receive, send) -> None:
        await receive()
        await send({"type": "websocket.accept"})
        connection = receive.__self__
        connection.data_received(MASKED_CLOSE_FRAME)
        try:
            stopped.set_result(connection.shutdown())
        except InvalidState as error:
            stopped.set_exception(error)

    with bind_socket("127.0.0.1", 0) as listener:
        async with serve_app(app, listener), connect(f"ws://127.0.0.1:{listener.getsockname()[1]}", proxy=None):
            await asyncio.wait_for(stopped, TIMEOUT_SECONDS)
