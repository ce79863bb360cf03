"""Tracing spans for events sent between services. They follow OpenTelemetry's conventions for messaging."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager

from aiokafka import ConsumerRecord
from opentelemetry.trace import SpanKind

from shared.contracts.topics import BY_TYPE, topic_of
from shared.kernel.store.event_store import EventRow, NewEventRow
from shared.telemetry.spans import EventSpanSpec, SpanAttributes, TracedEvent, trace_events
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
    """Record producer and consumer tracing spans for events that are copied between services without Kafka."""
    sends = (
        _describe_messaging_span(EMBEDDED_MESSAGING_SYSTEM, "send", _get_topic_name(source, row), row, {})
        for row in rows
    )
    with trace_events(spec._replace(service=source) for spec in sends) as producers:
        consumers = [
            _describe_messaging_span(
                EMBEDDED_MESSAGING_SYSTEM,
                "process",
                _get_topic_name(source, row),
                row,
                {"messaging.consumer.group.name": target},
            )._replace(producer=producer.get_span_context(), service=target)
            for row, producer in zip(rows, producers, strict=False)
            if producer.is_recording()
        ]
    with trace_events(consumers):
        yield


def _describe_messaging_span(
    system: str, operation: str, topic: str, event: TracedEvent, more: SpanAttributes
) -> EventSpanSpec:
    attributes = {
        "messaging.system": system,
        "messaging.operation.name": operation,
        "messaging.operation.type": operation,
        "messaging.destination.name": topic,
        "messaging.message.id": str(event.id),
    }
    return EventSpanSpec(event, f"{operation} {topic}", SPAN_KINDS_BY_OPERATION[operation], {**attributes, **more})


def _get_topic_name(service: str, row: EventRow) -> str:
    return topic_of(service, row.type, row.meta).name if (service, row.type) in BY_TYPE else row.type
