"""Read a service's WebSocket, and notice without pings when the service is gone."""

import asyncio
from collections.abc import AsyncIterator

from websockets.asyncio.client import ClientConnection
from websockets.exceptions import ConnectionClosed

MAX_SILENCE_SECONDS = 45.0
"""Two heartbeats have been missed by then."""


async def read_frames_until_silent(socket: ClientConnection) -> AsyncIterator[str | bytes]:
    """Yield the frames until the socket closes. A silent socket is aborted, and so ends with the code 1006."""
    while True:
        timer = asyncio.get_running_loop().call_later(MAX_SILENCE_SECONDS, socket.transport.abort)
        try:
            frame = await socket.recv()
        except ConnectionClosed:
            return
        finally:
            timer.cancel()
        yield frame
