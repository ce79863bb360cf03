"""Gives TLS to the bundled client programs, which are built without it. They connect to a private Unix socket instead."""

import asyncio
import socket
import struct
import threading
from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress
from dataclasses import dataclass
from ssl import SSLContext
from tempfile import TemporaryDirectory
from typing import Self

from asyncpg import Connection

SSL_REQUEST = struct.pack("!II", 8, 80877103)
MESSAGE_HEADER = struct.Struct("!cI")
"""A message's type, and its length without the type."""
CHANNEL_BINDING_MECHANISM = b"SCRAM-SHA-256-PLUS\0"
SOCKETS_FOLDER = "/tmp"  # noqa: S108 - TMPDIR may be too long for the path of a socket
CONNECT_TIMEOUT_SECONDS = 30
CHUNK_BYTES = 256 * 1024


@dataclass(frozen=True)
class TlsTunnel:
    host: str
    port: int
    tls: SSLContext

    @classmethod
    def like(cls, connection: Connection) -> Self | None:
        """Return a tunnel that checks the server's certificate as this connection did, or None if it has no TLS."""
        # asyncpg builds the context from the PGSSL* variables, and has no public way to get it.
        tls = connection._transport.get_extra_info("sslcontext")  # type: ignore[attr-defined]
        if tls is None:
            return None
        host, port = connection._addr  # type: ignore[attr-defined]
        return cls(host, port, tls)

    @contextmanager
    def open(self) -> Iterator[str]:
        """Yield the socket's folder, as the host for a program. A thread serves it, because the caller blocks."""
        with TemporaryDirectory(dir=SOCKETS_FOLDER) as folder, socket.socket(socket.AF_UNIX) as listener:
            listener.bind(f"{folder}/.s.PGSQL.{self.port}")
            listener.listen()
            should_stop = threading.Event()
            thread = threading.Thread(target=asyncio.run, args=(self._serve(listener, should_stop),), name="tls-tunnel")
            thread.start()
            try:
                yield folder
            finally:
                should_stop.set()
                thread.join()

    async def _serve(self, listener: socket.socket, should_stop: threading.Event) -> None:
        with closing(await asyncio.start_unix_server(self._relay, sock=listener)):
            await asyncio.to_thread(should_stop.wait)

    async def _relay(self, from_client: asyncio.StreamReader, to_client: asyncio.StreamWriter) -> None:
        """The program reports a connection that breaks."""
        with closing(to_client), suppress(OSError, EOFError, asyncio.CancelledError):
            try:
                from_server, to_server = await asyncio.wait_for(self._connect(), CONNECT_TIMEOUT_SECONDS)
            except OSError as error:
                await from_client.read(CHUNK_BYTES)
                to_client.write(
                    _pack_message(b"E", f"SFATAL\0Mno TLS connection to {self.host}: {error!r}\0\0".encode())
                )
                return
            try:
                await asyncio.gather(_copy(from_client, to_server), _copy_responses(from_server, to_client))
            finally:
                to_server.transport.abort()

    async def _connect(self) -> tuple[asyncio.StreamReader, asyncio.StreamWriter]:
        """The answer is read from the bare socket, so that no unencrypted byte after it can reach the program."""
        loop = asyncio.get_running_loop()
        server = await asyncio.to_thread(socket.create_connection, (self.host, self.port), CONNECT_TIMEOUT_SECONDS)
        with server:
            server.setblocking(False)
            server.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
            await loop.sock_sendall(server, SSL_REQUEST)
            if await loop.sock_recv(server, 1) != b"S":
                raise ConnectionError("the server refuses TLS")
            return await asyncio.open_connection(sock=server.dup(), ssl=self.tls, server_hostname=self.host)


async def _copy_responses(from_server: asyncio.StreamReader, to_client: asyncio.StreamWriter) -> None:
    """A client without TLS stops if the first response offers channel binding. The services do not use it either."""
    kind, length = MESSAGE_HEADER.unpack(await from_server.readexactly(MESSAGE_HEADER.size))
    body = await from_server.readexactly(length - 4)
    to_client.write(_pack_message(kind, body.replace(CHANNEL_BINDING_MECHANISM, b"")))
    await _copy(from_server, to_client)


async def _copy(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    with closing(writer):
        while chunk := await reader.read(CHUNK_BYTES):
            writer.write(chunk)
            await writer.drain()


def _pack_message(kind: bytes, body: bytes) -> bytes:
    return MESSAGE_HEADER.pack(kind, len(body) + 4) + body
