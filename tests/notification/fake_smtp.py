"""A fake SMTP server for tests. It listens on a local socket and gives scripted replies."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from email import message_from_bytes, policy
from email.message import EmailMessage

MAX_EMAIL_BYTES = 10_000_000


@dataclass
class FakeSmtpServer:
    """An SMTP server that records the e-mails it accepts.

    `sender_replies` and `recipient_replies` are the replies to the next MAIL and RCPT commands. `data_replies` are the
    replies to the next e-mails, which are then recorded as `rejected`. When the replies run out, the reply is 250.
    """

    port: int = 0
    accepted: list[EmailMessage] = field(default_factory=list)
    sender_replies: list[str] = field(default_factory=list)
    recipient_replies: list[str] = field(default_factory=list)
    data_replies: list[str] = field(default_factory=list)
    rejected: list[EmailMessage] = field(default_factory=list)
    quit_reply: str = "221 bye"

    @asynccontextmanager
    async def open(self) -> AsyncIterator[FakeSmtpServer]:
        async with await asyncio.start_server(self._serve, "127.0.0.1", 0, limit=MAX_EMAIL_BYTES) as server:
            self.port = server.sockets[0].getsockname()[1]
            yield self

    async def _serve(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        def reply(line: str) -> None:
            writer.write(f"{line}\r\n".encode())

        reply("220 post office")
        while line := await reader.readline():
            match line.decode().split()[0].upper():
                case "MAIL":
                    reply(self.sender_replies.pop(0) if self.sender_replies else "250 well")
                case "RCPT":
                    reply(self.recipient_replies.pop(0) if self.recipient_replies else "250 taken")
                case "DATA":
                    reply("354 go on")
                    raw = await reader.readuntil(b"\r\n.\r\n")
                    mail = message_from_bytes(raw[:-3], policy=policy.default)
                    (self.rejected if self.data_replies else self.accepted).append(mail)
                    reply(self.data_replies.pop(0) if self.data_replies else "250 taken")
                case "QUIT":
                    reply(self.quit_reply)
                    break
                case _:
                    reply("250 well")
        writer.close()
