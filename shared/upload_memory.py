"""Bounds the memory of uploads in progress. Beyond the bound they wait, and their senders with them."""

import asyncio
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field

from starlette.types import Message, Receive

SMALL_BODY_BYTES = 1_000_000
"""A body up to this size never waits. The limit on concurrent requests bounds those."""
MAX_UPLOAD_BYTES_IN_MEMORY = 100_000_000
MAX_WAIT_SECONDS = 25
"""Less than the gateway waits for a service to take the next part of a body."""
MAX_SILENCE_SECONDS = 60


@dataclass
class UploadMemory:
    """The bytes that have arrived for unfinished requests. A slow sender holds only what it has sent.

    One upload at a time may exceed `max_bytes`, because half-received ones would otherwise wait for each other forever.
    """

    max_bytes: int = MAX_UPLOAD_BYTES_IN_MEMORY
    held_bytes: int = 0
    exceeding: _Upload | None = None
    released: asyncio.Event = field(default_factory=asyncio.Event)

    @contextmanager
    def meter(self, receive: Receive, max_kept_bytes: int) -> Iterator[Receive]:
        """Yield a `receive` whose bytes count until the block ends. The caller discards those beyond `max_kept_bytes`.

        It raises TimeoutError if it has waited too long for room or for the sender.
        """
        if max_kept_bytes <= SMALL_BODY_BYTES:
            yield receive
            return
        upload = _Upload(self, receive, max_kept_bytes)
        try:
            yield upload.receive_when_there_is_room
        finally:
            self.held_bytes -= upload.size
            if self.exceeding is upload:
                self.exceeding = None
            self.released.set()
            self.released = asyncio.Event()


@dataclass(eq=False)
class _Upload:
    memory: UploadMemory
    receive: Receive
    max_kept_bytes: int
    size: int = 0
    has_more: bool = True

    async def receive_when_there_is_room(self) -> Message:
        is_large = self.has_more and self.size > SMALL_BODY_BYTES
        message = await (self._receive_part_of_large_body() if is_large else self.receive())
        kept = min(len(message.get("body", b"")), self.max_kept_bytes - self.size)
        self.size += kept
        self.memory.held_bytes += kept
        self.has_more = message.get("more_body", False)
        return message

    async def _receive_part_of_large_body(self) -> Message:
        try:
            await self._wait_for_room()
        except TimeoutError:
            await self._discard_rest()
            raise
        return await self._receive_unless_silent()

    async def _wait_for_room(self) -> None:
        memory = self.memory
        async with asyncio.timeout(MAX_WAIT_SECONDS):
            while memory.held_bytes >= memory.max_bytes and memory.exceeding is not self:
                if memory.exceeding is None:
                    memory.exceeding = self
                else:
                    await memory.released.wait()

    async def _discard_rest(self) -> None:
        """A client that is still sending would not see the refusal."""
        received = self.size
        while self.has_more and received <= self.max_kept_bytes:
            message = await self._receive_unless_silent()
            received += len(message.get("body", b""))
            self.has_more = message.get("more_body", False)

    async def _receive_unless_silent(self) -> Message:
        """A sender that falls silent is given up, so that it does not keep the others waiting."""
        async with asyncio.timeout(MAX_SILENCE_SECONDS):
            return await self.receive()
