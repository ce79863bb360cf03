"""The pool reuses healthy connections, and a request gives its turn back however it ends."""

import asyncio
import ssl
from contextlib import closing, suppress

import httpcore
import pytest

from services.portal.http_client import create_http_client
from shared import http_pool
from shared.http_pool import HttpConnectionPool
from tests.support.waiting import TEST_TIMEOUT_SECONDS, eventually

HEAD = b"HTTP/1.1 200 OK\r\nSet-Cookie: user=first\r\nContent-Length: 2\r\n\r\n"
LARGE_BODY = b"x" * 3_000_000
ANSWERS = {
    b"/": HEAD + b"ok",
    b"/head": HEAD,
    b"/silent": b"",
    b"/half": HEAD + b"o",
    b"/cut": HEAD + b"o",
    b"/interim": b"HTTP/1.1 100 Continue\r\n\r\n" + HEAD + b"ok",
    b"/chunked": b"HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n1\r\no\r\n1\r\nk\r\n0\r\nX-Sum: 1\r\n\r\n",
    b"/unframed": b"HTTP/1.1 200 OK\r\n\r\nok",
    b"/twice": HEAD + b"ok" + HEAD + b"no",
    b"/stream": b"HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n",
    b"/garbage": b"hello",
    b"/large": b"HTTP/1.1 200 OK\r\nContent-Length: %d\r\n\r\n%b" % (len(LARGE_BODY), LARGE_BODY),
}


class Server:
    def __init__(self):
        self.connections, self.requests = [], asyncio.Queue()

    async def answer(self, reader, writer):
        self.connections.append(writer)
        with closing(writer), suppress(asyncio.IncompleteReadError, ConnectionError):
            path = b""
            while path not in (b"/cut", b"/unframed"):
                self.requests.put_nowait(request := await reader.readuntil(b"\r\n\r\n"))
                writer.write(ANSWERS[path := request.split()[1]])


@pytest.fixture
async def server(monkeypatch):
    monkeypatch.setattr(http_pool, "KEEPALIVE_SECONDS", TEST_TIMEOUT_SECONDS)
    server = Server()
    async with await asyncio.start_server(server.answer, "127.0.0.1", 0) as listener:
        server.url = f"http://127.0.0.1:{listener.sockets[0].getsockname()[1]}"
        yield server


@pytest.fixture
async def pool(server):
    async with HttpConnectionPool(ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT), size=1) as pool:
        yield pool


async def fetch(pool, url, wait_seconds=TEST_TIMEOUT_SECONDS):
    return (await pool.request("GET", url, extensions={"timeout": {"pool": wait_seconds}})).content


async def test_waiting_requests_take_turns_on_one_connection(pool, server):
    assert await asyncio.gather(*(fetch(pool, server.url) for _ in range(5))) == [b"ok"] * 5
    assert len(server.connections) == 1


async def test_a_connection_that_the_server_closed_is_not_reused(pool, server):
    await fetch(pool, server.url)
    server.connections[0].close()
    await server.connections[0].wait_closed()
    assert await fetch(pool, server.url) == b"ok"


async def test_an_expired_connection_is_closed_by_a_request_to_another_server(
    pool, server, unreachable_url, monkeypatch
):
    monkeypatch.setattr(http_pool, "KEEPALIVE_SECONDS", 0)
    await fetch(pool, server.url)
    with pytest.raises(httpcore.ConnectError):
        await fetch(pool, unreachable_url)
    await asyncio.wait_for(server.connections[0].wait_closed(), TEST_TIMEOUT_SECONDS)
    assert await fetch(pool, server.url) == b"ok"


async def test_an_unread_response_holds_its_turn_and_its_connection_is_not_reused(pool, server):
    async with pool.stream("GET", f"{server.url}/half"):
        with pytest.raises(httpcore.PoolTimeout):
            await fetch(pool, server.url, wait_seconds=0.01)
    assert await fetch(pool, server.url) == b"ok"
    assert len(server.connections) == 2


@pytest.mark.parametrize("path", ["/silent", "/half"])
async def test_a_cancelled_request_gives_its_turn_back(pool, server, path):
    request = asyncio.create_task(fetch(pool, server.url + path))
    await server.requests.get()
    request.cancel()
    assert await fetch(pool, server.url) == b"ok"
    assert len(server.connections) == 2


async def test_a_response_that_breaks_off_gives_its_turn_back_without_being_closed(pool, server):
    response = await pool.handle_async_request(httpcore.Request("GET", f"{server.url}/cut", headers={"Host": "api"}))
    with pytest.raises(httpcore.RemoteProtocolError):
        await response.aread()
    assert await fetch(pool, server.url) == b"ok"


@pytest.mark.parametrize(("path", "connections"), [("/interim", 1), ("/chunked", 1), ("/unframed", 2), ("/twice", 2)])
async def test_a_response_never_spills_into_the_next_one(pool, server, path, connections):
    assert [await fetch(pool, server.url + each) for each in (path, "/")] == [b"ok", b"ok"]
    assert len(server.connections) == connections


@pytest.mark.parametrize(("path", "connections"), [("/stream", 2), ("/head", 1)])
async def test_a_connection_that_may_still_serve_a_stream_after_head_is_not_reused(pool, server, path, connections):
    assert (await pool.request("HEAD", server.url + path)).status == 200
    assert await fetch(pool, server.url) == b"ok"
    assert len(server.connections) == connections


async def test_an_invalid_response_is_an_error(pool, server):
    with pytest.raises(httpcore.RemoteProtocolError):
        await fetch(pool, f"{server.url}/garbage")


async def test_a_silent_server_times_out(pool, server):
    with pytest.raises(httpcore.ReadTimeout):
        await pool.request("GET", f"{server.url}/silent", extensions={"timeout": {"read": 0.01}})


async def test_a_large_response_waits_for_its_reader(pool, server):
    async with pool.stream("GET", f"{server.url}/large") as response:
        [connection] = pool._in_use
        await eventually(lambda: asyncio.sleep(0, not connection._transport.is_reading()))
        assert await response.aread() == LARGE_BODY
    assert (await fetch(pool, server.url), len(server.connections)) == (b"ok", 1)


@pytest.mark.parametrize(
    ("target", "headers", "content"),
    [
        (b"/a b", {}, None),
        (b"/", {"User-Agent": "a\r\nX-Other: b"}, None),
        (b"/", {"A: b": "c"}, None),
        (b"/", {"Content-Length": "1"}, b"too long"),
    ],
)
async def test_a_request_that_could_be_misread_is_refused(pool, server, target, headers, content):
    url = httpcore.URL(server.url)
    url.target = target
    with pytest.raises(httpcore.LocalProtocolError):
        await pool.request("POST", url, headers=headers, content=content)


async def test_the_portal_reuses_its_connection_and_sends_no_cookie_back(server):
    async with create_http_client(server.url) as http:
        for _ in range(2):
            assert (await http.get("/")).text == "ok"
            assert b"cookie" not in server.requests.get_nowait().lower()
    assert len(server.connections) == 1
