"""Tracing spans for events sent between services. They follow OpenTelemetry's conventions for messaging."""

from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager

from aiokafka import ConsumerRecord
from opentelemetry.trace import SpanKind

from shared.contracts.topics import BY_TYPE, topic_of
from shared.kernel.store.event_store import EventRow, NewEventRow
from shared.telemetry.spans import EventSpanSpec, SpanAttributes, TracedEvent, is_exporting_spans, trace_events
from shared.telemetry.tracing import parse_traceparent

KAFKA_MESSAGING_SYSTEM = "kafka"
EMBEDDED_MESSAGING_SYSTEM = "reglament.embedded"
"""The messaging system's name when events are copied between event stores in one process."""
SPAN_KINDS_BY_OPERATION = {"send": SpanKind.PRODUCER, "process": SpanKind.CONSUMER}


def describe_kafka_producer_span(service: str, row: EventRow, prefix: str) -> EventSpanSpec:
    """Describe the span in which the outbox relay sends an event to Kafka."""
    topic = prefix + _get_topic_name(service, row)
    return _describe_messaging_span(
        KAFKA_MESSAGING_SYSTEM, "send", topic, row, {"messaging.kafka.message.key": row.subject or ""}
    )


def describe_kafka_consumer_span(record: ConsumerRecord, row: NewEventRow, group: str) -> EventSpanSpec:
    """Describe the tracing span for storing a received Kafka record.

    The record's `traceparent` header identifies the producer's span.
    """
    attributes = {
        **build_kafka_offset_span_attributes(record.partition, record.offset),
        "messaging.kafka.message.key": row.subject or "",
        "messaging.consumer.group.name": group,
    }
    producer = parse_traceparent(dict(record.headers).get("traceparent", b"").decode())
    return _describe_messaging_span(KAFKA_MESSAGING_SYSTEM, "process", record.topic, row, attributes)._replace(
        producer=producer
    )


def build_kafka_offset_span_attributes(partition: int, offset: int) -> SpanAttributes:
    """Return the span attributes that locate a record in its topic."""
    return {"messaging.destination.partition.id": str(partition), "messaging.kafka.offset": offset}


@contextmanager
def trace_events_copied_between_services(source: str, target: str, rows: Sequence[EventRow]) -> Iterator[None]:
    """Record the tracing spans of events that are copied between services without Kafka.

    Sending takes no time here. Only a collector gets that span and the messaging attributes, so that its queries fit
    both run modes.
    """
    consumers: Iterable[EventSpanSpec] = (EventSpanSpec(row, f"process {row.type}", service=target) for row in rows)
    if is_exporting_spans():
        with trace_events(_describe_copy_span("send", source, row) for row in rows) as producers:
            consumers = [
                _describe_copy_span("process", source, row, target)._replace(producer=producer.get_span_context())
                for row, producer in zip(rows, producers, strict=True)
                if producer.is_recording()
            ]
    with trace_events(consumers):
        yield


def _describe_copy_span(operation: str, source: str, row: EventRow, target: str | None = None) -> EventSpanSpec:
    group = {"messaging.consumer.group.name": target} if target else {}
    topic = _get_topic_name(source, row)
    return _describe_messaging_span(EMBEDDED_MESSAGING_SYSTEM, operation, topic, row, group, target or source)


def _describe_messaging_span(
    system: str, operation: str, topic: str, event: TracedEvent, more: SpanAttributes, service: str | None = None
) -> EventSpanSpec:
    attributes = {
        "messaging.system": system,
        "messaging.operation.name": operation,
        "messaging.operation.type": operation,
        "messaging.destination.name": topic,
        "messaging.message.id": str(event.id),
    }
    kind = SPAN_KINDS_BY_OPERATION[operation]
    return EventSpanSpec(event, f"{operation} {topic}", kind, {**attributes, **more}, service=service)


def _get_topic_name(service: str, row: EventRow) -> str:
    return topic_of(service, row.type, row.meta).name if (service, row.type) in BY_TYPE else row.type
