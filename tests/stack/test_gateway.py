"""Tests of HTTP requests through the gateway, with plain ASGI apps as upstreams."""

import asyncio
import os
from collections.abc import AsyncIterator
from pathlib import Path

import httpx
import pytest
from starlette.types import Receive, Scope, Send

from reglament.gateway.proxies import read_upstream_urls
from reglament.gateway.proxy_http import build_forwarded_headers, choose_timeouts
from reglament.gateway.upstreams import UpstreamUrls
from shared.environment import ConfigurationError
from tests.stack.gateway_helpers import (
    close_without_response,
    gateway_to_intake,
    make_client,
    read_body,
    running_app,
    send_response,
)


class RecordingApp:
    """An app that records each request and responds with its own name."""

    def __init__(self, name: str = "echo") -> None:
        self.name = name
        self.scopes: list[Scope] = []
        self.bodies: list[bytes] = []

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        self.scopes.append(scope)
        self.bodies.append(await read_body(receive))
        await send_response(send, 200, self.name.encode(), (b"x-who", self.name.encode()), (b"set-cookie", b"a"))

    @property
    def headers(self) -> dict[bytes, bytes]:
        return dict(self.scopes[-1]["headers"])


class TestWhenTheServiceAnswers:
    async def test_path_and_query_arrive_as_they_were_sent(self) -> None:
        echo = RecordingApp()
        async with running_app(echo) as upstream_url, gateway_to_intake(upstream_url) as url, make_client(url) as http:
            await http.get("/api/intake/v1/a%2Fb/ж?number=KRG%2F1&x=+")
        assert echo.scopes[0]["raw_path"] == b"/api/intake/v1/a%2Fb/%D0%B6"
        assert echo.scopes[0]["query_string"] == b"number=KRG%2F1&x=+"

    def test_only_store_checks_rebuilds_imports_and_files_get_a_long_timeout(self) -> None:
        paths = (
            "checks/effects",
            "evaluations/1/imports",
            "applications",
            "evaluations/1/sheet.xlsx",
            "views/a/rebuild",
        )
        seconds = [choose_timeouts({"path": f"/api/intake/v1/{path}", "headers": []})["read"] for path in paths]
        assert seconds == [600, 3600, 60, 600, 3600]
        upload = [(b"content-type", b"multipart/form-data; boundary=x")]
        assert choose_timeouts({"path": "/api/intake/v1/applications/1/people", "headers": upload})["read"] == 600

    async def test_unknown_api_path_is_not_forwarded(self) -> None:
        echo = RecordingApp()
        async with running_app(echo) as upstream_url, gateway_to_intake(upstream_url) as url, make_client(url) as http:
            assert (await http.get("/api/intake/v2/x")).text == "nobody"
        assert echo.scopes == []

    async def test_method_and_large_body_are_forwarded_unchanged(self) -> None:
        echo, body = RecordingApp(), os.urandom(3_000_000)
        async with running_app(echo) as upstream_url, gateway_to_intake(upstream_url) as url, make_client(url) as http:
            response = await http.put("/api/intake/v1/x", content=body)
        assert (response.status_code, response.text) == (200, "echo")
        assert (echo.scopes[0]["method"], echo.bodies) == ("PUT", [body])

    async def test_head_request_is_forwarded_and_returns_no_body(self) -> None:
        echo = RecordingApp()
        async with running_app(echo) as upstream_url, gateway_to_intake(upstream_url) as url, make_client(url) as http:
            responses = [await http.head("/api/intake/v1/x") for _ in range(2)]
        assert [(a.status_code, a.content, a.headers["x-who"]) for a in responses] == [(200, b"", "echo")] * 2

    async def test_chunked_request_body_is_forwarded(self) -> None:
        async def pieces() -> AsyncIterator[bytes]:
            for piece in (b"one ", b"two"):
                yield piece

        echo = RecordingApp()
        async with running_app(echo) as upstream_url, gateway_to_intake(upstream_url) as url, make_client(url) as http:
            await http.post("/api/intake/v1/x", content=pieces())
        assert echo.bodies == [b"one two"]

    async def test_hop_by_hop_headers_are_not_forwarded(self) -> None:
        echo = RecordingApp()
        sent = {"Connection": "X-Mine, close", "X-Mine": "1", "Idempotency-Key": "k", "X-Forwarded-For": "6.6.6.6"}
        async with running_app(echo) as upstream_url, gateway_to_intake(upstream_url) as url, make_client(url) as http:
            await http.get("/api/intake/v1/x", headers=sent)
        assert b"x-mine" not in echo.headers
        assert echo.headers[b"idempotency-key"] == b"k"

    def test_gateway_sets_forwarded_headers_and_ignores_the_clients(self) -> None:
        headers = [(b"Host", b"grants.example.kz"), (b"X-Forwarded-For", b"6.6.6.6"), (b"X-Forwarded-Proto", b"ftp")]
        scope = {"type": "websocket", "scheme": "wss", "client": ("10.0.0.7", 4711), "headers": headers}
        assert dict(build_forwarded_headers(scope)) == {
            b"host": b"grants.example.kz",
            b"x-forwarded-for": b"10.0.0.7",
            b"x-forwarded-host": b"grants.example.kz",
            b"x-forwarded-proto": b"https",
        }

    def test_content_length_is_dropped_when_the_body_is_chunked(self) -> None:
        headers = [(b"Content-Length", b"4"), (b"Transfer-Encoding", b"chunked")]
        passed = dict(build_forwarded_headers({"type": "http", "scheme": "http", "client": None, "headers": headers}))
        assert passed == {b"transfer-encoding": b"chunked", b"x-forwarded-proto": b"http"}

    async def test_response_headers_are_returned_with_a_single_date(self) -> None:
        async with (
            running_app(RecordingApp()) as upstream_url,
            gateway_to_intake(upstream_url) as url,
            make_client(url) as http,
        ):
            response = await http.get("/api/intake/v1/x")
        assert response.headers["x-who"] == "echo"
        assert len(response.headers.get_list("date")) == 1

    async def test_response_is_streamed_without_buffering(self) -> None:
        second = asyncio.Event()

        async def stream_two_chunks(scope: Scope, receive: Receive, send: Send) -> None:
            await send({"type": "http.response.start", "status": 200, "headers": []})
            await send({"type": "http.response.body", "body": b"one", "more_body": True})
            await second.wait()
            await send({"type": "http.response.body", "body": b"two"})

        async with (
            running_app(stream_two_chunks) as upstream_url,
            gateway_to_intake(upstream_url) as url,
            make_client(url) as http,
            http.stream("GET", "/api/intake/v1/x") as response,
        ):
            pieces = response.aiter_raw()
            assert await anext(pieces) == b"one"
            second.set()
            assert await anext(pieces) == b"two"


class TestWhenOneOfTwoProcessesIsGone:
    async def test_requests_fail_over_to_the_remaining_upstream(self, unreachable_url: str) -> None:
        async with (
            running_app(RecordingApp()) as upstream_url,
            gateway_to_intake(f"{unreachable_url},{upstream_url}") as url,
            make_client(url) as http,
        ):
            responses = [await http.post("/api/intake/v1/x", content=b"body") for _ in range(4)]
        assert [a.status_code for a in responses] == [200] * 4

    async def test_requests_alternate_between_two_healthy_upstreams(self) -> None:
        async with (
            running_app(RecordingApp("one")) as one,
            running_app(RecordingApp("two")) as two,
            gateway_to_intake(f"{one},{two}") as url,
            make_client(url) as http,
        ):
            responses = [(await http.get("/api/intake/v1/x")).text for _ in range(4)]
        assert sorted(responses) == ["one", "one", "two", "two"]


class TestNoUpstreamAvailable:
    async def test_request_gets_503_with_retry_after_if_no_upstream_is_up(self, unreachable_url: str) -> None:
        async with gateway_to_intake(unreachable_url) as url, make_client(url) as http:
            response = await http.post("/api/intake/v1/x", content=b"body", headers={"Accept-Language": "ru"})
        assert response.status_code == 503
        assert response.headers["content-type"] == "application/problem+json"
        assert int(response.headers["retry-after"]) >= 1
        assert response.headers["content-language"] == "ru"


class TestUpstreamDiesDuringRequest:
    async def test_interrupted_post_is_not_retried_on_another_upstream(self) -> None:
        echo, dying = RecordingApp(), await asyncio.start_server(close_without_response, "127.0.0.1", 0)
        port = dying.sockets[0].getsockname()[1]
        async with (
            dying,
            running_app(echo) as upstream_url,
            gateway_to_intake(f"http://127.0.0.1:{port},{upstream_url}") as url,
            make_client(url) as http,
        ):
            response = await http.post("/api/intake/v1/x", content=b"body")
        assert (response.status_code, echo.scopes) == (503, [])

    async def test_interrupted_get_is_retried_on_another_upstream(self) -> None:
        dying = await asyncio.start_server(close_without_response, "127.0.0.1", 0)
        port = dying.sockets[0].getsockname()[1]
        async with (
            dying,
            running_app(RecordingApp()) as upstream_url,
            gateway_to_intake(f"http://127.0.0.1:{port},{upstream_url}") as url,
            make_client(url) as http,
        ):
            assert (await http.get("/api/intake/v1/x")).text == "echo"


class TestTruncatedResponse:
    async def test_truncated_response_does_not_look_complete(self) -> None:
        async def send_half_a_response(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
            await reader.readuntil(b"\r\n\r\n")
            writer.write(b"HTTP/1.1 200 OK\r\ntransfer-encoding: chunked\r\n\r\n4\r\nhalf\r\n")
            await writer.drain()
            writer.close()

        dying = await asyncio.start_server(send_half_a_response, "127.0.0.1", 0)
        port = dying.sockets[0].getsockname()[1]
        async with dying, gateway_to_intake(f"http://127.0.0.1:{port}") as url, make_client(url) as http:
            with pytest.raises(httpx.RemoteProtocolError):
                await http.get("/api/intake/v1/x")


class TestUpstreams:
    def test_upstreams_are_parsed_from_a_comma_separated_list(self) -> None:
        upstreams = UpstreamUrls("https://a:1/, https://b:2")
        assert sorted(upstreams.iter_urls_round_robin()) == ["https://a:1", "https://b:2"]

    def test_upstreams_are_used_round_robin(self) -> None:
        upstreams = UpstreamUrls("https://a:1,https://b:2")
        assert [next(upstreams.iter_urls_round_robin()) for _ in range(4)] == ["https://a:1", "https://b:2"] * 2

    def test_upstreams_are_reloaded_when_their_file_changes(self, tmp_path: Path) -> None:
        upstreams_file = tmp_path / "up streams"
        upstreams = UpstreamUrls(f"file:{upstreams_file}")
        assert list(upstreams.iter_urls_round_robin()) == []
        upstreams_file.write_text("https://a:1\nhttps://b:2\n")
        assert sorted(upstreams.iter_urls_round_robin()) == ["https://a:1", "https://b:2"]
        upstreams_file.write_text("https://c:3\n")
        os.utime(upstreams_file, ns=(1, 1))
        assert list(upstreams.iter_urls_round_robin()) == ["https://c:3"]

    @pytest.mark.parametrize(
        "content", [b"a:1", b"https://a:99999", "https://a:1/путь".encode(), "https://a:1".encode("utf-16")]
    )
    def test_unusable_file_of_upstreams_is_ignored_later_but_stops_a_start(self, tmp_path, monkeypatch, content):
        (file := tmp_path / "upstreams").write_text("https://b:2/\r\n", "utf-8-sig")
        upstreams = UpstreamUrls(f"file:{file}")
        file.write_bytes(content)
        os.utime(file, ns=(1, 1))
        assert list(upstreams.iter_urls_round_robin()) == ["https://b:2"]
        for path in (file, tmp_path):
            monkeypatch.setenv("UPSTREAM_INTAKE", f"file:{path}")
            with pytest.raises(ConfigurationError, match="UPSTREAM_INTAKE"):
                read_upstream_urls()
