"""Kafka connections that have just closed or may go silent, under uvloop as in production."""

import asyncio
import socket
from collections.abc import Awaitable, Callable
from typing import Any

import pytest
import uvloop
from aiokafka.client import AIOKafkaClient
from aiokafka.conn import AIOKafkaConnection
from aiokafka.errors import KafkaConnectionError
from aiokafka.protocol.metadata import MetadataRequest

from shared.transport.workarounds.silent_connections import patch_aiokafka_to_drop_dead_connections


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


def test_connection_ends_after_four_silent_seconds(kafka: str) -> None:
    """Only the settings are checked here. tests/machines cuts real links."""
    patch_aiokafka_to_drop_dead_connections()
    with asyncio.Runner(loop_factory=uvloop.new_event_loop) as runner:
        assert runner.run(read_silence_settings(kafka, AIOKafkaConnection.connect)) == (1, 4000)


class TestConnectionClosedByUvloop:
    def test_send_on_closed_connection_raises_kafka_connection_error(self, kafka: str) -> None:
        with asyncio.Runner(loop_factory=uvloop.new_event_loop) as runner, pytest.raises(KafkaConnectionError):
            runner.run(send_on_closed_connection(kafka))
