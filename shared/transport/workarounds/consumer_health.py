"""Detect and close an aiokafka consumer that will never receive another record.

Defects (aiokafka 0.15.0):

- If the fetch task fails, the consumer stays in its group and reports no error to the code that polls it.
- `stop()` then raises that task's error before it closes the connections.
- The consumer asks only the brokers in its latest metadata, and never the bootstrap servers again. If those brokers are
  gone, it does not find the rest of the cluster.
"""

from aiokafka import AIOKafkaConsumer


def fetch_task_has_ended(consumer: AIOKafkaConsumer) -> bool:
    return bool(consumer._fetcher.error_future.done())


def get_last_metadata_refresh_time(consumer: AIOKafkaConsumer) -> float:
    """Return the Unix time, in seconds, at which a broker last answered the consumer's metadata request."""
    return float(consumer._client.cluster._last_successful_refresh_ms / 1000)


async def close_connections(consumer: AIOKafkaConsumer) -> None:
    """Close the connections that a failed `consumer.stop()` has left open."""
    await consumer._client.close()
