"""An SMS provider that speaks just enough SMPP 3.4 for Kannel."""

import asyncio
import struct
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, closing, suppress
from dataclasses import dataclass, field

HEADER = struct.Struct(">4I")
SUBMIT_SM, DELIVER_SM, BIND_TRANSCEIVER, RESPONSE = 4, 5, 9, 0x80000000
INVALID_DESTINATION = 0x0B
HAS_SEGMENT_HEADER = 0x40
UCS2 = 8


@dataclass
class FakeProvider:
    """`state` is what its receipts say. If it is None, the provider rejects each SMS."""

    state: str | None = "DELIVRD"
    segments: list[str] = field(default_factory=list)
    _writers: list[asyncio.StreamWriter] = field(default_factory=list)

    @asynccontextmanager
    async def open(self) -> AsyncIterator[FakeProvider]:
        async with await asyncio.start_server(self._serve, "127.0.0.1", 2775):
            try:
                yield self
            finally:
                for writer in self._writers:
                    writer.close()

    async def _serve(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        self._writers.append(writer)
        with closing(writer), suppress(asyncio.IncompleteReadError, ConnectionError):
            while True:
                length, command, _, sequence = HEADER.unpack(await reader.readexactly(HEADER.size))
                body = await reader.readexactly(length - HEADER.size)
                if command == SUBMIT_SM:
                    writer.write(self._take_segment(sequence, body))
                elif not command & RESPONSE:
                    writer.write(pack(command | RESPONSE, sequence, b"\0" if command == BIND_TRANSCEIVER else b""))

    def _take_segment(self, sequence: int, body: bytes) -> bytes:
        if self.state is None:
            return pack(SUBMIT_SM | RESPONSE, sequence, b"\0", INVALID_DESTINATION)
        _service, rest = body.split(b"\0", 1)
        sender, rest = rest[2:].split(b"\0", 1)
        phone, rest = rest[2:].split(b"\0", 1)
        is_segment = rest[0] & HAS_SEGMENT_HEADER
        _schedule, _validity, rest = rest[3:].split(b"\0", 2)
        wants_receipt, _, coding, _, length = rest[:5]
        assert coding == UCS2
        content = rest[5 : 5 + length]
        self.segments.append(content[content[0] + 1 if is_segment else 0 :].decode("utf-16-be"))
        text = f"id:{sequence} sub:001 dlvrd:001 submit date:2601010000 done date:2601010000 stat:{self.state} err:000"
        receipt = b"\0\1\1%b\0\5\0%b\0\4%b%c%b" % (phone, sender, bytes(8), len(text), text.encode())
        answer = pack(SUBMIT_SM | RESPONSE, sequence, b"%d\0" % sequence)
        return answer + pack(DELIVER_SM, sequence, receipt) if wants_receipt else answer


def pack(command: int, sequence: int, body: bytes, status: int = 0) -> bytes:
    return HEADER.pack(HEADER.size + len(body), command, status, sequence) + body
