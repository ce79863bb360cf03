"""The receiver: a FastStream batch subscriber that stores other services' events in this service's event store.

It runs no business logic. Projections and reactions read the stored events afterwards.
"""

import asyncio

from aiokafka import AIOKafkaConsumer, ConsumerRecord
from aiokafka.errors import KafkaConnectionError
from faststream import AckPolicy, ExceptionMiddleware
from faststream.kafka import KafkaBroker
from faststream.message import StreamMessage

from shared.kernel.runtime.cancellation import raise_if_cancelled, run_until_first_coroutine_ends
from shared.kernel.store.event_store import EventStore
from shared.telemetry.log import log_failure
from shared.telemetry.metrics import BACKGROUND_LOOP_FAILURES_COUNTER
from shared.transport.broker import create_broker
from shared.transport.cluster import KafkaCluster, cluster_id, wait_until_kafka_cluster_id_changes
from shared.transport.dead_letters import DeadLetterCipher
from shared.transport.inbox import Inbox
from shared.transport.offsets import KafkaStoredOffsetSeeker
from shared.transport.stalled_consumer import METADATA_REFRESH_SECONDS, wait_until_kafka_consumer_stalls
from shared.transport.workarounds.batch_subscriber import ENDLESS_BATCH_TIMEOUT_MS
from shared.transport.workarounds.consumer_health import close_connections
from shared.transport.workarounds.fetch_sessions import enable_fetch_sessions
from shared.transport.workarounds.poll_errors import patch_consumer_to_report_poll_errors
from shared.transport.workarounds.undecodable_records import replace_undecodable_records

ConsumerRecordBatch = tuple[ConsumerRecord, ...]

MAX_BATCH_RECORDS = 500
RETRY_DELAY_SECONDS = 0.3
SESSION_TIMEOUT_MS = 6000
"""Kafka gives a silent worker's partitions to the others after this time. It is the shortest that brokers allow by default."""
HEARTBEAT_INTERVAL_MS = 1500
FETCH_MAX_WAIT_MS = 1500
"""How long Kafka holds a fetch request open when it has no records.

After a rebalance or a seek, the next fetch may have to wait this long for the previous one.
"""


async def run_kafka_event_receiver(store: EventStore, cluster: KafkaCluster, cipher: DeadLetterCipher) -> None:
    """Store the events of every service that this service subscribes to, until cancelled.

    Raises ConnectionError if Kafka is unreachable at the start. That error counts as transient, so the background loop
    is restarted without a long wait. Also raises if the consumer's fetch task has failed.
    """
    replace_undecodable_records()
    while True:
        try:
            current_id = await cluster_id(cluster)
            await _KafkaEventReceiver(Inbox(store, cipher, current_id, cluster.prefix), cluster, current_id).run()
        except KafkaConnectionError as error:
            raise ConnectionError("Kafka is unreachable") from error


class _KafkaEventReceiver:
    """One consumer of one Kafka cluster. FastStream joins the group, polls, and calls the handler with each batch."""

    def __init__(self, inbox: Inbox, cluster: KafkaCluster, current_id: str) -> None:
        self._inbox = inbox
        self._cluster = cluster
        self._cluster_id = current_id
        self._service = inbox.store.service
        self._seeker = KafkaStoredOffsetSeeker(inbox.offsets)
        self._broker: KafkaBroker = create_broker(
            cluster,
            consumer_only=True,
            middlewares=[ExceptionMiddleware({Exception: self._back_off})],
            logger=None,  # FastStream's messages may quote personal data from a record
            metadata_max_age_ms=int(METADATA_REFRESH_SECONDS * 1000),
            request_timeout_ms=10000,
        )
        self._subscriber = self._broker.subscriber(
            *inbox.topics,
            group_id=cluster.prefix + self._service,
            listener=self._seeker,
            ack_policy=AckPolicy.MANUAL,  # the inbox commits the offsets to PostgreSQL, together with the events
            auto_offset_reset="earliest",
            batch=True,
            max_records=MAX_BATCH_RECORDS,
            batch_timeout_ms=ENDLESS_BATCH_TIMEOUT_MS,
            session_timeout_ms=SESSION_TIMEOUT_MS,
            heartbeat_interval_ms=HEARTBEAT_INTERVAL_MS,
            fetch_max_wait_ms=FETCH_MAX_WAIT_MS,
            consumer_timeout_ms=FETCH_MAX_WAIT_MS,
            decoder=_get_raw_kafka_records,
            no_reply=True,
        )
        self._subscriber(self._handle_batch)

    async def run(self) -> None:
        """Consume until the cluster is replaced by another one, or until the consumer stops working."""
        try:
            async with self._broker:
                await self._broker.start()
                consumer: AIOKafkaConsumer = self._subscriber.consumer
                enable_fetch_sessions(consumer)
                patch_consumer_to_report_poll_errors(
                    consumer, self._back_off
                )  # the first poll starts at the next `await`
                await run_until_first_coroutine_ends(
                    self._seeker.run(consumer, self._back_off),
                    self._inbox.watermark_tracker.run(consumer),
                    wait_until_kafka_cluster_id_changes(self._cluster, self._cluster_id),
                    wait_until_kafka_consumer_stalls(self._cluster, consumer),
                )
        finally:
            if self._subscriber.consumer:  # FastStream clears this attribute after a successful stop
                await close_connections(self._subscriber.consumer)

    async def _handle_batch(self, records: ConsumerRecordBatch) -> None:
        async with self._seeker.check_batch_offsets(self._subscriber.consumer) as is_current:
            if is_current:
                await self._inbox.store_records(records)

    async def _back_off(self, error: Exception) -> None:
        """Report the error, move the Kafka consumer back to the stored offsets, and wait before the next attempt.

        After a failed poll or batch, the consumer is ahead of those offsets and would skip records.
        """
        raise_if_cancelled()
        self._seeker.invalidate_consumer_position()
        log_failure("receiving-failed", error, service=self._service)
        BACKGROUND_LOOP_FAILURES_COUNTER.labels(self._service, "receiver").inc()
        await asyncio.sleep(RETRY_DELAY_SECONDS)


async def _get_raw_kafka_records(message: StreamMessage[ConsumerRecordBatch]) -> ConsumerRecordBatch:
    """Return the Kafka records without decoding them.

    The handler needs each record's original bytes, headers and offset.
    """
    return message.raw_message
