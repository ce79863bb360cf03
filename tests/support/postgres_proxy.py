"""A TCP proxy in front of the test PostgreSQL's socket. It simulates TLS, a connection pooler or a vanished host."""

import asyncio
import ssl
import struct
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, suppress

from deploy.postgres.embedded import EmbeddedPostgres
from deploy.postgres.folders import SOCKET_FILE_NAME
from shared.kernel.postgres import watchdog
from shared.kernel.runtime.cancellation import cancel_and_wait

SSL_REQUEST_CODE = 80877103


class PostgresProxy:
    """Forwards bytes in both directions, and terminates TLS if `tls` is given.

    With `accepts_settings=False` it rejects session settings, as a pooler does. Set `ignores_new_connections` to accept
    connections without ever answering them, and `seconds_per_chunk` to imitate a slow network.
    """

    def __init__(
        self, postgres: EmbeddedPostgres, tls: ssl.SSLContext | None = None, accepts_settings: bool = True
    ) -> None:
        self._socket, self._tls, self._accepts_settings = str(postgres.socket / SOCKET_FILE_NAME), tls, accepts_settings
        self._forwarding_tasks: list[asyncio.Task[None]] = []
        self._writers: list[asyncio.StreamWriter] = []
        self._last_request_marker: bytes | None = None
        self.ignores_new_connections, self.seconds_per_chunk = False, 0.0
        self._is_closed = False
        self.ignored_count = self.frozen_count = 0

    def freeze_connections(self) -> None:
        """Silently stop forwarding on the current connections. New connections still work."""
        for task in self._forwarding_tasks:
            self.frozen_count += task.cancel()

    def freeze_after_request_with(self, marker: bytes) -> None:
        """Freeze the connections just after these bytes have been passed on, so that their response is lost."""
        self._last_request_marker = None if self.frozen_count else marker

    def close(self) -> None:
        self._is_closed = True
        self.freeze_connections()
        for writer in self._writers:
            writer.close()

    async def serve(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        self._writers.append(writer)
        if self.ignores_new_connections:
            self.ignored_count += 1
            return
        with suppress(asyncio.IncompleteReadError, ConnectionError):  # the client gave up this attempt
            await self._connect_to_server(reader, writer)
        if self._is_closed:
            self.close()

    async def _connect_to_server(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        startup_packet = await _read_packet(reader)
        while struct.unpack("!I", startup_packet[4:8])[0] == SSL_REQUEST_CODE:
            writer.write(b"S" if self._tls else b"N")
            if self._tls:
                await _start_tls(writer, self._tls)
            startup_packet = await _read_packet(reader)
        if not self._accepts_settings and b"timeout" in startup_packet:
            error_message = b"SFATAL\0C08P01\0Munsupported startup parameter: idle_in_transaction_session_timeout\0\0"
            writer.write(b"E" + struct.pack("!I", len(error_message) + 4) + error_message)
            writer.close()
            return
        from_server, to_server = await asyncio.open_unix_connection(self._socket)
        to_server.write(startup_packet)
        self._writers.append(to_server)
        self._forwarding_tasks += [
            asyncio.create_task(self._forward(reader, to_server)),
            asyncio.create_task(self._forward(from_server, writer)),
        ]

    async def _forward(self, source: asyncio.StreamReader, target: asyncio.StreamWriter) -> None:
        with suppress(ConnectionError):
            while data := await source.read(65536):
                target.write(data)
                if self._last_request_marker and self._last_request_marker in data:
                    self._last_request_marker = None
                    self.freeze_connections()
                await target.drain()
                await asyncio.sleep(self.seconds_per_chunk)
        target.close()


async def _start_tls(writer: asyncio.StreamWriter, context: ssl.SSLContext) -> None:
    """If the client leaves just after the handshake, asyncio takes away the writer's transport, and closing it fails."""
    plain_transport = writer.transport
    try:
        await writer.start_tls(context)
    finally:
        if writer.transport is None:
            writer._transport = plain_transport
            raise ConnectionResetError


async def _read_packet(reader: asyncio.StreamReader) -> bytes:
    length = await reader.readexactly(4)
    return length + await reader.readexactly(struct.unpack("!I", length)[0] - 4)


@asynccontextmanager
async def run_proxy(proxy: PostgresProxy, host: str = "127.0.0.1") -> AsyncIterator[int]:
    """Run the proxy on a free loopback port and yield the port."""
    server = await asyncio.start_server(proxy.serve, host, 0)
    port = server.sockets[0].getsockname()[1]
    try:
        yield port
    finally:
        await _stop_watching_port(port)
        server.close()
        proxy.close()


async def _stop_watching_port(port: int) -> None:
    """Keep the watchdog from calling this port again, which a later test may use for something else."""
    if watching := watchdog._WATCHDOG_BY_LOOP.get(asyncio.get_running_loop()):
        databases = [watching._databases.pop(dsn) for dsn in [*watching._databases] if str(port) in dsn]
        await cancel_and_wait(*(database.inspection for database in databases if database.inspection))
        await asyncio.sleep(0.01)  # the proxy accepts a connection that was on its way, and can then close it
