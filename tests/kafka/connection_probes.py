"""Probe how aiokafka treats a closed or silent connection."""

import socket
from collections.abc import Awaitable, Callable
from typing import Any

from aiokafka.client import AIOKafkaClient
from aiokafka.conn import AIOKafkaConnection
from aiokafka.protocol.metadata import MetadataRequest


async def send_on_closed_connection(bootstrap: str) -> None:
    client = AIOKafkaClient(bootstrap_servers=bootstrap)
    await client.bootstrap()
    try:
        connection = await client._get_conn(client.get_random_node())
        writer = connection._writer
        writer.transport.abort()
        await writer.wait_closed()
        connection._writer = writer  # the state before aiokafka notices the close
        await connection.send(MetadataRequest([]))
    finally:
        await client.close()


async def read_silence_settings(bootstrap: str, connect: Callable[[Any], Awaitable[Any]]) -> tuple[int, int]:
    """Connect, and return whether the socket sends keepalive probes, and its timeout for unacknowledged data."""
    host, _, port = bootstrap.rpartition(":")
    _, writer = await connect(connection := AIOKafkaConnection(host, int(port)))
    read_option = writer.get_extra_info("socket").getsockopt
    try:
        return read_option(socket.SOL_SOCKET, socket.SO_KEEPALIVE), read_option(socket.SOL_TCP, socket.TCP_USER_TIMEOUT)
    finally:
        await connection.close()
