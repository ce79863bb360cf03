"""Write an agency's events to its own Kafka topic, as CloudEvents in structured mode."""

from collections.abc import AsyncIterator, Iterable
from contextlib import AsyncExitStack, asynccontextmanager
from dataclasses import dataclass

from aiokafka import AIOKafkaConsumer, TopicPartition
from aiokafka.errors import UnknownTopicOrPartitionError
from faststream.kafka import KafkaBroker

from shared.contracts.agency_events import CLOUD_EVENT_MEDIA_TYPE
from shared.contracts.feed_topics import get_feed_topic
from shared.transport.broker import create_publishing_broker, ignore_future_error, wait_for_acknowledgements
from shared.transport.cluster import ADMIN_REQUEST_TIMEOUT_MS, KafkaCluster

ACK_TIMEOUT_SECONDS = 15.0
FEED_PARTITION = 0
"""An agency's events all go to this partition, so that they stay in order even if the topic has more partitions."""
_CLOUD_EVENT_RECORD_HEADERS = {"content-type": CLOUD_EVENT_MEDIA_TYPE}


@dataclass(frozen=True)
class AgencyFeedKafkaWriter:
    """An open connection to one agency's topic. After an error, open a new one, because the producer may be stuck."""

    name: str
    broker: KafkaBroker
    offset_reader: AIOKafkaConsumer

    async def is_new(self) -> bool:
        """Return True if nothing was ever written to the topic. Expired events count as written. Raises KafkaError."""
        end_offsets = await self.offset_reader.end_offsets([TopicPartition(self.name, FEED_PARTITION)])
        return not any(end_offsets.values())

    async def write(self, events: Iterable[tuple[str, bytes]]) -> None:
        """Write events to the agency's Kafka topic, and wait until Kafka acknowledges them all.

        Each event is a pair of its subject id and its JSON body.

        Raises KafkaError.
        """
        pending_acks = []
        for subject, body in events:
            acknowledged = await self.broker.publish(
                body,
                self.name,
                key=subject.encode(),
                partition=FEED_PARTITION,
                headers=_CLOUD_EVENT_RECORD_HEADERS,
                no_confirm=True,
            )
            acknowledged.add_done_callback(ignore_future_error)
            pending_acks.append(acknowledged)
        await wait_for_acknowledgements(pending_acks, ACK_TIMEOUT_SECONDS)


@asynccontextmanager
async def open_agency_feed_kafka_writer(cluster: KafkaCluster, agency: str) -> AsyncIterator[AgencyFeedKafkaWriter]:
    """Connect to an agency's Kafka topic with a separate producer, so that a failing topic cannot delay other agencies.

    Raises KafkaError, which is UnknownTopicOrPartitionError if the topic is missing or the user has no access to it.
    """
    name = cluster.prefix + get_feed_topic(agency)
    async with AsyncExitStack() as clients:
        offset_reader = AIOKafkaConsumer(**cluster.client_options, request_timeout_ms=ADMIN_REQUEST_TIMEOUT_MS)
        clients.push_async_callback(offset_reader.stop)
        await offset_reader.start()
        # A request for the topic by name would make some clusters create it, with their default retention.
        if name not in await offset_reader.topics():
            raise UnknownTopicOrPartitionError(name)
        broker = create_publishing_broker(cluster)
        clients.push_async_callback(broker.stop)
        await broker.connect()
        yield AgencyFeedKafkaWriter(name, broker, offset_reader)
