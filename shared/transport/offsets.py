"""How far a service has come in what Kafka holds for it: kept in its own store, in the transaction of the facts.

A store may go back, to a standby that lagged or to a point in time. What Kafka knew of it wouldn't, and those facts would
never come again.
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
    """The store isn't where it was, or another process of the service has been here."""


@dataclass
class ConsumerOffsets:
    """Each is the offset before which all of a partition is in the log or parked. `mine`: those that this process reads, as
    it knows them; `are_right`: whether the store still says so."""

    store: EventStore
    cluster_id: str
    assigned: dict[TopicPartition, int] = field(default_factory=dict)
    is_in_sync: bool = field(default=False, init=False)

    async def load_all(self) -> dict[TopicPartition, int]:
        """Those of all partitions, whoever reads them."""
        assigned = dict(self.assigned)
        rows = await self.store.pool.fetch(SELECT_OFFSETS_SQL, self._build_checkpoint_name(""))
        stored = {self._parse_checkpoint_name(row["name"]): row["position"] for row in rows}
        self.is_in_sync = self.is_in_sync and all(
            stored.get(partition, 0) >= offset for partition, offset in assigned.items()
        )
        return stored

    async def initialize(self, offsets: Mapping[TopicPartition, int]) -> None:
        """At these, where nothing is known yet."""
        await self.store.pool.execute(
            INSERT_OFFSETS_SQL,
            [self._build_checkpoint_name(p.topic, p.partition) for p in offsets],
            list(offsets.values()),
        )

    async def advance(self, connection: DbConnection, next_offsets: Mapping[TopicPartition, int]) -> None:
        """In the transaction of what was taken. Raises WentBack."""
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
