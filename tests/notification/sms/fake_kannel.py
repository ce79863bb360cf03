"""A stand-in for Kannel's `sendsms` on a local socket."""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager, closing
from dataclasses import dataclass, field


@dataclass
class FakeKannel:
    """Each of `requests` has the headers, and the body as `text`. With no `status`, it hangs up without an answer."""

    url: str = ""
    status: int | None = 202
    before_answer: Callable[[], Awaitable[object]] | None = None
    requests: list[dict[str, str]] = field(default_factory=list)

    @asynccontextmanager
    async def open(self) -> AsyncIterator[FakeKannel]:
        async with await asyncio.start_server(self._answer, "127.0.0.1", 0) as server:
            self.url = f"http://127.0.0.1:{server.sockets[0].getsockname()[1]}/cgi-bin/sendsms"
            yield self

    async def _answer(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        with closing(writer):
            first_line, *lines = (await reader.readuntil(b"\r\n\r\n")).decode().strip().splitlines()
            assert first_line == "POST /cgi-bin/sendsms HTTP/1.1"
            headers = dict(line.split(": ", 1) for line in lines)
            body = await reader.readexactly(int(headers["Content-Length"]))
            self.requests.append({**headers, "text": body.decode()})
            if self.before_answer:
                await self.before_answer()
            if self.status:
                writer.write(b"HTTP/1.1 %d Answer\r\nContent-Length: 0\r\n\r\n" % self.status)
