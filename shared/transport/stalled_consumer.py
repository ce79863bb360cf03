"""Detect a Kafka consumer that has stalled and will not recover by itself. There are two causes.

First, aiokafka requests metadata only from the brokers in the last metadata response, never again from the bootstrap
addresses. If that response named a single broker, which then dies, the consumer cannot find the others.

Second, if aiokafka's fetch task fails, the consumer receives nothing but stays in its group.
"""

import asyncio
import time
from contextlib import suppress

from aiokafka import AIOKafkaConsumer
from aiokafka.errors import KafkaError

from shared.transport.cluster import CLUSTER_POLL_SECONDS, KafkaCluster, cluster_id
from shared.transport.workarounds.consumer_health import fetch_task_has_ended, get_last_metadata_refresh_time

METADATA_REFRESH_SECONDS = 20.0
"""How often a consumer refreshes the cluster's metadata. An error refreshes it at once."""
RECONNECT_SECONDS = 8.0


async def wait_until_kafka_consumer_stalls(cluster: KafkaCluster, consumer: AIOKafkaConsumer) -> None:
    """Return when the consumer's fetch task has failed, or it cannot refresh its metadata although the cluster is up.

    After a network outage, a consumer gets time to reconnect by itself. Replacing it would take longer, because the new
    one cannot join the group while Kafka waits for the old one.
    """
    while not fetch_task_has_ended(consumer):
        await asyncio.sleep(CLUSTER_POLL_SECONDS)
        last_refresh_at = get_last_metadata_refresh_time(consumer)
        if time.time() - last_refresh_at > METADATA_REFRESH_SECONDS + RECONNECT_SECONDS:
            with suppress(KafkaError, OSError):
                await cluster_id(cluster)
                await asyncio.sleep(RECONNECT_SECONDS)
                if get_last_metadata_refresh_time(consumer) == last_refresh_at:
                    return
