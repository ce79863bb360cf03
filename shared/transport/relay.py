"""The outbox relay: sends a service's own integration events to Kafka, exactly as they are stored."""

import asyncio
import time
from collections.abc import Sequence
from itertools import repeat

from aiokafka.structs import RecordMetadata
from faststream.kafka import KafkaBroker, KafkaPublishMessage
from opentelemetry.trace import INVALID_SPAN, Span

from shared.contracts.watermark import WATERMARK_INTERVAL_SECONDS, Watermark, watermark_topic
from shared.kernel.runtime import failpoints
from shared.kernel.runtime.cancellation import raise_if_cancelled, run_until_first_coroutine_ends
from shared.kernel.store.event_store import OWN_INTEGRATION_EVENTS_FILTER, EventRow, EventStore
from shared.kernel.subscriptions.subscription import find_checkpoint, run_subscription
from shared.telemetry.log import log_failure
from shared.telemetry.metrics import BACKGROUND_LOOP_FAILURES_COUNTER
from shared.telemetry.spans import trace_events
from shared.telemetry.tracing import format_traceparent
from shared.transport.broker import create_publishing_broker, ignore_future_error, wait_for_acknowledgements
from shared.transport.cluster import KafkaCluster, cluster_id, wait_until_kafka_cluster_id_changes
from shared.transport.tracing import build_kafka_offset_span_attributes, describe_kafka_producer_span
from shared.transport.watermark import WATERMARK_RETRY_SECONDS, read_watermark_candidate
from shared.transport.wire import encode_event

ACK_TIMEOUT_SECONDS = 20.0
RESTART_DELAY_SECONDS = 0.2


async def run_outbox_relay(
    store: EventStore, cluster: KafkaCluster, *, ack_timeout_seconds: float = ACK_TIMEOUT_SECONDS
) -> None:
    """Send this service's integration events to Kafka until cancelled.

    After any error, restart from the checkpoint with a new producer, as the old one may be stuck.

    If the acknowledgements do not arrive within `ack_timeout_seconds`, the outcome is unknown. The events are then sent
    again, and receivers ignore duplicates.
    """
    while True:
        try:
            await _relay_with_new_producer(store, cluster, ack_timeout_seconds)
        except Exception as error:
            raise_if_cancelled()
            log_failure("relay-failed", error, service=store.service)
            BACKGROUND_LOOP_FAILURES_COUNTER.labels(store.service, "relay").inc()
        await asyncio.sleep(RESTART_DELAY_SECONDS)


async def _relay_with_new_producer(store: EventStore, cluster: KafkaCluster, ack_timeout_seconds: float) -> None:
    """Send the service's events to Kafka with a new producer.

    The checkpoint is named after the Kafka cluster id, so a new cluster receives all events from the beginning.
    """
    current_cluster_id = await cluster_id(cluster)
    checkpoint_name = f"kafka:{current_cluster_id}"
    broker = create_publishing_broker(cluster)

    async def send_batch(rows: Sequence[EventRow]) -> None:
        with trace_events(describe_kafka_producer_span(store.service, row, cluster.prefix) for row in rows) as spans:
            failpoints.trigger_test_failpoint("relay: before send")
            pending_acks = [
                await _send_event_to_kafka(broker, store.service, row, cluster.prefix, span)
                for row, span in zip(rows, spans or repeat(INVALID_SPAN), strict=False)
            ]
            failpoints.trigger_test_failpoint("relay: sent")
            await wait_for_acknowledgements(pending_acks, ack_timeout_seconds)
            failpoints.trigger_test_failpoint("relay: acknowledged")
            for span, acknowledged in zip(spans, pending_acks, strict=False):
                span.set_attributes(
                    build_kafka_offset_span_attributes(acknowledged.result().partition, acknowledged.result().offset)
                )

    try:
        await broker.connect()
        await run_until_first_coroutine_ends(
            run_subscription(store, checkpoint_name, send_batch, event_filter=OWN_INTEGRATION_EVENTS_FILTER),
            _publish_watermarks(store, checkpoint_name, broker, cluster.prefix),
            wait_until_kafka_cluster_id_changes(cluster, current_cluster_id),
        )
    finally:
        await broker.stop()


async def _send_event_to_kafka(
    broker: KafkaBroker, service: str, row: EventRow, prefix: str, span: Span
) -> asyncio.Future[RecordMetadata]:
    """Send an event. If its span is recorded, `traceparent` names that span, so that consumers can link to it."""
    topic, key, value, raw_headers = encode_event(service, row)
    headers = {name: (raw or b"").decode() for name, raw in raw_headers}
    if span.is_recording() and (traceparent := format_traceparent(span.get_span_context())):
        headers["traceparent"] = traceparent
    # `publish_batch` would give all events the same headers. With `no_confirm`, the producer batches them itself.
    acknowledged: asyncio.Future[RecordMetadata] = await broker.publish(
        value, prefix + topic, key=key, headers=headers, no_confirm=True
    )
    acknowledged.add_done_callback(ignore_future_error)
    return acknowledged


async def _publish_watermarks(store: EventStore, checkpoint_name: str, broker: KafkaBroker, prefix: str) -> None:
    """Publish a watermark every few seconds: the time up to which all events were sent and acknowledged.

    All services publish at the same instants, so a consumer of several sources is woken only once.
    """
    is_published = False
    while True:
        interval = WATERMARK_INTERVAL_SECONDS if is_published else WATERMARK_RETRY_SECONDS
        await asyncio.sleep(interval - time.time() % interval)
        try:
            is_published = await _publish_watermark_if_reached(store, checkpoint_name, broker, prefix)
        except Exception as error:
            raise_if_cancelled()
            is_published = False
            log_failure("watermark-failed", error, service=store.service)


async def _publish_watermark_if_reached(
    store: EventStore, checkpoint_name: str, broker: KafkaBroker, prefix: str
) -> bool:
    """Return whether a watermark was sent, and acknowledged in time."""
    until, head = await read_watermark_candidate(store)
    checkpoint = await find_checkpoint(store, checkpoint_name)
    if checkpoint is None or checkpoint < head:
        store.wake_waiting_readers()  # the notification may have been lost, and an idle subscription polls rarely
        return False
    # A watermark has no headers. `publish` would add an empty `content-type`; `publish_batch` adds nothing.
    sending = await broker.publish_batch(
        KafkaPublishMessage(Watermark(until=until).model_dump_json().encode(), key=store.service.encode()),
        topic=prefix + watermark_topic(store.service),
        partition=0,
        no_confirm=True,
    )
    sending.add_done_callback(ignore_future_error)
    await asyncio.wait([sending], timeout=WATERMARK_RETRY_SECONDS)
    return bool(sending.done() and not sending.cancelled() and sending.exception() is None)
