"""Tests of WebSockets through the gateway, with plain ASGI apps as upstreams."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any

import pytest
from starlette.types import ASGIApp, Receive, Scope, Send
from websockets.asyncio.client import ClientConnection, connect
from websockets.exceptions import ConnectionClosed, InvalidStatus
from websockets.typing import Subprotocol

from tests.stack.gateway_helpers import gateway_to_intake, running_app


class EchoSocketApp:
    """A WebSocket app that echoes messages and closes with 4401 on `bye`. It records the client's close code."""

    def __init__(self) -> None:
        self.headers: dict[bytes, bytes] = {}
        self.query = b""
        self.close_code: int | None = None

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        self.headers, self.query = dict(scope["headers"]), scope["query_string"]
        await receive()
        await send({"type": "websocket.accept", "subprotocol": next(iter(scope["subprotocols"]), None)})
        while (message := await receive())["type"] == "websocket.receive":
            if message.get("text") == "bye":
                await send({"type": "websocket.close", "code": 4401, "reason": "token over"})
                return
            await send(
                {"type": "websocket.send", **{k: v for k, v in message.items() if k != "type" and v is not None}}
            )
        self.close_code = message["code"]


@asynccontextmanager
async def connect_through_gateway(
    echo_app: ASGIApp, path: str = "/api/intake/v1/live", **options: Any
) -> AsyncIterator[ClientConnection]:
    async with (
        running_app(echo_app) as upstream_url,
        gateway_to_intake(upstream_url) as url,
        connect(url.replace("http", "ws", 1) + path, **options) as socket,
    ):
        yield socket


class TestWhenTheServiceAccepts:
    async def test_frames_pass_both_ways(self) -> None:
        async with connect_through_gateway(EchoSocketApp()) as socket:
            await socket.send("тіркелді")
            await socket.send(b"\x00\xff")
            assert (await socket.recv(), await socket.recv()) == ("тіркелді", b"\x00\xff")

    async def test_headers_query_and_subprotocol_pass(self) -> None:
        echo_app, subprotocols = EchoSocketApp(), [Subprotocol("cabinet")]
        async with connect_through_gateway(
            echo_app, "/api/intake/v1/live?since=7", subprotocols=subprotocols, origin="http://a.kz"
        ) as socket:
            assert socket.subprotocol == "cabinet"
        assert (echo_app.query, echo_app.headers[b"origin"]) == (b"since=7", b"http://a.kz")
        assert echo_app.headers[b"x-forwarded-for"] == b"127.0.0.1"

    async def test_services_close_code_reaches_the_client(self) -> None:
        async with connect_through_gateway(EchoSocketApp()) as socket:
            await socket.send("bye")
            with pytest.raises(ConnectionClosed) as closed:
                await socket.recv()
        assert closed.value.rcvd is not None
        assert (closed.value.rcvd.code, closed.value.rcvd.reason) == (4401, "token over")

    async def test_clients_close_code_reaches_the_service(self) -> None:
        echo_app = EchoSocketApp()
        async with connect_through_gateway(echo_app) as socket:
            await socket.send("one")
            await socket.recv()
            await socket.close(3001, "enough")
        assert echo_app.close_code == 3001


class TestWhenTheServiceRefuses:
    async def test_rejected_handshake_returns_the_services_status(self, caplog: pytest.LogCaptureFixture) -> None:
        async def reject_handshake(scope: Scope, receive: Receive, send: Send) -> None:
            await send({"type": "websocket.http.response.start", "status": 401, "headers": []})
            await send({"type": "websocket.http.response.body", "body": b"who?"})

        with pytest.raises(InvalidStatus) as refused:
            async with connect_through_gateway(reject_handshake):
                pass
        assert refused.value.response.status_code == 401
        assert [record.message for record in caplog.records if record.levelname == "ERROR"] == []


class TestNoUpstreamAvailable:
    async def test_handshake_gets_503_with_retry_after_if_no_upstream_is_up(self, unreachable_url: str) -> None:
        async with gateway_to_intake(unreachable_url) as url:
            with pytest.raises(InvalidStatus) as refused:
                await connect(url.replace("http", "ws", 1) + "/api/intake/v1/live")
        assert refused.value.response.status_code == 503
        assert "Retry-After" in refused.value.response.headers


class TestWhenTheProcessDies:
    async def test_silent_upstream_closes_the_socket_with_the_restart_code(
        self, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        monkeypatch.setattr("shared.socket_client.MAX_SILENCE_SECONDS", 0.01)
        async with connect_through_gateway(EchoSocketApp()) as socket:
            await socket.wait_closed()
        assert socket.close_code == 1012

    async def test_upstream_crash_closes_the_socket_with_an_error_or_restart_code(self) -> None:
        async def crash_after_message(scope: Scope, receive: Receive, send: Send) -> None:
            await receive()
            await send({"type": "websocket.accept"})
            await receive()
            raise SystemError

        async with connect_through_gateway(crash_after_message) as socket:
            await socket.send("die")
            with pytest.raises(ConnectionClosed) as closed:
                await socket.recv()
        assert closed.value.rcvd is not None
        assert closed.value.rcvd.code in (1011, 1012)
