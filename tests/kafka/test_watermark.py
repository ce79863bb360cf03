"""A watermark that overtakes facts doesn't hold until they have been taken."""

from dataclasses import dataclass, field
from datetime import UTC, datetime
from typing import Any

import pytest
from aiokafka import ConsumerRecord, TopicPartition
from aiokafka.errors import RequestTimedOutError

from shared.contracts.watermark import Watermark
from shared.kernel.log import Log
from shared.transport.inbox import Inbox
from shared.transport.parked import Seal
from shared.transport.places import Places
from shared.transport.watermark import note
from shared.transport.watermark_tracker import WatermarkTracker
from tests.support.waiting import beside, eventually

TEN = datetime(2026, 3, 2, 10, tzinfo=UTC)
ELEVEN = datetime(2026, 3, 2, 11, tzinfo=UTC)
HERE, ELSEWHERE = TopicPartition("ApplicationAdmitted", 0), TopicPartition("ApplicationAdmitted", 1)


@dataclass
class Consumer:
    """A member of the group; another member reads what is elsewhere. `asked`: what it was asked for, in order."""

    ends: dict[TopicPartition, int]
    unknown: str = ""
    silent: bool = False
    asked: list[str] = field(default_factory=list)

    def partitions_for_topic(self, topic: str) -> set[int] | None:
        if topic == self.unknown:
            self.asked.append("partitions")
            return None
        return {0, 1} if topic == "ApplicationAdmitted" else set()

    async def end_offsets(self, partitions: list[TopicPartition]) -> dict[TopicPartition, int]:
        self.asked.append("ends")
        if self.silent:
            raise RequestTimedOutError
        return {p: self.ends[p] for p in partitions}


@pytest.fixture
def taken(commission: Log) -> WatermarkTracker:
    return WatermarkTracker(Places(commission, "cluster"), "")


async def take(log: Log, upto: dict[TopicPartition, int]) -> None:
    """Some process of the service has taken so much of each."""
    places = Places(log, "cluster")
    await places.begin(dict.fromkeys(upto, 0))
    await places.move(log.pool, upto)


async def noted(log: Log) -> datetime | None:
    at: datetime | None = await log.pool.fetchval("select at from watermarks where source = 'intake'")
    return at


async def becomes(log: Log, expected: datetime) -> None:
    async def so() -> bool:
        return await noted(log) == expected

    await eventually(so)


async def heard(consumer: Consumer, *questions: str) -> None:
    """Until it was asked so: what follows from the answers alone comes at once."""

    async def so() -> bool:
        return consumer.asked == list(questions)

    await eventually(so)


class TestWhenFactsAreStillUnread:
    @pytest.mark.parametrize("where", [HERE, ELSEWHERE])
    async def test_it_holds_once_they_are_taken_by_whichever_process(
        self, commission: Log, taken: WatermarkTracker, where: TopicPartition
    ) -> None:
        consumer = Consumer({HERE: 0, ELSEWHERE: 0, where: 5})
        await take(commission, {where: 3})
        async with beside(taken.run(consumer)):
            taken.on_batch_stored({"intake": TEN})
            await heard(consumer, "ends")
            assert await noted(commission) is None
            consumer.ends[where] = 9  # sent meanwhile; what counts is what was there when it was told
            await take(commission, {where: 5})
            taken.on_batch_stored({})
            await becomes(commission, TEN)


class TestWhenTheBrokersSayNothing:
    async def test_of_a_topic_it_does_not_hold_until_they_do(self, commission: Log, taken: WatermarkTracker) -> None:
        consumer = Consumer({HERE: 0, ELSEWHERE: 0}, unknown="MaterialsSent")
        taken.on_batch_stored({"intake": TEN})
        async with beside(taken.run(consumer)):
            await heard(consumer, "partitions")
            assert await noted(commission) is None
            consumer.unknown = ""
            taken.on_batch_stored({"intake": ELEVEN})
            await becomes(commission, ELEVEN)

    async def test_at_all_the_next_watermark_is_asked_about(self, commission: Log, taken: WatermarkTracker) -> None:
        consumer = Consumer({HERE: 0, ELSEWHERE: 0}, silent=True)
        taken.on_batch_stored({"intake": TEN})
        async with beside(taken.run(consumer)):
            await heard(consumer, "ends")
            consumer.silent = False
            taken.on_batch_stored({"intake": ELEVEN})
            await becomes(commission, ELEVEN)


class TestWhenAllIsTaken:
    async def test_it_never_goes_back(self, commission: Log) -> None:
        await note(commission.pool, {"intake": ELEVEN})
        await note(commission.pool, {"intake": TEN})
        assert await noted(commission) == ELEVEN


class TestABatch:
    async def test_tells_which_watermarks_it_held(self, commission: Log, seal: Seal) -> None:
        inbox = Inbox(commission, seal, "cluster", "")
        await inbox.take([told(TEN, 7), told(ELEVEN, 8)])
        assert inbox.taken.received == {"intake": ELEVEN}


def told(until: datetime, offset: int) -> Any:
    value = Watermark(until=until).model_dump_json().encode()
    return ConsumerRecord("watermark.intake", 0, offset, 0, 0, b"intake", value, None, 6, len(value), ())
