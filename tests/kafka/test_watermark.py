"""A watermark that arrives before earlier events is not saved until those events are stored."""

from dataclasses import dataclass, field
from datetime import UTC, datetime
from typing import Any

import pytest
from aiokafka import ConsumerRecord, TopicPartition
from aiokafka.errors import RequestTimedOutError

from shared.contracts.watermark import Watermark
from shared.kernel.store.event_store import EventStore
from shared.transport.dead_letters import DeadLetterCipher
from shared.transport.inbox import Inbox
from shared.transport.offsets import ConsumerOffsets
from shared.transport.watermark import save_event_delivery_watermarks
from shared.transport.watermark_tracker import WatermarkTracker
from tests.support.waiting import eventually, run_in_background

TEN_OCLOCK = datetime(2026, 3, 2, 10, tzinfo=UTC)
ELEVEN_OCLOCK = datetime(2026, 3, 2, 11, tzinfo=UTC)
OWN_PARTITION = TopicPartition("ApplicationAdmitted", 0)
OTHER_PARTITION = TopicPartition("ApplicationAdmitted", 1)


@dataclass
class FakeConsumer:
    """A fake group member; another member reads OTHER_PARTITION. `requests` records the calls to it, in order."""

    ends: dict[TopicPartition, int]
    unknown_topic: str = ""
    times_out: bool = False
    requests: list[str] = field(default_factory=list)

    def partitions_for_topic(self, topic: str) -> set[int] | None:
        if topic == self.unknown_topic:
            self.requests.append("partitions")
            return None
        return {0, 1} if topic == "ApplicationAdmitted" else set()

    async def end_offsets(self, partitions: list[TopicPartition]) -> dict[TopicPartition, int]:
        self.requests.append("ends")
        if self.times_out:
            raise RequestTimedOutError
        return {p: self.ends[p] for p in partitions}


@pytest.fixture
def tracker(commission: EventStore) -> WatermarkTracker:
    return WatermarkTracker(ConsumerOffsets(commission, "cluster"), "")


async def advance_offsets(store: EventStore, next_offsets: dict[TopicPartition, int]) -> None:
    """Advance the stored offsets, as one of the service's processes would."""
    offsets = ConsumerOffsets(store, "cluster")
    await offsets.initialize_offsets(dict.fromkeys(next_offsets, 0))
    await offsets.advance_offsets(store.pool, next_offsets)


async def read_watermark(store: EventStore) -> datetime | None:
    at: datetime | None = await store.pool.fetchval("select at from watermarks where source = 'intake'")
    return at


async def wait_for_watermark(store: EventStore, expected: datetime) -> None:
    async def has_watermark() -> bool:
        return await read_watermark(store) == expected

    await eventually(has_watermark)


async def wait_for_requests(consumer: FakeConsumer, *expected_requests: str) -> None:
    """Wait until the consumer has received exactly these requests. Their direct effects follow at once."""

    async def has_requests() -> bool:
        return consumer.requests == list(expected_requests)

    await eventually(has_requests)


class TestWatermarkWithUnreadEvents:
    @pytest.mark.parametrize("where", [OWN_PARTITION, OTHER_PARTITION])
    async def test_watermark_is_saved_once_any_process_has_stored_earlier_events(
        self, commission: EventStore, tracker: WatermarkTracker, where: TopicPartition
    ) -> None:
        consumer = FakeConsumer({OWN_PARTITION: 0, OTHER_PARTITION: 0, where: 5})
        await advance_offsets(commission, {where: 3})
        async with run_in_background(tracker.run(consumer)):
            tracker.on_batch_stored({"intake": TEN_OCLOCK})
            await wait_for_requests(consumer, "ends")
            assert await read_watermark(commission) is None
            consumer.ends[where] = 9  # sent meanwhile; only the end offset at the watermark's arrival counts
            await advance_offsets(commission, {where: 5})
            tracker.on_batch_stored({})
            await wait_for_watermark(commission, TEN_OCLOCK)


class TestWatermarkWithUnresponsiveBrokers:
    async def test_watermark_waits_for_missing_topic_metadata(
        self, commission: EventStore, tracker: WatermarkTracker
    ) -> None:
        consumer = FakeConsumer({OWN_PARTITION: 0, OTHER_PARTITION: 0}, unknown_topic="MaterialsSent")
        tracker.on_batch_stored({"intake": TEN_OCLOCK})
        async with run_in_background(tracker.run(consumer)):
            await wait_for_requests(consumer, "partitions")
            assert await read_watermark(commission) is None
            consumer.unknown_topic = ""
            tracker.on_batch_stored({"intake": ELEVEN_OCLOCK})
            await wait_for_watermark(commission, ELEVEN_OCLOCK)

    async def test_next_watermark_is_checked_after_broker_timeout(
        self, commission: EventStore, tracker: WatermarkTracker
    ) -> None:
        consumer = FakeConsumer({OWN_PARTITION: 0, OTHER_PARTITION: 0}, times_out=True)
        tracker.on_batch_stored({"intake": TEN_OCLOCK})
        async with run_in_background(tracker.run(consumer)):
            await wait_for_requests(consumer, "ends")
            consumer.times_out = False
            tracker.on_batch_stored({"intake": ELEVEN_OCLOCK})
            await wait_for_watermark(commission, ELEVEN_OCLOCK)


class TestSaveWatermark:
    async def test_watermark_never_moves_backwards(self, commission: EventStore) -> None:
        await save_event_delivery_watermarks(commission.pool, {"intake": ELEVEN_OCLOCK})
        await save_event_delivery_watermarks(commission.pool, {"intake": TEN_OCLOCK})
        assert await read_watermark(commission) == ELEVEN_OCLOCK


class TestWatermarksInBatch:
    async def test_inbox_passes_on_the_newest_watermark_of_a_batch(
        self, commission: EventStore, cipher: DeadLetterCipher
    ) -> None:
        inbox = Inbox(commission, cipher, "cluster", "")
        await inbox.store_records([build_watermark_record(TEN_OCLOCK, 7), build_watermark_record(ELEVEN_OCLOCK, 8)])
        assert inbox.watermark_tracker.received == {"intake": ELEVEN_OCLOCK}


def build_watermark_record(until: datetime, offset: int) -> Any:
    value = Watermark(until=until).model_dump_json().encode()
    return ConsumerRecord("watermark.intake", 0, offset, 0, 0, b"intake", value, None, 6, len(value), ())
