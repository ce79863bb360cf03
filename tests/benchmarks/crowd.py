"""Load generator: thousands of minimal WebSocket clients in a separate process, so that the server is the bottleneck.

Run as `python -m tests.benchmarks.crowd PORT PATH FILE`, where the file has one first message per line. It reads
commands from standard input and answers each with a line of JSON. `open` connects all clients and waits for a frame
each. `expect` and then `next` wait for one more frame each. `drop` aborts all connections. `forget` discards the
clients' cursors.
"""

import asyncio
import json
import signal
import sys
import time
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, cast

import uvloop

from deploy.child import exit_with_parent
from tests.benchmarks.serve import raise_open_file_limit

UPGRADE_REQUEST = (
    "GET {path} HTTP/1.1\r\nHost: bench\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
    "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\nSec-WebSocket-Version: 13\r\n\r\n"
)
OPCODE_TEXT = 1
OPCODE_CLOSE = 8
OPCODE_PING = 9
OPCODE_PONG = 10
RECONNECT_DELAY_SECONDS = 0.2
MAX_RECONNECTS = 20


def encode_client_frame(opcode: int, content: bytes) -> bytes:
    """Encode a client's WebSocket frame. The mask is all zeros, so the content is unchanged."""
    size = len(content)
    length = bytes([0x80 | size]) if size < 126 else bytes([0x80 | 126]) + size.to_bytes(2, "big")
    return bytes([0x80 | opcode]) + length + bytes(4) + content


@dataclass(eq=False)
class RawSocketClient(asyncio.Protocol):
    """One minimal WebSocket client. `frames` counts state frames; `closed` counts refusals by the server."""

    hello: dict[str, Any]
    upgrade: bytes
    frames: int = 0
    closed: int = 0
    close_reason: str = ""
    opened: bool = False
    target_frames: int = 0
    target_reached: asyncio.Event = field(default_factory=asyncio.Event)
    transport: asyncio.Transport | None = None
    _buffer: bytearray = field(default_factory=bytearray)

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        self.transport, self.opened = cast("asyncio.Transport", transport), False
        self._buffer.clear()
        self.transport.write(self.upgrade)

    def data_received(self, data: bytes) -> None:
        self._buffer += data
        if not self.opened:
            if (end := self._buffer.find(b"\r\n\r\n")) < 0:
                return
            if not self._buffer.startswith(b"HTTP/1.1 101"):
                self._record_refusal(bytes(self._buffer).partition(b"\r\n")[0])
                return
            del self._buffer[: end + 4]
            self.opened = True
            self._send(OPCODE_TEXT, json.dumps(self.hello).encode())
        while frame := self._parse_frame():
            self._handle_frame(*frame)

    def connection_lost(self, _: Exception | None) -> None:
        self.transport = None

    def expect_frames(self, more: int) -> None:
        self.target_frames = self.frames + more
        self.target_reached.clear()

    def drop(self) -> None:
        if self.transport:
            self.transport.abort()
            self.transport = None

    def _parse_frame(self) -> tuple[int, bytes] | None:
        buffer = self._buffer
        if len(buffer) < 2:
            return None
        size, begin = buffer[1] & 0x7F, 2
        if size > 125:
            begin = 4 if size == 126 else 10
            size = int.from_bytes(buffer[2:begin], "big")
        if len(buffer) < begin + size:
            return None
        opcode, content = buffer[0] & 0x0F, bytes(buffer[begin : begin + size])
        del buffer[: begin + size]
        return opcode, content

    def _handle_frame(self, opcode: int, content: bytes) -> None:
        if opcode == OPCODE_PING:
            self._send(OPCODE_PONG, content)
        elif opcode == OPCODE_CLOSE:
            self._record_refusal(content)
        elif opcode == OPCODE_TEXT and not content.startswith(b'{"ping"'):
            self.frames += 1
            if (at := content.rfind(b'"cursor":"')) > 0:
                self.hello["cursor"] = content[at + 10 :].partition(b'"')[0].decode()
            if self.frames >= self.target_frames:
                self.target_reached.set()

    def _record_refusal(self, reason: bytes) -> None:
        self.closed += 1
        self.close_reason = reason.decode(errors="replace")
        self.drop()

    def _send(self, opcode: int, content: bytes) -> None:
        if self.transport:
            self.transport.write(encode_client_frame(opcode, content))


class ClientPool:
    """All clients of the load generator. Its public methods are the commands read from standard input."""

    def __init__(self, port: int, path: str, hellos: list[dict[str, Any]]) -> None:
        upgrade = UPGRADE_REQUEST.format(path=path).encode()
        self.port, self.readers = port, [RawSocketClient(hello, upgrade) for hello in hellos]

    async def open(self) -> dict[str, float]:
        """Connect all clients and return the seconds until each has its first frame. Refused clients reconnect."""
        started_at = time.perf_counter()
        for reader in self.readers:
            reader.expect_frames(1)
        await asyncio.gather(*(self._connect_until_served(reader) for reader in self.readers))
        return {"seconds": time.perf_counter() - started_at}

    async def _connect_until_served(self, reader: RawSocketClient) -> None:
        loop = asyncio.get_running_loop()
        while not reader.target_reached.is_set():
            if reader.transport is None:
                try:
                    await loop.create_connection(lambda: reader, "127.0.0.1", self.port)
                except OSError:
                    reader.closed += 1
            try:
                async with asyncio.timeout(RECONNECT_DELAY_SECONDS if reader.transport is None else 1):
                    await reader.target_reached.wait()
            except TimeoutError:
                if reader.closed > MAX_RECONNECTS:
                    raise RuntimeError(reader.close_reason) from None

    def forget(self) -> dict[str, float]:
        """Discard all cursors, so that the clients connect as if for the first time."""
        for reader in self.readers:
            reader.hello.pop("cursor", None)
        return {}

    def expect(self) -> dict[str, float]:
        for reader in self.readers:
            reader.expect_frames(1)
        return {}

    async def next(self, timeout_seconds: float = 60) -> dict[str, float]:
        """Wait for the expected frames, and return the elapsed seconds and how many frames did not arrive in time."""
        started_at = time.perf_counter()
        waiting = asyncio.gather(*(reader.target_reached.wait() for reader in self.readers))
        try:
            async with asyncio.timeout(timeout_seconds):
                await waiting
        except TimeoutError:
            pass
        missing = sum(not reader.target_reached.is_set() for reader in self.readers)
        return {"seconds": time.perf_counter() - started_at, "missing": missing}

    def drop(self) -> dict[str, float]:
        for reader in self.readers:
            reader.drop()
        return {}


async def serve_commands(port: int, path: str, hellos: list[dict[str, Any]]) -> None:
    crowd = ClientPool(port, path, hellos)
    lines = asyncio.StreamReader()
    await asyncio.get_running_loop().connect_read_pipe(lambda: asyncio.StreamReaderProtocol(lines), sys.stdin)
    while command := (await lines.readline()).decode().strip():
        result = getattr(crowd, command)()
        print(json.dumps(await result if asyncio.iscoroutine(result) else result), flush=True)


@dataclass
class LoadGeneratorHandle:
    """The benchmark's handle for sending commands to the load generator process."""

    process: asyncio.subprocess.Process

    async def send_command(self, command: str) -> dict[str, float]:
        assert self.process.stdin
        assert self.process.stdout
        self.process.stdin.write(f"{command}\n".encode())
        answer: dict[str, float] = json.loads(await self.process.stdout.readline())
        return answer


@asynccontextmanager
async def start_load_generator(port: int, path: str, hellos: Path) -> AsyncIterator[LoadGeneratorHandle]:
    command = [sys.executable, "-m", "tests.benchmarks.crowd", str(port), path, str(hellos)]
    process = await asyncio.create_subprocess_exec(
        *command, stdin=-1, stdout=-1, preexec_fn=exit_with_parent(signal.SIGKILL)
    )
    try:
        yield LoadGeneratorHandle(process)
    finally:
        process.kill()
        await process.wait()


if __name__ == "__main__":
    raise_open_file_limit()
    _hellos = [json.loads(line) for line in Path(sys.argv[3]).read_text().splitlines()]
    with asyncio.Runner(loop_factory=uvloop.new_event_loop) as _runner:
        _runner.run(serve_commands(int(sys.argv[1]), sys.argv[2], _hellos))
