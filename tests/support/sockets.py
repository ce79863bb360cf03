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
from tests.support.waiting import TEST_TIMEOUT_SECONDS


@asynccontextmanager
async def open_live_socket(app: FastAPI, path: str, **hello: str) -> AsyncIterator[ClientConnection]:
    with bind_socket("127.0.0.1", 0) as listener:
        url = f"ws://127.0.0.1:{listener.getsockname()[1]}{path}"
        async with serve_app(app, listener), connect(url, max_size=None) as socket:
            await socket.send(json.dumps(hello))
            yield socket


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
