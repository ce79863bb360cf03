"""Spans: what was done, for how long, in which trace. Recorded only within `exporting`; else they cost next to nothing.

Attributes are names and ids. Messages of errors never get in: those of databases and parsers quote people's data.

Why: docs/decisions/0011-one-trace-per-command.md
"""

import json
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import AbstractContextManager, contextmanager, nullcontext
from typing import Protocol
from uuid import UUID

from opentelemetry import trace
from opentelemetry.trace import Span, SpanKind, StatusCode, Tracer

from shared.telemetry.correlation import use_correlation
from shared.telemetry.service import current_service
from shared.telemetry.tracing import continue_trace, ensure_trace, parse_traceparent

SpanAttributes = Mapping[str, str | int]
"""Attributes of a span."""
TracerFactory = Callable[[str | None], Tracer]
"""The tracer of a service: each has its own name in what is exported."""
MESSAGING_OPERATIONS = {"relay": (SpanKind.PRODUCER, "send"), "receive": (SpanKind.CONSUMER, "receive")}
"""What is done with facts as Kafka's records, in OpenTelemetry's words."""
_tracer_factory: TracerFactory | None = None
_NO_SPAN = nullcontext()


class TracedEvent(Protocol):
    """What a span says of a fact."""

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
    """From now on spans are recorded by these; None: no more."""
    global _tracer_factory
    _tracer_factory = factory


def is_recording_spans() -> bool:
    """Whether anybody records spans."""
    return _tracer_factory is not None


def start_span(
    name: str, attributes: SpanAttributes | None = None, kind: SpanKind = SpanKind.INTERNAL
) -> AbstractContextManager[Span]:
    """Within it something is done that belongs to the current trace, or begins a new one."""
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
            _mark_failed(current_span, error)
            raise


def start_child_span(name: str, attributes: SpanAttributes | None = None) -> AbstractContextManager[object]:
    """A span within another: without a collector there is nothing to do for it."""
    return start_span(name, attributes) if _tracer_factory else _NO_SPAN


@contextmanager
def trace_each_event(name: str | None, events: Sequence[TracedEvent]) -> Iterator[None]:
    """Within it something is done with all these facts: a span for each, in the trace that the fact was written in.

    Without a name there is none.
    """
    event_spans = list(_start_event_spans(name, events)) if _tracer_factory and name else []
    try:
        yield
    except Exception as error:
        for event_span in event_spans:
            _mark_failed(event_span, error)
        raise
    finally:
        for event_span in event_spans:
            event_span.end()


@contextmanager
def continue_event_trace(event: TracedEvent) -> Iterator[None]:
    """Within it, what is done goes on with what the fact was written for: its correlation and its trace."""
    meta = json.loads(event.meta)
    correlation = meta.get("correlation")
    with continue_trace(meta.get("traceparent")):
        if correlation:
            with use_correlation(UUID(correlation)):
                yield
        else:
            yield


def link_event_spans(events: Iterable[TracedEvent]) -> None:
    """The current span points at the spans in which these facts were written, where they belong to other traces."""
    current_span = trace.get_current_span()
    for event in events if current_span.is_recording() else ():
        origin_span = _get_origin_span(event)
        if origin_span and origin_span.trace_id != current_span.get_span_context().trace_id:
            current_span.add_link(origin_span, {"reglament.fact": str(event.id), "reglament.type": event.type})


def _start_event_spans(name: str, events: Sequence[TracedEvent]) -> Iterator[Span]:
    assert _tracer_factory
    tracer = _tracer_factory(current_service())
    kind, operation = MESSAGING_OPERATIONS.get(name, (SpanKind.INTERNAL, None))
    messaging_attributes = {"messaging.system": "kafka", "messaging.operation.type": operation} if operation else {}
    for event in events:
        if origin_span := _get_origin_span(event):
            parent = trace.set_span_in_context(trace.NonRecordingSpan(origin_span))
            yield tracer.start_span(
                f"{name} {event.type}", parent, kind, {**get_event_attributes(event), **messaging_attributes}
            )


def get_event_attributes(event: TracedEvent) -> SpanAttributes:
    """The attributes that name a fact."""
    return {"reglament.fact": str(event.id), "reglament.stream": event.stream, "reglament.version": event.version}


def _get_origin_span(event: TracedEvent) -> trace.SpanContext | None:
    return parse_traceparent(json.loads(event.meta).get("traceparent"))


def _mark_failed(current_span: Span, error: Exception) -> None:
    current_span.set_attribute("error.type", type(error).__qualname__)
    current_span.set_status(StatusCode.ERROR)
