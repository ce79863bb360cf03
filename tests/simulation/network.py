"""Delivers integration events between the services' stores, in any order that Kafka allows."""

from collections import defaultdict, deque
from dataclasses import dataclass, field
from datetime import UTC, datetime
from random import Random

from shared.contracts.topics import READERS, list_readers
from shared.kernel.store.event_store import (
    OWN_INTEGRATION_EVENTS_FILTER,
    START_POSITION,
    EventRow,
    EventStore,
    EventStorePosition,
    NewEventRow,
)
from shared.transport.copying import build_event_copy
from shared.transport.inbox_insert import insert_events_from_other_services
from shared.transport.watermark import save_event_delivery_watermarks

REDELIVERY_CHANCE = 0.2
MAX_EVENTS_PER_READ = 10_000


@dataclass
class Network:
    """`queues` has one queue per reader, event type and subject, which is the only order that Kafka keeps.

    `published` lists the events in the order in which they were collected.
    """

    stores: dict[str, EventStore]
    positions: dict[str, EventStorePosition] = field(default_factory=dict)
    queues: defaultdict[tuple[str, str, str], deque[NewEventRow]] = field(default_factory=lambda: defaultdict(deque))
    published: list[EventRow] = field(default_factory=list)

    async def collect(self) -> None:
        """Queue the events that the services have published since the last call."""
        for source, store in self.stores.items():
            if store.commit_signal.is_set():
                store.commit_signal.clear()
                position = self.positions.get(source, START_POSITION)
                rows = await store.read_events_after_position(
                    position, OWN_INTEGRATION_EVENTS_FILTER, MAX_EVENTS_PER_READ
                )
                self.published += rows
                for row in rows:
                    self.positions[source] = row.global_position
                    for reader in list_readers(source, row.type):
                        self.queues[reader, row.type, row.subject or ""].append(build_event_copy(row, source))

    async def deliver_all(self) -> None:
        rows_by_reader = defaultdict[str, list[NewEventRow]](list)
        for (reader, _, _), queue in self.queues.items():
            rows_by_reader[reader] += queue
        self.queues.clear()
        for reader, rows in rows_by_reader.items():
            await self._insert(reader, sorted(rows, key=lambda row: (row.stream, row.version)))

    async def deliver_uploads(self) -> None:
        """A command that names a file waits for its announcement."""
        await self.collect()
        for key in [key for key in self.queues if key[1] == "FileUploaded"]:
            await self._insert(key[0], list(self.queues.pop(key)))

    async def deliver_one(self, random: Random) -> None:
        """Deliver the first event of any queue. It may stay there, and so be delivered again."""
        key = random.choice(list(self.queues))
        await self._insert(key[0], [self.queues[key][0]])
        if random.random() > REDELIVERY_CHANCE:
            self.queues[key].popleft()
        if not self.queues[key]:
            del self.queues[key]

    async def advance_watermarks(self, reader: str) -> None:
        if not any(waiting == reader for waiting, _, _ in self.queues):
            sources = [source for source, readers in READERS.items() if reader in readers]
            await save_event_delivery_watermarks(self.stores[reader].pool, dict.fromkeys(sources, datetime.now(UTC)))

    async def _insert(self, reader: str, rows: list[NewEventRow]) -> None:
        store = self.stores[reader]
        async with store.pool.acquire() as connection:
            await insert_events_from_other_services(connection, rows)
        store.wake_waiting_readers(only_copies=True)
