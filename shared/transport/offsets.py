"""Kafka consumer offsets, stored in the same transaction as the received events.

A database can go back in time, through a failover to a lagging standby or a point-in-time restore. Offsets stored in
Kafka would not go back with it, and the lost events would never be delivered again.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field

from aiokafka import TopicPartition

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


class OffsetMismatch(Exception):
    """The stored offsets are not what this process expects: the database went back, or another process changed them."""


@dataclass
class ConsumerOffsets:
    """One service's consumer offsets. Every record before an offset is either stored or dead-lettered.

    `assigned` holds the offsets of this process's partitions, as it last knew them. `is_in_sync` says whether the
    database still agrees.
    """

    store: EventStore
    cluster_id: str
    assigned: dict[TopicPartition, int] = field(default_factory=dict)
    is_in_sync: bool = field(default=False, init=False)

    async def load_all(self) -> dict[TopicPartition, int]:
        """Load the stored offsets of all partitions, including those that other processes consume."""
        assigned = dict(self.assigned)
        rows = await self.store.pool.fetch(SELECT_OFFSETS_SQL, self._build_checkpoint_name(""))
        stored = {self._parse_checkpoint_name(row["name"]): row["position"] for row in rows}
        self.is_in_sync = self.is_in_sync and all(
            stored.get(partition, 0) >= offset for partition, offset in assigned.items()
        )
        return stored

    async def initialize(self, offsets: Mapping[TopicPartition, int]) -> None:
        """Store these starting offsets for partitions that have none yet."""
        await self.store.pool.execute(
            INSERT_OFFSETS_SQL,
            [self._build_checkpoint_name(p.topic, p.partition) for p in offsets],
            list(offsets.values()),
        )

    async def advance(self, connection: DbConnection, next_offsets: Mapping[TopicPartition, int]) -> None:
        """Advance the offsets, in the transaction that stores the received events. Raises OffsetMismatch."""
        names, current_offsets = (
            [self._build_checkpoint_name(p.topic, p.partition) for p in next_offsets],
            [self.assigned.get(p, 0) for p in next_offsets],
        )
        if (
            await connection.execute(ADVANCE_OFFSETS_SQL, names, current_offsets, list(next_offsets.values()))
            != f"UPDATE {len(next_offsets)}"
        ):
            raise OffsetMismatch

    def _build_checkpoint_name(self, topic: str, partition: int | str = "") -> str:
        return f"from:{self.cluster_id}:{topic}{f'/{partition}' if topic else ''}"

    def _parse_checkpoint_name(self, name: str) -> TopicPartition:
        topic, _, partition = name.removeprefix(self._build_checkpoint_name("")).rpartition("/")
        return TopicPartition(topic, int(partition))
