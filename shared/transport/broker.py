"""Create the FastStream Kafka brokers that send and receive events, and wait for the acknowledgements of sent ones."""

import asyncio
from collections.abc import Sequence
from typing import Any

from aiokafka.errors import KafkaTimeoutError
from aiokafka.structs import RecordMetadata
from faststream.kafka import KafkaBroker
from faststream.security import BaseSecurity, SASLScram512

from shared.transport.cluster import KafkaCluster
from shared.transport.partitioner import CachingPartitioner
from shared.transport.workarounds.producer_shutdown import ensure_producer_shutdown

MAX_BATCH_BYTES = 512 * 1024
"""The largest batch for one partition. This is half of what every Kafka broker accepts."""


def create_broker(cluster: KafkaCluster, **options: Any) -> KafkaBroker:
    """Return an unconnected broker with the cluster's addresses and credentials. `options` go to KafkaBroker."""
    return KafkaBroker(
        cluster.bootstrap.split(","),  # FastStream treats a string as a single address
        security=_security_settings(cluster),
        allow_auto_create_topics=False,
        apply_types=False,  # the inbox validates each record separately, so that one bad record does not fail its batch
        **options,
    )


def _security_settings(cluster: KafkaCluster) -> BaseSecurity:
    if cluster.user is None:
        return BaseSecurity(cluster.ssl_context, cluster.tls)
    return SASLScram512(cluster.user, cluster.password or "", cluster.ssl_context, cluster.tls)


def create_publishing_broker(cluster: KafkaCluster) -> KafkaBroker:
    """Return an unconnected broker whose producer keeps the order of records, also when it retries."""
    broker = create_broker(
        cluster,
        enable_idempotence=True,
        acks="all",
        partitioner=CachingPartitioner(),
        max_batch_size=MAX_BATCH_BYTES,
        retry_backoff_ms=50,
        request_timeout_ms=5000,
        metadata_max_age_ms=30_000,  # an error refreshes the metadata at once
        id_generator=lambda: "",  # without an id, FastStream adds no `correlation_id` header
        logger=None,
    )
    ensure_producer_shutdown(broker)
    return broker


async def wait_for_acknowledgements(pending_acks: Sequence[asyncio.Future[RecordMetadata]], seconds: float) -> None:
    """Wait until Kafka has acknowledged all these records. Raises KafkaError."""
    done, unacknowledged = await asyncio.wait(pending_acks, timeout=seconds)
    if unacknowledged:
        # not TimeoutError: that is an OSError, which the subscription would treat as a database error
        raise KafkaTimeoutError
    for acknowledged in done:
        acknowledged.result()


def ignore_future_error(done: asyncio.Future[object]) -> None:
    """Retrieve a future's error, so that asyncio does not warn when it fails after the caller has stopped waiting."""
    if not done.cancelled():
        done.exception()
