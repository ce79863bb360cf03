"""Keep a Kafka consumer positioned at the offsets that the service stores in PostgreSQL.

The offsets are committed in the same transaction as the received events, and never to Kafka. The consumer must therefore
seek to them after a rebalance, after an error, and after the database was restored to an earlier state.
"""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable, Collection
from contextlib import asynccontextmanager, suppress

from aiokafka import AIOKafkaConsumer, ConsumerRebalanceListener, TopicPartition

from shared.transport.offsets import ConsumerOffsets

CHECK_INTERVAL_SECONDS = 1.0


class OffsetSeeker(ConsumerRebalanceListener):  # type: ignore[misc]
    """Seeks one consumer to the stored offsets, and identifies batches that were polled from any other position.

    The rebalance callback only wakes `run`. It does not seek, because aiokafka delivers records before the callback has
    finished, ignores its errors, and sends no heartbeats while it waits for the database.
    """

    def __init__(self, offsets: ConsumerOffsets) -> None:
        self._offsets = offsets
        self._assignment: Collection[TopicPartition] | None = None
        self._seek_count = 0
        self._lock = asyncio.Lock()
        self._seek_requested = asyncio.Event()

    def on_partitions_revoked(self, revoked: Collection[TopicPartition]) -> None:
        """Do nothing: the offsets of all handled batches are already stored."""

    def on_partitions_assigned(self, assigned: Collection[TopicPartition]) -> None:  # noqa: ARG002
        self._seek_requested.set()

    def invalidate(self) -> None:
        """Reject all batches until the consumer is back at the stored offsets."""
        self._offsets.is_in_sync = False
        self._seek_requested.set()

    async def run(self, consumer: AIOKafkaConsumer, on_error: Callable[[Exception], Awaitable[None]]) -> None:
        """Seek whenever it is necessary, even if no records arrive. Runs until cancelled."""
        while True:
            self._seek_requested.clear()
            try:
                async with self._lock:
                    await self._seek_if_needed(consumer)
            except Exception as error:
                await on_error(error)
                continue
            with suppress(TimeoutError):
                async with asyncio.timeout(CHECK_INTERVAL_SECONDS):
                    await self._seek_requested.wait()

    @asynccontextmanager
    async def check_batch(self, consumer: AIOKafkaConsumer) -> AsyncIterator[bool]:
        """Yield whether the batch that was just polled continues from the stored offsets. No seek happens inside the block.

        Enter the block before any other `await`. Discard the batch on False: records that are still needed arrive again.
        """
        seek_count_at_poll = self._seek_count
        async with self._lock:
            await self._seek_if_needed(consumer)
            yield self._seek_count == seek_count_at_poll

    async def _seek_if_needed(self, consumer: AIOKafkaConsumer) -> None:
        # aiokafka creates a new assignment object in every rebalance, and a rebalance may happen while the offsets load.
        while (assignment := consumer.assignment()) is not self._assignment or not self._offsets.is_in_sync:
            offsets = await self._load_offsets(consumer, assignment)
            if not assignment or consumer.assignment() is assignment:
                self._offsets.assigned = offsets
                for partition, offset in offsets.items():
                    consumer.seek(partition, offset)
                self._assignment = assignment
                self._offsets.is_in_sync = True
                self._seek_count += 1
                return

    async def _load_offsets(
        self, consumer: AIOKafkaConsumer, partitions: Collection[TopicPartition]
    ) -> dict[TopicPartition, int]:
        """Return the stored offsets. A partition without one starts where an earlier release committed to Kafka, or at 0."""
        stored = await self._offsets.load_all()
        if missing := [partition for partition in partitions if partition not in stored]:
            committed = await asyncio.gather(*map(consumer.committed, missing))
            initial = {partition: offset or 0 for partition, offset in zip(missing, committed, strict=True)}
            await self._offsets.initialize(initial)
            stored |= initial
        return {partition: stored[partition] for partition in partitions}
