"""Fixtures that give each test its own topics and event stores on the shared Kafka and PostgreSQL."""

from collections.abc import AsyncIterator
from uuid import uuid4

import pytest
from aiokafka.admin import NewTopic

from deploy.postgres.embedded import EmbeddedPostgres
from shared.kernel.store.event_store import EventStore
from shared.transport.cluster import KafkaCluster, create_missing_topics, create_topics
from shared.transport.dead_letters import DeadLetterCipher
from tests.kafka.running import INTAKE_SAMPLE_TOPICS, KafkaLink, keep_only_sample_topics
from tests.support.stores import open_empty_store


@pytest.fixture
async def intake(postgres: EmbeddedPostgres) -> AsyncIterator[EventStore]:
    store = await open_empty_store(postgres, "intake")
    yield store
    await store.close()


@pytest.fixture
async def commission(postgres: EmbeddedPostgres) -> AsyncIterator[EventStore]:
    store = await open_empty_store(postgres, "commission")
    yield store
    await store.close()


@pytest.fixture
def cipher() -> DeadLetterCipher:
    return DeadLetterCipher(b"the installation's secret")


@pytest.fixture
def sample_topics(monkeypatch: pytest.MonkeyPatch) -> None:
    keep_only_sample_topics(monkeypatch)


@pytest.fixture
async def link(kafka: str, cipher: DeadLetterCipher, quick_kafka_polling: None, sample_topics: None) -> KafkaLink:
    """Create this test's own topics, and return the link that runs relays and receivers over them.

    Intake's topics get three partitions.
    """
    cluster = KafkaCluster(kafka, prefix=f"{uuid4().hex[:8]}.")
    await create_missing_topics(cluster, [NewTopic(cluster.prefix + name, 3, 1) for name in INTAKE_SAMPLE_TOPICS])
    await create_topics(cluster)
    return KafkaLink(cluster, cipher)
