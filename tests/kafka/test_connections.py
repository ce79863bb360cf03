"""Kafka connections that have just closed or may go silent, under uvloop as in production."""

import asyncio

import pytest
import uvloop
from aiokafka.conn import AIOKafkaConnection
from aiokafka.errors import KafkaConnectionError

from shared.transport.workarounds.silent_connections import patch_aiokafka_to_drop_dead_connections
from tests.kafka.connection_probes import read_silence_settings, send_on_closed_connection


def test_connection_ends_after_four_silent_seconds(kafka: str) -> None:
    """Only the settings are checked here. tests/machines cuts real links."""
    patch_aiokafka_to_drop_dead_connections()
    with asyncio.Runner(loop_factory=uvloop.new_event_loop) as runner:
        assert runner.run(read_silence_settings(kafka, AIOKafkaConnection.connect)) == (1, 4000)


class TestConnectionClosedByUvloop:
    def test_send_on_closed_connection_raises_kafka_connection_error(self, kafka: str) -> None:
        with asyncio.Runner(loop_factory=uvloop.new_event_loop) as runner, pytest.raises(KafkaConnectionError):
            runner.run(send_on_closed_connection(kafka))
