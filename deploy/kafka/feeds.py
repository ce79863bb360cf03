"""Create the Kafka topics through which outside agencies receive their events. Each agency has one, called its feed."""

from collections.abc import Iterable
from datetime import timedelta

from aiokafka.admin import NewTopic

from shared.contracts.feed_topics import get_feed_topic
from shared.transport.cluster import KafkaCluster, create_missing_topics

_MILLISECOND = timedelta(milliseconds=1)
FEED_TOPIC_CONFIG = {
    "retention.ms": str(timedelta(days=30) // _MILLISECOND),
    "retention.bytes": "-1",
    "segment.ms": str(timedelta(days=1) // _MILLISECOND),  # Kafka deletes only whole segments.
    "cleanup.policy": "delete",
}


async def create_feed_topics(admin: KafkaCluster, agencies: Iterable[str], replication: int = 1) -> None:
    """Create the missing feed topics. Each has one partition, so it keeps the feed's order. Raises KafkaError."""
    config = FEED_TOPIC_CONFIG | {"min.insync.replicas": str(max(1, replication - 1))}
    topics = [NewTopic(admin.prefix + get_feed_topic(name), 1, replication, topic_configs=config) for name in agencies]
    if topics:
        await create_missing_topics(admin, topics)
