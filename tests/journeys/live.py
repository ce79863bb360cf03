"""A test client for the live cabinet, the WebSocket that sends updates of a person's applications."""

import asyncio
import json
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from typing import Any

from websockets.asyncio.client import ClientConnection, connect

from tests.journeys.installation import Installation
from tests.support.waiting import TEST_TIMEOUT_SECONDS

Frame = dict[str, Any]


@dataclass
class LiveCabinetClient:
    """Collects the frames received on the cabinet's WebSocket, in order of arrival."""

    socket: ClientConnection
    frames: list[Frame] = field(default_factory=list)

    @property
    def versions(self) -> list[int]:
        return [f["version"] for f in self.frames]

    @property
    def cursor(self) -> str:
        return str(self.frames[-1]["cursor"])

    async def receive_frame(self) -> Frame:
        async with asyncio.timeout(TEST_TIMEOUT_SECONDS):
            while "ping" in (frame := json.loads(await self.socket.recv())):
                pass
        self.frames.append(frame)
        return dict(frame)

    async def wait_for_version(self, version: int) -> Frame:
        """Receive frames until one has at least this version, and return it."""
        while not self.frames or self.frames[-1]["version"] < version:
            await self.receive_frame()
        return self.frames[-1]

    async def wait_closed(self) -> tuple[int, str]:
        """Wait until the socket closes, and return the close code and reason."""
        async with asyncio.timeout(TEST_TIMEOUT_SECONDS):
            await self.socket.wait_closed()
        return self.socket.close_code or 0, self.socket.close_reason or ""


@asynccontextmanager
async def watch_cabinet(installation: Installation, token: str, **hello: Any) -> AsyncIterator[LiveCabinetClient]:
    async with connect(f"{installation.url.replace('http', 'ws')}/api/cabinet/v1/live", compression=None) as socket:
        await socket.send(json.dumps({"token": token, **hello}))
        yield LiveCabinetClient(socket)
