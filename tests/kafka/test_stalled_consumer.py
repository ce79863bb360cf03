"""A consumer that knows no live broker is detected, so that it can restart from the bootstrap addresses."""

import asyncio
from collections.abc import AsyncIterator
from dataclasses import replace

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
    """Yield a consumer that refreshes metadata five times a second and counts as stalled after three seconds."""
    monkeypatch.setattr(module, "METADATA_REFRESH_SECONDS", 0.75)
    async with AIOKafkaConsumer(
        link.cluster.prefix + "ApplicationAdmitted", **link.cluster.client_options, metadata_max_age_ms=200
    ) as started:
        yield started


def leave_only_a_dead_broker(consumer: AIOKafkaConsumer) -> None:
    """Make the consumer believe that the cluster has a single broker, which is dead."""
    metadata = consumer._client.cluster
    metadata._brokers = {9: BrokerMetadata(9, "127.0.0.1", 1, None)}


class TestStalledConsumer:
    async def test_consumer_is_stalled_if_its_only_known_broker_died(
        self, link: KafkaLink, consumer: AIOKafkaConsumer
    ) -> None:
        leave_only_a_dead_broker(consumer)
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
    async def test_consumer_that_reconnects_after_an_outage_is_not_stalled(
        self, link: KafkaLink, consumer: AIOKafkaConsumer, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        brokers, outage_ended = consumer._client.cluster._brokers, asyncio.Event()

        async def end_outage(_: object) -> None:
            consumer._client.cluster._brokers = brokers
            outage_ended.set()

        leave_only_a_dead_broker(consumer)
        monkeypatch.setattr(module, "cluster_id", end_outage)
        with pytest.raises(TimeoutError):
            await asyncio.wait_for(wait_until_kafka_consumer_stalls(link.cluster, consumer), 7)
        assert outage_ended.is_set()

    @pytest.mark.exhaustive
    async def test_consumer_that_refreshes_metadata_is_not_stalled(
        self, link: KafkaLink, consumer: AIOKafkaConsumer
    ) -> None:
        with pytest.raises(TimeoutError):
            await asyncio.wait_for(wait_until_kafka_consumer_stalls(link.cluster, consumer), 5)

    @pytest.mark.exhaustive
    async def test_consumer_is_not_stalled_if_whole_cluster_is_down(
        self, link: KafkaLink, consumer: AIOKafkaConsumer
    ) -> None:
        leave_only_a_dead_broker(consumer)
        unreachable_cluster = replace(link.cluster, bootstrap="127.0.0.1:1")
        with pytest.raises(TimeoutError):
            await asyncio.wait_for(wait_until_kafka_consumer_stalls(unreachable_cluster, consumer), 5)
