"""A consumer that can't go on: to whom no broker is left, though others serve the cluster, or whose own work has ended.

For news of the cluster aiokafka asks the brokers that the last news named, and never again the addresses that it began
with. A broker that was alone for a moment and then dies has told its consumers of none but itself.

When the task has failed in which aiokafka fetches, the consumer stays in its group all the same.
"""

import asyncio
import time
from contextlib import suppress

from aiokafka import AIOKafkaConsumer
from aiokafka.errors import KafkaError

from shared.transport.cluster import CLUSTER_POLL_SECONDS, KafkaCluster, cluster_id
from shared.transport.workarounds.consumer_health import fetch_task_has_ended, last_metadata_refresh

METADATA_REFRESH_SECONDS = 5.0
"""Seconds between a consumer's questions for news."""


async def wait_until_stalled(cluster: KafkaCluster, consumer: AIOKafkaConsumer) -> None:
    """Return when it doesn't fetch any more, or had no answer to three questions for news, though the cluster answers
    others."""
    while not fetch_task_has_ended(consumer):
        await asyncio.sleep(CLUSTER_POLL_SECONDS)
        last_refresh_at = last_metadata_refresh(consumer)
        if time.time() - last_refresh_at > 3 * METADATA_REFRESH_SECONDS:
            with suppress(KafkaError, OSError):
                await cluster_id(cluster)
                return
