"""Tracing spans. They are recorded only inside `export_spans`, and cost almost nothing otherwise.

Attributes contain only names and ids. Error messages are never recorded, because they may quote personal data.

Why: docs/decisions/0011-one-trace-per-command.md
"""

import json
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import AbstractContextManager, contextmanager, nullcontext
from typing import Protocol
from uuid import UUID

from opentelemetry import trace
from opentelemetry.trace import Span, SpanKind, StatusCode, Tracer

from shared.telemetry.correlation import use_correlation_id
from shared.telemetry.service import current_service
from shared.telemetry.tracing import continue_trace, ensure_trace, parse_traceparent

SpanAttributes = Mapping[str, str | int]

TracerFactory = Callable[[str | None], Tracer]
"""A function that returns a service's tracer. Each service is exported under its own name."""
MESSAGING_OPERATIONS = {"relay": (SpanKind.PRODUCER, "send"), "receive": (SpanKind.CONSUMER, "receive")}
"""OpenTelemetry's span kind and operation type for sending and receiving Kafka records."""
_tracer_factory: TracerFactory | None = None
_NO_OP_SPAN_CONTEXT_MANAGER = nullcontext()


class TracedEvent(Protocol):
    """The fields of a stored event that tracing needs."""

    @property
    def id(self) -> UUID: ...
    @property
    def type(self) -> str: ...
    @property
    def stream(self) -> str: ...
    @property
    def version(self) -> int: ...
    @property
    def meta(self) -> str: ...


def set_tracer_factory(factory: TracerFactory | None) -> None:
    """Start recording spans with these tracers, or stop recording if given None."""
    global _tracer_factory
    _tracer_factory = factory


def is_recording_spans() -> bool:
    """Return True if spans are being recorded."""
    return _tracer_factory is not None


def start_span(
    name: str, attributes: SpanAttributes | None = None, kind: SpanKind = SpanKind.INTERNAL
) -> AbstractContextManager[Span]:
    """Return a context manager for a span in the current trace, or in a new trace if there is none."""
    return (
        _record_span(_tracer_factory(current_service()), name, attributes, kind) if _tracer_factory else ensure_trace()
    )


@contextmanager
def _record_span(tracer: Tracer, name: str, attributes: SpanAttributes | None, kind: SpanKind) -> Iterator[Span]:
    with tracer.start_as_current_span(
        name, kind=kind, attributes=attributes, record_exception=False, set_status_on_exception=False
    ) as current_span:
        try:
            yield current_span
        except Exception as error:
            _mark_span_failed(current_span, error)
            raise


def start_child_span(name: str, attributes: SpanAttributes | None = None) -> AbstractContextManager[object]:
    """Return a context manager for a span inside another one. It does nothing unless spans are being recorded."""
    return start_span(name, attributes) if _tracer_factory else _NO_OP_SPAN_CONTEXT_MANAGER


@contextmanager
def trace_each_event(name: str | None, events: Sequence[TracedEvent]) -> Iterator[None]:
    """Open one span per event for the `with` block, each in the trace in which that event was written.

    If `name` is None, no spans are opened.
    """
    event_spans = list(_start_event_spans(name, events)) if _tracer_factory and name else []
    try:
        yield
    except Exception as error:
        for event_span in event_spans:
            _mark_span_failed(event_span, error)
        raise
    finally:
        for event_span in event_spans:
            event_span.end()


@contextmanager
def continue_event_trace(event: TracedEvent) -> Iterator[None]:
    """Run the `with` block under the correlation id and trace in which the event was written."""
    meta = json.loads(event.meta)
    correlation = meta.get("correlation")
    with continue_trace(meta.get("traceparent")):
        if correlation:
            with use_correlation_id(UUID(correlation)):
                yield
        else:
            yield


def link_event_spans(events: Iterable[TracedEvent]) -> None:
    """Link the current span to the spans that wrote these events, if those belong to other traces."""
    current_span = trace.get_current_span()
    for event in events if current_span.is_recording() else ():
        origin_span = _get_span_that_wrote_event(event)
        if origin_span and origin_span.trace_id != current_span.get_span_context().trace_id:
            current_span.add_link(origin_span, {"reglament.fact": str(event.id), "reglament.type": event.type})


def _start_event_spans(name: str, events: Sequence[TracedEvent]) -> Iterator[Span]:
    assert _tracer_factory
    tracer = _tracer_factory(current_service())
    kind, operation = MESSAGING_OPERATIONS.get(name, (SpanKind.INTERNAL, None))
    messaging_attributes = {"messaging.system": "kafka", "messaging.operation.type": operation} if operation else {}
    for event in events:
        if origin_span := _get_span_that_wrote_event(event):
            parent = trace.set_span_in_context(trace.NonRecordingSpan(origin_span))
            yield tracer.start_span(
                f"{name} {event.type}", parent, kind, {**get_event_attributes(event), **messaging_attributes}
            )


def get_event_attributes(event: TracedEvent) -> SpanAttributes:
    """Return the span attributes that identify an event."""
    return {"reglament.fact": str(event.id), "reglament.stream": event.stream, "reglament.version": event.version}


def _get_span_that_wrote_event(event: TracedEvent) -> trace.SpanContext | None:
    return parse_traceparent(json.loads(event.meta).get("traceparent"))


def _mark_span_failed(current_span: Span, error: Exception) -> None:
    current_span.set_attribute("error.type", type(error).__qualname__)
    current_span.set_status(StatusCode.ERROR)
