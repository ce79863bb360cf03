"""Deliver events to the agency's own Kafka topic, keyed by their subject."""

from collections.abc import AsyncIterator, Sequence
from contextlib import AsyncExitStack, asynccontextmanager
from dataclasses import dataclass

from aiokafka.errors import KafkaError, TopicAuthorizationFailedError, UnknownTopicOrPartitionError

from services.intake.agencies.agency.domain import Agency
from services.intake.agencies.delivery.sender import DeliveryFailed
from shared.contracts.agency_events import AgencyEvent
from shared.transport.cluster import KafkaCluster
from shared.transport.feed_topic import AgencyFeedKafkaWriter, open_agency_feed_kafka_writer

KAFKA_UNAVAILABLE_RETRY_SECONDS = 1.0
"""How long to wait before retrying a delivery while Kafka is unavailable.

The wait is short, so that agencies get their events as soon as the outage ends.
"""


@dataclass
class KafkaTransport:
    """Delivers each agency's events to its own Kafka topic.

    `cluster` is None in an installation without Kafka. Every delivery then fails with the reason `no-kafka`, which the
    operator sees.
    """

    cluster: KafkaCluster | None
    name: str = "kafka"
    max_batch_size: int = 500
    max_retry_delay_seconds: float = 30
    """The longest wait between delivery attempts. It is short, because frequent retries do not harm our own Kafka."""

    def find_address(self, agency: Agency) -> str | None:
        return agency.name if agency.settings.kafka else None

    def is_paused(self, _agency: Agency, /) -> bool:
        return False

    def create_sender(self, address: str) -> KafkaSender:
        return KafkaSender(self.cluster, address)


class KafkaSender:
    """Writes events to one agency's Kafka topic. If the topic or the cluster is recreated, all events are written again."""

    def __init__(self, cluster: KafkaCluster | None, agency_name: str) -> None:
        self._cluster, self._agency_name = cluster, agency_name
        self._connection = AsyncExitStack()
        self._topic: AgencyFeedKafkaWriter | None = None
        self._has_events = False

    async def connect(self) -> bool:
        if self._cluster is None:
            raise DeliveryFailed("no-kafka")
        if self._topic is not None:
            return False
        async with self._disconnect_on_failure():
            topic = await self._connection.enter_async_context(
                open_agency_feed_kafka_writer(self._cluster, self._agency_name)
            )
            self._has_events, self._topic = not await topic.is_new(), topic
        return not self._has_events

    async def send(self, _agency: Agency, events: Sequence[AgencyEvent], /) -> None:
        assert self._topic is not None, "`connect` comes first"
        async with self._disconnect_on_failure():
            if self._has_events and await self._topic.is_new():  # A producer does not notice this by itself.
                raise DeliveryFailed("topic-replaced")
            await self._topic.write((str(event.subject), event.model_dump_json().encode()) for event in events)
            self._has_events = True

    async def close(self) -> None:
        self._topic = None
        await self._connection.aclose()

    @asynccontextmanager
    async def _disconnect_on_failure(self) -> AsyncIterator[None]:
        """Close the Kafka clients after any error, so that no unacknowledged event stays queued.

        Kafka's errors and network errors are raised as DeliveryFailed, with a reason for the operator.
        """
        try:
            yield
        except Exception as error:
            await self.close()
            if isinstance(error, UnknownTopicOrPartitionError | TopicAuthorizationFailedError):
                raise DeliveryFailed("topic-missing") from error
            if isinstance(error, KafkaError | OSError):
                raise DeliveryFailed(
                    "kafka-unavailable", max_retry_delay_seconds=KAFKA_UNAVAILABLE_RETRY_SECONDS
                ) from error
            raise
