"""How far a service has come in what Kafka holds for it: kept in its own store, in the transaction of the facts.

A store may go back, to a standby that lagged or to a point in time. What Kafka knew of it wouldn't, and those facts would
never come again.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field

from aiokafka import TopicPartition

from shared.kernel.log import Log
from shared.kernel.pool import DbConnection

KNOWN = "select name, position from cursors where starts_with(name, $1)"
FIRST = "insert into cursors(name, position) select * from unnest($1::text[], $2::bigint[]) on conflict do nothing"
MOVE = (
    "update cursors c set position = n.upto from unnest($1::text[], $2::bigint[], $3::bigint[]) n(name, after, upto)"
    " where c.name = n.name and c.position >= n.after"
)


class WentBack(Exception):
    """The store isn't where it was, or another process of the service has been here."""


@dataclass
class Places:
    """Each is the offset before which all of a partition is in the log or parked. `mine`: those that this process reads, as
    it knows them; `are_right`: whether the store still says so."""

    log: Log
    cluster: str
    mine: dict[TopicPartition, int] = field(default_factory=dict)
    are_right: bool = field(default=False, init=False)

    async def known(self) -> dict[TopicPartition, int]:
        """Those of all partitions, whoever reads them."""
        mine = dict(self.mine)
        rows = await self.log.pool.fetch(KNOWN, self._name(""))
        known = {self._partition(row["name"]): row["position"] for row in rows}
        self.are_right = self.are_right and all(known.get(partition, 0) >= place for partition, place in mine.items())
        return known

    async def begin(self, places: Mapping[TopicPartition, int]) -> None:
        """At these, where nothing is known yet."""
        await self.log.pool.execute(FIRST, [self._name(p.topic, p.partition) for p in places], list(places.values()))

    async def move(self, connection: DbConnection, upto: Mapping[TopicPartition, int]) -> None:
        """In the transaction of what was taken. Raises WentBack."""
        names, after = [self._name(p.topic, p.partition) for p in upto], [self.mine.get(p, 0) for p in upto]
        if await connection.execute(MOVE, names, after, list(upto.values())) != f"UPDATE {len(upto)}":
            raise WentBack

    def _name(self, topic: str, partition: int | str = "") -> str:
        return f"from:{self.cluster}:{topic}{f'/{partition}' if topic else ''}"

    def _partition(self, name: str) -> TopicPartition:
        topic, _, partition = name.removeprefix(self._name("")).rpartition("/")
        return TopicPartition(topic, int(partition))
