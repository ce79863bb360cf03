"""Tests of the delivery to an agency's Kafka topic, with intake in this process and the tests' shared broker."""

import asyncio
import json
from contextlib import AbstractAsyncContextManager
from typing import Any
from uuid import uuid4

import pytest
from aiokafka import AIOKafkaConsumer

from deploy.kafka.feeds import create_feed_topics
from services.intake.agencies.delivery import supervisor
from services.intake.agencies.delivery.kafka import KafkaTransport
from shared.identity.roles import Role
from shared.transport.cluster import KafkaCluster, open_admin_client
from tests.intake.agencies.deliveries import read_feed, register_and_withdraw, wait_for_state
from tests.intake.agencies.operator_pages import open_browser
from tests.intake.intake_client import IntakeClient
from tests.support.agencies import AddedAgency, add_agency
from tests.support.waiting import TEST_TIMEOUT_SECONDS, eventually, run_in_background

pytestmark = pytest.mark.usefixtures("short_waits")


@pytest.fixture
def cluster(kafka: str) -> KafkaCluster:
    return KafkaCluster(kafka, prefix=f"{uuid4().hex[:8]}.")


def run_worker(counter: IntakeClient, cluster: KafkaCluster | None) -> AbstractAsyncContextManager[None]:
    return run_in_background(supervisor.run_event_deliveries_to_agencies(counter.node, [KafkaTransport(cluster)]))


async def read_topic(cluster: KafkaCluster, agency: AddedAgency, count: int) -> list[dict[str, Any]]:
    """Wait for `count` records, check that the topic has no more, and return their events."""
    topic = f"{cluster.prefix}agency.{agency.name}"
    consumer = AIOKafkaConsumer(topic, **cluster.client_options, auto_offset_reset="earliest", fetch_max_wait_ms=20)
    async with asyncio.timeout(TEST_TIMEOUT_SECONDS), consumer:
        records = [await consumer.getone() for _ in range(count)]
        assert list((await consumer.end_offsets(list(consumer.assignment()))).values()) == [count]
    assert [record.key.decode() for record in records] == [json.loads(record.value)["subject"] for record in records]
    return [json.loads(record.value) for record in records]


async def wait_until_healthy(agency: AddedAgency) -> None:
    async def is_healthy() -> bool:
        return (await agency.operator.get(agency.management_path))["deliveries"][0]["failing_since"] is None

    await eventually(is_healthy)


async def test_installation_without_kafka_says_so_before_the_first_event(counter: IntakeClient) -> None:
    async with run_worker(counter, None), open_browser(counter, Role.OPERATOR) as browser:
        agency = await add_agency(counter.operator, "cases", kafka=True)
        await wait_for_state(agency, "no-kafka")
        assert "This installation runs without Kafka" in (await browser.get(f"/agencies/{agency.name}")).text


async def test_topic_gets_the_feed_in_order_from_its_creation_until_the_agency_ends(
    counter: IntakeClient, cluster: KafkaCluster
) -> None:
    await create_feed_topics(cluster, ["ending"])
    ending = await add_agency(counter.operator, "cases", kafka=True, name="ending")
    late = await add_agency(counter.operator, "cases", kafka=True)
    async with run_worker(counter, cluster):
        await wait_for_state(late, "topic-missing")
        await register_and_withdraw(counter)
        assert await read_topic(cluster, ending, 2) == await read_feed(ending)
        await ending.end()
        await create_feed_topics(cluster, [late.name])
        await wait_for_state(late, None)
        await counter.register_application()
        assert await read_topic(cluster, late, 3) == await read_feed(late)
    await read_topic(cluster, ending, 2)


async def test_failure_ends_with_the_topics_creation_although_there_is_nothing_to_write(
    counter: IntakeClient, cluster: KafkaCluster
) -> None:
    async with run_worker(counter, cluster):
        agency = await add_agency(counter.operator, "cases", kafka=True)
        await wait_for_state(agency, "topic-missing")
        await create_feed_topics(cluster, [agency.name])
        await wait_until_healthy(agency)


@pytest.mark.parametrize("while_running", [False, pytest.param(True, marks=pytest.mark.exhaustive)])
async def test_new_topic_gets_the_whole_feed_again_but_a_restart_repeats_nothing(
    counter: IntakeClient, cluster: KafkaCluster, while_running: bool
) -> None:
    async def replace_topic() -> None:
        async with open_admin_client(cluster) as admin:
            await admin.delete_topics([f"{cluster.prefix}agency.{agency.name}"])
        await create_feed_topics(cluster, [agency.name])

    agency = await add_agency(counter.operator, "cases", kafka=True)
    await create_feed_topics(cluster, [agency.name])
    await register_and_withdraw(counter)
    await read_feed(agency)  # both events are then written together, so stopping the worker interrupts nothing
    async with run_worker(counter, cluster):
        await wait_for_state(agency, None)
    if not while_running:
        await replace_topic()
    async with run_worker(counter, cluster):
        if while_running:
            await register_and_withdraw(counter)
            await read_topic(cluster, agency, 4)
            await replace_topic()
        await counter.register_application()
        assert await read_topic(cluster, agency, 5 if while_running else 3) == await read_feed(agency)
