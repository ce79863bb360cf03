"""A consumer that knows no live broker is detected, so that it can restart from the bootstrap addresses."""

import asyncio
import math
from collections.abc import AsyncIterator, Iterator
from itertools import count, repeat
from unittest.mock import AsyncMock, Mock

import pytest
from aiokafka import AIOKafkaConsumer
from aiokafka.errors import KafkaError
from aiokafka.structs import BrokerMetadata

from shared.transport import stalled_consumer as module
from shared.transport.stalled_consumer import wait_until_kafka_consumer_stalls
from tests.kafka.running import KafkaLink
from tests.support.waiting import TEST_TIMEOUT_SECONDS


@pytest.fixture
async def consumer(link: KafkaLink, monkeypatch: pytest.MonkeyPatch) -> AsyncIterator[AIOKafkaConsumer]:
    """Yield a consumer that refreshes metadata five times a second and counts as stalled in under four seconds."""
    monkeypatch.setattr(module, "METADATA_REFRESH_SECONDS", 0.75)
    monkeypatch.setattr(module, "RECONNECT_SECONDS", 1.5)
    async with AIOKafkaConsumer(
        link.cluster.prefix + "ApplicationAdmitted", **link.cluster.client_options, metadata_max_age_ms=200
    ) as started:
        yield started


def leave_only_a_dead_broker(consumer: AIOKafkaConsumer, closed_port: int) -> None:
    """Make the consumer believe that the cluster has a single broker, which is dead."""
    metadata = consumer._client.cluster
    metadata._brokers = {9: BrokerMetadata(9, "127.0.0.1", closed_port, None)}


class TestStalledConsumer:
    async def test_consumer_is_stalled_if_its_only_known_broker_died(
        self, link: KafkaLink, consumer: AIOKafkaConsumer, closed_port: int, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        monkeypatch.setattr(module, "METADATA_REFRESH_SECONDS", 0.1)
        monkeypatch.setattr(module, "RECONNECT_SECONDS", 0.2)
        leave_only_a_dead_broker(consumer, closed_port)
        await asyncio.wait_for(wait_until_kafka_consumer_stalls(link.cluster, consumer), TEST_TIMEOUT_SECONDS)

    async def test_consumer_is_stalled_if_its_fetch_task_failed(
        self, link: KafkaLink, consumer: AIOKafkaConsumer, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        def failing(*_: object) -> None:
            raise RuntimeError

        with monkeypatch.context() as patch:
            patch.setattr(consumer._client, "send", failing)
            await asyncio.wait({consumer._fetcher.error_future}, timeout=TEST_TIMEOUT_SECONDS)
        await asyncio.wait_for(wait_until_kafka_consumer_stalls(link.cluster, consumer), TEST_TIMEOUT_SECONDS)
        with pytest.raises(KafkaError):  # this error makes the receiver restart
            await consumer.stop()
        await consumer._client.close()

    @pytest.mark.exhaustive
    async def test_consumer_that_refreshes_metadata_is_not_stalled(
        self, link: KafkaLink, consumer: AIOKafkaConsumer
    ) -> None:
        with pytest.raises(TimeoutError):
            await asyncio.wait_for(wait_until_kafka_consumer_stalls(link.cluster, consumer), 5)


@pytest.mark.parametrize(
    ("refresh_times", "cluster_error"),
    [(repeat(math.inf), None), (count(), None), (repeat(0), KafkaError)],
    ids=["metadata is fresh", "consumer reconnects after an outage", "whole cluster is down"],
)
async def test_consumer_that_a_restart_would_not_help_is_not_stalled(
    refresh_times: Iterator[float], cluster_error: type[Exception] | None, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The watch goes on until its fourth round, in which the fetch task has ended."""
    has_ended = Mock(side_effect=[False, False, False, True])
    monkeypatch.setattr(module, "CLUSTER_POLL_SECONDS", 0)
    monkeypatch.setattr(module, "METADATA_REFRESH_SECONDS", 0)
    monkeypatch.setattr(module, "RECONNECT_SECONDS", 0)
    monkeypatch.setattr(module, "fetch_task_has_ended", has_ended)
    monkeypatch.setattr(module, "get_last_metadata_refresh_time", Mock(side_effect=refresh_times))
    monkeypatch.setattr(module, "cluster_id", AsyncMock(side_effect=cluster_error))
    await wait_until_kafka_consumer_stalls(Mock(), Mock())
    assert has_ended.call_count == 4
