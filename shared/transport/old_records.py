"""Finds out whether Kafka's topics were in use before a given time."""

from collections.abc import Iterable
from datetime import datetime

from aiokafka import AIOKafkaConsumer, TopicPartition

from shared.transport.cluster import KafkaCluster, open_admin_client


async def has_records_before(cluster: KafkaCluster, topics: Iterable[str], at: datetime) -> bool:
    """`topics` are names without the prefix. Raises KafkaError."""
    async with open_admin_client(cluster) as admin:
        described = await admin.describe_topics([cluster.prefix + name for name in topics])
    partitions = [TopicPartition(one["topic"], part["partition"]) for one in described for part in one["partitions"]]
    if not partitions:
        return False
    async with AIOKafkaConsumer(**cluster.client_options) as consumer:
        consumer.assign(partitions)
        first, end = await consumer.beginning_offsets(partitions), await consumer.end_offsets(partitions)
        later = await consumer.offsets_for_times(dict.fromkeys(partitions, int(at.timestamp() * 1000)))
    return any(first[one] < (later[one].offset if later[one] else end[one]) for one in partitions)
