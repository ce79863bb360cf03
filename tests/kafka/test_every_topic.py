"""Every topic travels through Kafka, including those whose events no example case causes."""

import json
from contextlib import AsyncExitStack
from functools import partial
from uuid import uuid4

import pytest

from deploy.postgres.embedded import EmbeddedPostgres
from shared.contracts.schema import EXAMPLES, file_name
from shared.contracts.topics import SERVICES, TOPICS, Topic, topic_of, topics_of, topics_read_by
from shared.kernel.store.event_store import EventAppendBatch, EventStore, NewEventRow
from shared.transport.cluster import KafkaCluster, create_topics
from shared.transport.dead_letters import DeadLetterCipher
from tests.kafka.running import KafkaLink, run_loops, wait_for_copies
from tests.kafka.sample_events import build_sample_event
from tests.support.stores import open_empty_store
from tests.support.waiting import eventually


def build_event_for(topic: Topic) -> NewEventRow:
    row = build_sample_event(topic.owner, topic.fact.name(), uuid4(), 1)
    meta = json.loads(row.meta) | {"class_version": topic.fact.version}
    return row._replace(data=(EXAMPLES / file_name(topic.fact)).read_text(), meta=json.dumps(meta))


@pytest.mark.usefixtures("quick_kafka_polling")
async def test_every_topic_reaches_each_of_its_readers(
    postgres: EmbeddedPostgres, kafka: str, cipher: DeadLetterCipher
) -> None:
    link = KafkaLink(KafkaCluster(kafka, prefix=f"{uuid4().hex[:8]}."), cipher)
    await create_topics(link.cluster)
    expected = {service: set(topics_read_by(service)) for service in SERVICES if topics_read_by(service)}
    assert set().union(*expected.values()) == set(TOPICS)
    async with AsyncExitStack() as stack:
        stores = {service: await open_empty_store(postgres, service) for service in SERVICES}
        for service, store in stores.items():
            stack.push_async_callback(store.close)
            await store.append(EventAppendBatch(tuple(map(build_event_for, topics_of(service)))))
        async with run_loops(*map(link.relay, stores.values()), *(link.receive(stores[name]) for name in expected)):
            for reader, topics in expected.items():
                copies = await wait_for_copies(stores[reader], len(topics))
                assert {topic_of(row["origin"], row.type, row.meta) for row in copies} == topics
                sources = {topic.owner for topic in topics}
                await eventually(partial(has_watermarks, stores[reader], sources))


async def has_watermarks(store: EventStore, sources: set[str]) -> bool:
    return {row["source"] for row in await store.pool.fetch("select source from watermarks")} == sources
