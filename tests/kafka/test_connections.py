"""Sending on a Kafka connection that has just closed, under uvloop as in production."""

import asyncio

import pytest
import uvloop
from aiokafka.client import AIOKafkaClient
from aiokafka.errors import KafkaConnectionError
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


class TestConnectionClosedByUvloop:
    def test_send_on_closed_connection_raises_kafka_connection_error(self, kafka: str) -> None:
        with asyncio.Runner(loop_factory=uvloop.new_event_loop) as runner, pytest.raises(KafkaConnectionError):
            runner.run(send_on_closed_connection(kafka))
