"""A consumer that knows no living broker any more begins anew, at the addresses that it began with."""

import asyncio
from collections.abc import AsyncIterator
from dataclasses import replace

import pytest
from aiokafka import AIOKafkaConsumer
from aiokafka.errors import KafkaError
from aiokafka.structs import BrokerMetadata

from shared.transport import stalled_consumer as module
from shared.transport.stalled_consumer import wait_until_stalled
from tests.kafka.running import KafkaLink
from tests.support.waiting import TEST_TIMEOUT_SECONDS


@pytest.fixture
async def consumer(link: KafkaLink, monkeypatch: pytest.MonkeyPatch) -> AsyncIterator[AIOKafkaConsumer]:
    """One that asks for news five times a second, and is patient for three seconds."""
    monkeypatch.setattr(module, "METADATA_REFRESH_SECONDS", 1.0)
    async with AIOKafkaConsumer(
        link.cluster.prefix + "ApplicationAdmitted", **link.cluster.client_options, metadata_max_age_ms=200
    ) as started:
        yield started


def leave_only_a_dead_broker(consumer: AIOKafkaConsumer) -> None:
    """As if the last that told it of the cluster had been alone, and had died."""
    metadata = consumer._client.cluster
    metadata._brokers = {9: BrokerMetadata(9, "127.0.0.1", 1, None)}


class TestStalledConsumer:
    async def test_consumer_is_stalled_if_its_only_known_broker_died(
        self, link: KafkaLink, consumer: AIOKafkaConsumer
    ) -> None:
        leave_only_a_dead_broker(consumer)
        await asyncio.wait_for(wait_until_stalled(link.cluster, consumer), TEST_TIMEOUT_SECONDS)

    async def test_consumer_is_stalled_if_its_fetch_task_failed(
        self, link: KafkaLink, consumer: AIOKafkaConsumer, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        def failing(*_: object) -> None:
            raise RuntimeError

        with monkeypatch.context() as patch:
            patch.setattr(consumer._client, "send", failing)
            await asyncio.wait({consumer._fetcher.error_future}, timeout=TEST_TIMEOUT_SECONDS)
        await asyncio.wait_for(wait_until_stalled(link.cluster, consumer), TEST_TIMEOUT_SECONDS)
        with pytest.raises(KafkaError):  # by which whoever receives begins anew
            await consumer.stop()
        await consumer._client.close()

    async def test_consumer_that_refreshes_metadata_is_not_stalled(
        self, link: KafkaLink, consumer: AIOKafkaConsumer
    ) -> None:
        with pytest.raises(TimeoutError):
            await asyncio.wait_for(wait_until_stalled(link.cluster, consumer), 5)

    async def test_consumer_is_not_stalled_if_whole_cluster_is_down(
        self, link: KafkaLink, consumer: AIOKafkaConsumer
    ) -> None:
        leave_only_a_dead_broker(consumer)
        unreachable_cluster = replace(link.cluster, bootstrap="127.0.0.1:1")
        with pytest.raises(TimeoutError):
            await asyncio.wait_for(wait_until_stalled(unreachable_cluster, consumer), 5)
