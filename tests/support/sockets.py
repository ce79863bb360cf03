"""A WebSocket client for testing live updates against a real server."""

import asyncio
import json
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any

import pytest
from fastapi import FastAPI
from websockets.asyncio.client import ClientConnection, connect
from websockets.exceptions import ConnectionClosed

from reglament.http_server import bind_socket, serve_app
from shared.web.live_socket import LiveUpdateWebSocket
from tests.support.waiting import TEST_TIMEOUT_SECONDS, eventually


@asynccontextmanager
async def open_live_socket(app: FastAPI, path: str, **hello: str) -> AsyncIterator[ClientConnection]:
    with bind_socket("127.0.0.1", 0) as listener:
        url = f"ws://127.0.0.1:{listener.getsockname()[1]}{path}"
        async with serve_app(app, listener), connect(url, max_size=None) as socket:
            await socket.send(json.dumps(hello))
            yield socket


def record_socket_expiries(monkeypatch: pytest.MonkeyPatch) -> list[asyncio.Timeout]:
    """Return a list that collects, for each socket served from now on, the timer that closes it when its token expires."""
    expiries, receive_renewals = list[asyncio.Timeout](), LiveUpdateWebSocket._receive_token_renewals

    def record_expiry(socket: LiveUpdateWebSocket, caller: Any, expiry: asyncio.Timeout, authorize: Any) -> Any:
        expiries.append(expiry)
        return receive_renewals(socket, caller, expiry, authorize)

    monkeypatch.setattr(LiveUpdateWebSocket, "_receive_token_renewals", record_expiry)
    return expiries


async def renew_token(socket: ClientConnection, token: str, expiry: asyncio.Timeout) -> None:
    """Send a token that lasts at least a minute longer, and wait until the server has postponed the socket's expiry."""
    before = expiry.when()
    await socket.send(json.dumps({"token": token}))
    await eventually(lambda: asyncio.sleep(0, expiry.when() > before + 60))


async def receive_frame(socket: ClientConnection) -> dict[str, Any]:
    async with asyncio.timeout(TEST_TIMEOUT_SECONDS):
        message: dict[str, Any] = json.loads(await socket.recv())
    return message


async def wait_for_close(socket: ClientConnection) -> tuple[int, str]:
    """Discard frames until the socket closes, and return the close code and reason."""
    async with asyncio.timeout(TEST_TIMEOUT_SECONDS):
        with pytest.raises(ConnectionClosed):
            await _discard_frames(socket)
    return socket.close_code or 0, socket.close_reason or ""


async def _discard_frames(socket: ClientConnection) -> None:
    while True:
        await socket.recv()
