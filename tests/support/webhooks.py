"""A webhook receiver on the loopback, which answers as a test tells it to."""

import asyncio
import json
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager, suppress
from dataclasses import dataclass, field
from ssl import SSLContext
from typing import Any, NamedTuple

from shared.kernel.runtime.cancellation import cancel_and_wait
from tests.support.waiting import TEST_TIMEOUT_SECONDS

Answer = int | bytes | Callable[[asyncio.StreamWriter], Awaitable[None]]
"""A status, a whole response, or a function that writes the response."""


class ReceivedHook(NamedTuple):
    target: str
    headers: dict[str, str]
    body: bytes

    @property
    def event(self) -> dict[str, Any]:
        return dict(json.loads(self.body))


@dataclass
class WebhookReceiver:
    """Gives the `answers` in turn, and 204 after them."""

    answers: list[Answer]
    url: str = ""
    hooks: list[ReceivedHook] = field(default_factory=list)
    connections: list[asyncio.Task[None]] = field(default_factory=list)
    _received: asyncio.Event = field(default_factory=asyncio.Event)

    @property
    def ids(self) -> list[str]:
        return [hook.headers["webhook-id"] for hook in self.hooks]

    async def wait_for_hooks(self, count: int) -> None:
        async with asyncio.timeout(TEST_TIMEOUT_SECONDS):
            while len(self.hooks) < count:
                self._received.clear()
                await self._received.wait()

    def accept_connection(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        task = asyncio.create_task(self._serve(reader, writer))
        task.add_done_callback(lambda _: writer.transport.abort())
        self.connections.append(task)

    async def _serve(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        with suppress(asyncio.IncompleteReadError, OSError):
            while not writer.is_closing():
                request_line, *lines = (await reader.readuntil(b"\r\n\r\n")).decode().strip().split("\r\n")
                headers = dict(line.split(": ", 1) for line in lines)
                body = await reader.readexactly(int(headers["content-length"]))
                self.hooks.append(ReceivedHook(request_line.split()[1], headers, body))
                self._received.set()
                answer = self.answers.pop(0) if self.answers else 204
                if callable(answer):
                    await answer(writer)
                else:
                    writer.write(answer if isinstance(answer, bytes) else build_response(answer))


def build_response(status: int, *headers: str) -> bytes:
    return "\r\n".join([f"HTTP/1.1 {status} Status", "content-length: 0", *headers, "", ""]).encode()


async def hang(_: asyncio.StreamWriter) -> None:
    await asyncio.Event().wait()


@asynccontextmanager
async def run_receiver(
    *answers: Answer, tls: SSLContext | None = None, host: str = "127.0.0.1", port: int = 0
) -> AsyncIterator[WebhookReceiver]:
    receiver = WebhookReceiver(list(answers))
    server = await asyncio.start_server(receiver.accept_connection, host, port, ssl=tls)
    receiver.url = f"{'https' if tls else 'http'}://{host}:{server.sockets[0].getsockname()[1]}/hook?key=hidden"
    try:
        yield receiver
    finally:
        server.close()
        await cancel_and_wait(*receiver.connections)
