"""Run outbox relays and receivers during a test, and wait for their results."""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable, Coroutine
from contextlib import asynccontextmanager
from dataclasses import dataclass
from typing import Any

import pytest
from aiokafka import AIOKafkaProducer

from shared.contracts.topics import BY_NAME
from shared.kernel.runtime.cancellation import cancel_and_wait
from shared.kernel.store.event_store import START_POSITION, EventRow, EventStore, NewEventRow
from shared.transport.cluster import KafkaCluster
from shared.transport.dead_letters import DeadLetter, DeadLetterCipher, list_dead_letters
from shared.transport.receiver import run_kafka_event_receiver
from shared.transport.relay import run_outbox_relay
from shared.transport.wire import KafkaRecord
from tests.support.waiting import TEST_TIMEOUT_SECONDS

COPIED_EVENTS_FILTER = "origin is not null"
INTAKE_SAMPLE_TOPICS = ("ApplicationRegistered", "ExecutorAssigned", "ApplicationAdmitted", "WithdrawalRequested")


def keep_only_sample_topics(monkeypatch: pytest.MonkeyPatch, *further_topics: str) -> None:
    """Create and consume only the topics of the sample events. Each partition costs the broker time until it stops."""
    topics = tuple(BY_NAME[name] for name in (*further_topics, *INTAKE_SAMPLE_TOPICS, "ApplicationScheduled"))
    for module in ("shared.contracts.topics", "shared.transport.cluster", "deploy.kafka.retention"):
        monkeypatch.setattr(f"{module}.TOPICS", topics)
    monkeypatch.setattr("deploy.kafka.requirements.BY_NAME", {topic.name: topic for topic in topics})


@dataclass(frozen=True)
class KafkaLink:
    """A Kafka connection with one test's own topics."""

    cluster: KafkaCluster
    cipher: DeadLetterCipher

    def relay(self, store: EventStore, ack_timeout_seconds: float = 20.0) -> Coroutine[Any, Any, None]:
        return run_outbox_relay(store, self.cluster, ack_timeout_seconds=ack_timeout_seconds)

    def receive(self, store: EventStore) -> Coroutine[Any, Any, None]:
        return run_kafka_event_receiver(store, self.cluster, self.cipher)

    async def send(self, *records: KafkaRecord, partition: int | None = None) -> None:
        """Send raw records directly, bypassing the relay."""
        async with AIOKafkaProducer(**self.cluster.client_options) as producer:
            for topic, key, value, headers in records:
                await producer.send_and_wait(
                    self.cluster.prefix + topic, value, key=key, headers=list(headers), partition=partition
                )


@asynccontextmanager
async def run_loops(*loops: Coroutine[Any, Any, None]) -> AsyncIterator[None]:
    """Run the loops during the `async with` block. A loop that fails ends the test at once."""
    async with asyncio.TaskGroup() as group:
        tasks = [group.create_task(loop) for loop in loops]
        yield
        outcomes = await cancel_and_wait(*tasks)
    assert all(isinstance(outcome, asyncio.CancelledError) for outcome in outcomes), "a loop ended by itself"


async def wait_until(condition: Callable[[], Awaitable[bool]]) -> None:
    async with asyncio.timeout(TEST_TIMEOUT_SECONDS):
        while not await condition():
            await asyncio.sleep(0.02)


async def wait_for_copies(store: EventStore, count: int) -> list[EventRow]:
    """Wait until the store has `count` events from other services, and return them in order."""
    results: list[EventRow] = []

    async def has_enough() -> bool:
        results[:] = await store.read_events_after_position(START_POSITION, COPIED_EVENTS_FILTER, 10_000)
        return len(results) >= count

    await wait_until(has_enough)
    return results


async def wait_for_dead_letters(store: EventStore, count: int) -> list[DeadLetter]:
    results: list[DeadLetter] = []

    async def has_enough() -> bool:
        results[:] = await list_dead_letters(store)
        return len(results) >= count

    await wait_until(has_enough)
    return results


def get_comparable_fields(row: EventRow | NewEventRow) -> tuple[object, ...]:
    """Return the fields of an event that must be identical in every store."""
    return row.id, row.stream, row.version, row.subject, row.type, row.data, row.meta, row.at
