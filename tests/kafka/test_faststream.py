"""The relay and the receiver keep their guarantees while FastStream publishes and polls for them."""

import asyncio
from typing import Any
from unittest.mock import AsyncMock, Mock
from uuid import uuid4

import pytest
from aiokafka import AIOKafkaConsumer, ConsumerRecord, TopicPartition
from aiokafka.errors import CorruptRecordException
from faststream.kafka.parser import AioKafkaBatchParser

from shared.contracts.watermark import watermark_topic
from shared.kernel.store.event_store import EventStore
from shared.telemetry.metrics import BACKGROUND_LOOP_FAILURES_COUNTER
from shared.transport.offsets import ConsumerOffsets, KafkaStoredOffsetSeeker
from shared.transport.wire import encode_event
from tests.kafka.poison import build_valid_record
from tests.kafka.running import KafkaLink, run_loops, wait_for_copies
from tests.kafka.sample_events import append_sample_events
from tests.support.variations import exhaustive_case
from tests.support.waiting import TEST_TIMEOUT_SECONDS

TOPIC = "ApplicationAdmitted"
PARTITION = TopicPartition(TOPIC, 0)


async def first_record(link: KafkaLink, topic: str) -> ConsumerRecord:
    options = {**link.cluster.client_options, "auto_offset_reset": "earliest"}
    async with (
        AIOKafkaConsumer(link.cluster.prefix + topic, **options) as consumer,
        asyncio.timeout(TEST_TIMEOUT_SECONDS),
    ):
        return await consumer.getone()


class TestPublishing:
    async def test_an_event_has_exactly_its_own_key_body_and_headers(self, intake: EventStore, link: KafkaLink) -> None:
        (row,) = await append_sample_events(intake, TOPIC)
        async with run_loops(link.relay(intake)):
            record = await first_record(link, TOPIC)
        expected = encode_event("intake", row)
        assert (record.key, record.value) == (expected.key, expected.value)
        assert sorted(record.headers) == sorted(expected.headers)  # FastStream puts `content-type` first

    async def test_a_watermark_has_its_key_and_no_headers(self, intake: EventStore, link: KafkaLink) -> None:
        await append_sample_events(intake, TOPIC)
        async with run_loops(link.relay(intake)):
            record = await first_record(link, watermark_topic("intake"))
        assert (record.key, record.headers) == (b"intake", ())


class TestPolling:
    @pytest.mark.parametrize("error", [CorruptRecordException, exhaustive_case(RuntimeError)])
    async def test_records_dropped_by_repeatedly_failing_polls_arrive_again(
        self, commission: EventStore, link: KafkaLink, monkeypatch: pytest.MonkeyPatch, error: type[Exception]
    ) -> None:
        getmany = AIOKafkaConsumer.getmany
        failures = BACKGROUND_LOOP_FAILURES_COUNTER.labels("commission", "receiver")
        pending_errors: list[type[Exception]] = []

        async def drop_records_and_fail(consumer: AIOKafkaConsumer, **options: Any) -> Any:
            records = await getmany(consumer, **options)
            if pending_errors:
                raise pending_errors.pop()
            return records

        monkeypatch.setattr(AIOKafkaConsumer, "getmany", drop_records_and_fail)
        async with run_loops(link.receive(commission)):
            await link.send(build_valid_record(subject=uuid4()), partition=0)
            await wait_for_copies(commission, 1)
            failures_before = failures._value.get()
            for count in (2, 3):
                pending_errors.append(error)
                await link.send(build_valid_record(subject=uuid4()), partition=0)
                await wait_for_copies(commission, count)
        assert failures._value.get() >= failures_before + 2

    async def test_records_of_a_batch_that_failed_to_parse_arrive_again(
        self, commission: EventStore, link: KafkaLink, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        pending_errors: list[type[Exception]] = []
        parse_batch = AioKafkaBatchParser.parse_batch

        async def parse_or_fail(parser: AioKafkaBatchParser, records: Any) -> Any:
            if pending_errors:
                raise pending_errors.pop()
            return await parse_batch(parser, records)

        monkeypatch.setattr(AioKafkaBatchParser, "parse_batch", parse_or_fail)
        async with run_loops(link.receive(commission)):
            for count in (1, 2):
                await link.send(build_valid_record(subject=uuid4()), partition=0)
                await wait_for_copies(commission, count)
                assert pending_errors == []
                pending_errors.append(RuntimeError)

    async def test_no_other_task_runs_between_the_poll_and_the_handler(
        self, commission: EventStore, link: KafkaLink, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        """KafkaStoredOffsetSeeker relies on this: it would not notice a seek that happened in between."""
        getmany, check_batch = AIOKafkaConsumer.getmany, KafkaStoredOffsetSeeker.check_batch_offsets
        steps: list[str] = []

        async def recording_getmany(consumer: AIOKafkaConsumer, **options: Any) -> Any:
            records = await getmany(consumer, **options)
            asyncio.get_running_loop().call_soon(steps.append, "other task")
            return records

        def recording_check(seeker: KafkaStoredOffsetSeeker, consumer: AIOKafkaConsumer) -> Any:
            steps.append("handler")
            return check_batch(seeker, consumer)

        monkeypatch.setattr(AIOKafkaConsumer, "getmany", recording_getmany)
        monkeypatch.setattr(KafkaStoredOffsetSeeker, "check_batch_offsets", recording_check)
        await link.send(build_valid_record(subject=uuid4()))
        async with run_loops(link.receive(commission)):
            await wait_for_copies(commission, 1)
        assert steps[:2] == ["handler", "other task"]


class TestOffsetSeeker:
    @pytest.fixture
    async def seeker(self, commission: EventStore) -> KafkaStoredOffsetSeeker:
        offsets = ConsumerOffsets(commission, "cluster")
        await offsets.initialize_offsets({PARTITION: 7})
        return KafkaStoredOffsetSeeker(offsets)

    @pytest.fixture
    def consumer(self) -> Mock:
        return Mock(assignment=Mock(return_value={PARTITION}), committed=AsyncMock(return_value=None))

    async def is_current(self, seeker: KafkaStoredOffsetSeeker, consumer: Mock) -> bool:
        async with seeker.check_batch_offsets(consumer) as is_current:
            return is_current

    async def test_accepts_batches_only_after_the_seek(self, seeker: KafkaStoredOffsetSeeker, consumer: Mock) -> None:
        assert [await self.is_current(seeker, consumer) for _ in range(3)] == [False, True, True]
        consumer.seek.assert_called_once_with(PARTITION, 7)

    async def test_rejects_a_batch_that_waited_for_another_tasks_seek(
        self, seeker: KafkaStoredOffsetSeeker, consumer: Mock
    ) -> None:
        assert await asyncio.gather(*(self.is_current(seeker, consumer) for _ in range(2))) == [False, False]

    async def test_seeks_again_after_a_rebalance_and_after_an_error(
        self, seeker: KafkaStoredOffsetSeeker, consumer: Mock
    ) -> None:
        await self.is_current(seeker, consumer)
        consumer.assignment.return_value = {PARTITION}
        assert not await self.is_current(seeker, consumer)
        seeker.invalidate_consumer_position()
        assert not await self.is_current(seeker, consumer)
        assert consumer.seek.call_count == 3
