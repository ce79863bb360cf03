"""Kafka consumer offsets, stored in the same transaction as the received events.

A database can go back in time, through a failover to a lagging standby or a point-in-time restore. Offsets stored in
Kafka would not go back with it, and the lost events would never be delivered again.

Offsets are therefore never committed to Kafka. The consumer must seek to the stored ones after a rebalance, after an
error, and after the database was restored to an earlier state.
"""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable, Collection, Mapping
from contextlib import asynccontextmanager, suppress
from dataclasses import dataclass, field

from aiokafka import AIOKafkaConsumer, ConsumerRebalanceListener, TopicPartition

from shared.kernel.postgres.pool import DbConnection
from shared.kernel.store.event_store import EventStore

SELECT_OFFSETS_SQL = "select name, position from cursors where starts_with(name, $1)"
INSERT_OFFSETS_SQL = (
    "insert into cursors(name, position) select * from unnest($1::text[], $2::bigint[]) on conflict do nothing"
)
ADVANCE_OFFSETS_SQL = (
    "update cursors c set position = n.upto from unnest($1::text[], $2::bigint[], $3::bigint[]) n(name, after, upto)"
    " where c.name = n.name and c.position >= n.after"
)
OFFSET_CHECK_INTERVAL_SECONDS = 1.0


class KafkaOffsetMismatch(Exception):
    """The Kafka offsets in the database are not what this process expects.

    Either the database was restored to an earlier state, or another process changed them.
    """


@dataclass
class ConsumerOffsets:
    """One service's Kafka consumer offsets, kept in its database.

    Every record before an offset has been stored as an event or dead-lettered.

    - `assigned`: this process's in-memory copy of the offsets of its own partitions.
    - `is_in_sync`: whether that copy still matches the database.
    """

    store: EventStore
    cluster_id: str
    assigned: dict[TopicPartition, int] = field(default_factory=dict)
    is_in_sync: bool = field(default=False, init=False)

    async def load_all_offsets(self) -> dict[TopicPartition, int]:
        """Load the stored offsets of all partitions, including those that other processes consume."""
        assigned = dict(self.assigned)
        rows = await self.store.pool.fetch(SELECT_OFFSETS_SQL, self._build_checkpoint_name(""))
        stored = {self._parse_checkpoint_name(row["name"]): row["position"] for row in rows}
        self.is_in_sync = self.is_in_sync and all(
            stored.get(partition, 0) >= offset for partition, offset in assigned.items()
        )
        return stored

    async def initialize_offsets(self, offsets: Mapping[TopicPartition, int]) -> None:
        """Store these starting offsets for partitions that have none yet."""
        await self.store.pool.execute(
            INSERT_OFFSETS_SQL,
            [self._build_checkpoint_name(p.topic, p.partition) for p in offsets],
            list(offsets.values()),
        )

    async def advance_offsets(self, connection: DbConnection, next_offsets: Mapping[TopicPartition, int]) -> None:
        """Advance the offsets, in the transaction that stores the received events. Raises KafkaOffsetMismatch."""
        names, current_offsets = (
            [self._build_checkpoint_name(p.topic, p.partition) for p in next_offsets],
            [self.assigned.get(p, 0) for p in next_offsets],
        )
        if (
            await connection.execute(ADVANCE_OFFSETS_SQL, names, current_offsets, list(next_offsets.values()))
            != f"UPDATE {len(next_offsets)}"
        ):
            raise KafkaOffsetMismatch

    def _build_checkpoint_name(self, topic: str, partition: int | str = "") -> str:
        return f"from:{self.cluster_id}:{topic}{f'/{partition}' if topic else ''}"

    def _parse_checkpoint_name(self, name: str) -> TopicPartition:
        topic, _, partition = name.removeprefix(self._build_checkpoint_name("")).rpartition("/")
        return TopicPartition(topic, int(partition))


class KafkaStoredOffsetSeeker(ConsumerRebalanceListener):  # type: ignore[misc]
    """Moves a Kafka consumer to the offsets stored in the database, and detects batches read from other offsets.

    After a rebalance, the `run` task does the seek, and the rebalance callback only wakes that task. Seeking inside the
    callback would be unsafe. While the callback runs, aiokafka already delivers records and sends no heartbeats.
    aiokafka also ignores the callback's errors.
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

    def invalidate_consumer_position(self) -> None:
        """Reject all batches until the consumer is back at the stored offsets."""
        self._offsets.is_in_sync = False
        self._seek_requested.set()

    async def run(self, consumer: AIOKafkaConsumer, on_error: Callable[[Exception], Awaitable[None]]) -> None:
        """Move the Kafka consumer to the stored offsets whenever necessary, even if no records arrive.

        Runs until cancelled.
        """
        while True:
            self._seek_requested.clear()
            try:
                async with self._lock:
                    await self._seek_to_stored_offsets_if_needed(consumer)
            except Exception as error:
                await on_error(error)
                continue
            with suppress(TimeoutError):
                async with asyncio.timeout(OFFSET_CHECK_INTERVAL_SECONDS):
                    await self._seek_requested.wait()

    @asynccontextmanager
    async def check_batch_offsets(self, consumer: AIOKafkaConsumer) -> AsyncIterator[bool]:
        """Yield True if the Kafka batch that was just polled starts at the stored offsets.

        The consumer does not seek while the `with` block runs. Enter the block before any other `await`. On False,
        discard the batch; the records that are still needed will be delivered again.
        """
        seek_count_at_poll = self._seek_count
        async with self._lock:
            await self._seek_to_stored_offsets_if_needed(consumer)
            yield self._seek_count == seek_count_at_poll

    async def _seek_to_stored_offsets_if_needed(self, consumer: AIOKafkaConsumer) -> None:
        # aiokafka creates a new assignment object in every rebalance, which may happen while the offsets load.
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
        """Return the Kafka offsets stored in the database for these partitions.

        For a partition without a stored offset, use the offset that an earlier release committed to Kafka, or else 0.
        """
        stored = await self._offsets.load_all_offsets()
        if missing := [partition for partition in partitions if partition not in stored]:
            committed = await asyncio.gather(*map(consumer.committed, missing))
            initial = {partition: offset or 0 for partition, offset in zip(missing, committed, strict=True)}
            await self._offsets.initialize_offsets(initial)
            stored |= initial
        return {partition: stored[partition] for partition in partitions}
