"""Store a received watermark once the service has consumed every event that was sent before it.

A watermark travels on its own topic, so it can overtake the events that it covers.
"""

import asyncio
from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import datetime
from itertools import chain

from aiokafka import AIOKafkaConsumer, TopicPartition

from shared.contracts.topics import topics_read_by
from shared.kernel.runtime.cancellation import raise_if_cancelled
from shared.telemetry.log import log_failure
from shared.transport.offsets import ConsumerOffsets
from shared.transport.watermark import WATERMARK_RETRY_SECONDS, save_event_delivery_watermarks

WATERMARK_BATCHING_DELAY_SECONDS = 0.05
"""How long to collect watermarks (progress timestamps from other services) before processing them.

Each watermark needs a Kafka request for the end offsets of the sender's topics. All services send their watermarks at
the same instant, so after this delay one request serves them all.
"""


@dataclass
class WatermarkTracker:
    """Saves another service's watermark only after all events that the service sent before it have been consumed.

    A watermark is the time up to which a service has sent all its events. Those events have been consumed when the
    stored Kafka offsets reach the end offsets of the sender's topics.

    - `received`: the newest watermark from each service.
    - `pending`: for each service, the watermark that waits to be saved, and the end offsets that must be reached first.
    """

    offsets: ConsumerOffsets
    topic_prefix: str
    received: dict[str, datetime] = field(default_factory=dict)
    pending: dict[str, tuple[datetime, dict[TopicPartition, int]]] = field(default_factory=dict)
    batch_stored: asyncio.Event = field(default_factory=asyncio.Event)

    def on_batch_stored(self, watermarks: Mapping[str, datetime]) -> None:
        """Remember the watermarks (progress timestamps) that other services sent in a Kafka batch that was just stored.

        Also wake the task that saves a watermark once all events before it have been consumed.
        """
        self.received.update(watermarks)
        self.batch_stored.set()

    async def run(self, consumer: AIOKafkaConsumer) -> None:
        """Store watermarks until cancelled. This is a separate task, so that events do not wait for its Kafka requests."""
        while True:
            await self.batch_stored.wait()
            await asyncio.sleep(WATERMARK_BATCHING_DELAY_SECONDS)
            self.batch_stored.clear()
            try:
                await self._fetch_end_offsets(consumer)
                await self._save_watermarks_of_consumed_events()
            except Exception as error:
                raise_if_cancelled()
                log_failure("watermark-failed", error, service=self.offsets.store.service)
                await asyncio.sleep(WATERMARK_RETRY_SECONDS)
                self.batch_stored.set()

    async def _fetch_end_offsets(self, consumer: AIOKafkaConsumer) -> None:
        found = {
            source: self._get_partitions_of_source_service(source, consumer)
            for source in self.received.keys() - self.pending
        }
        sources = {source: partitions for source, partitions in found.items() if partitions is not None}
        if sources:
            watermarks = {source: self.received.pop(source) for source in sources}
            end_offsets = await consumer.end_offsets(list(chain(*sources.values())))
            for source, partitions in sources.items():
                self.pending[source] = watermarks[source], {p: end_offsets[p] for p in partitions}

    async def _save_watermarks_of_consumed_events(self) -> None:
        stored = await self.offsets.load_all_offsets()
        reached = {
            source: watermark
            for source, (watermark, end_offsets) in self.pending.items()
            if all(stored.get(partition, 0) >= end for partition, end in end_offsets.items())
        }
        if reached:
            await save_event_delivery_watermarks(self.offsets.store.pool, reached)
            self.pending = {source: entry for source, entry in self.pending.items() if source not in reached}

    def _get_partitions_of_source_service(self, source: str, consumer: AIOKafkaConsumer) -> list[TopicPartition] | None:
        """Return the partitions that this service reads from the source, or None while any topic's metadata is missing."""
        read = topics_read_by(self.offsets.store.service)
        names = [self.topic_prefix + topic.name for topic in read if topic.owner == source]
        topics = {name: consumer.partitions_for_topic(name) for name in names}
        if None in topics.values():
            return None
        return [TopicPartition(name, number) for name, numbers in topics.items() for number in numbers or ()]
