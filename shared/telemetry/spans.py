"""Tracing spans. They are recorded only inside `export_spans`, and cost almost nothing otherwise.

Attributes contain only names, ids and applications' numbers. Error messages are never recorded, because they may quote
personal data.

Why: docs/decisions/0011-one-trace-per-command.md
"""

import json
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import AbstractContextManager, contextmanager
from types import MappingProxyType
from typing import NamedTuple, Protocol
from uuid import UUID

from opentelemetry import trace
from opentelemetry.trace import INVALID_SPAN, Link, Span, SpanContext, SpanKind, StatusCode, Tracer
from pydantic_core import from_json

from shared.telemetry.application_numbers import (
    REGISTRATION_EVENT_TYPE,
    forget_application_numbers,
    get_application_number,
    remember_application_number,
)
from shared.telemetry.correlation import use_correlation_id
from shared.telemetry.service import current_service
from shared.telemetry.tracing import continue_trace, ensure_trace, parse_traceparent

SpanAttributes = Mapping[str, str | int | Sequence[str]]

TracerFactory = Callable[[str | None], Tracer]
"""A function that returns a service's tracer. Each service is exported under its own name."""
APPLICATION_NUMBER_ATTRIBUTE = "reglament.application.number"
REFUSAL_CODE_ATTRIBUTE = "reglament.refusal.code"
_tracer_factory: TracerFactory | None = None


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
    def subject(self) -> str | None: ...
    @property
    def data(self) -> str: ...
    @property
    def meta(self) -> str: ...


class EventSpanSpec(NamedTuple):
    """Describes a span that handles one event.

    - `producer`: the span that sent the event. It becomes the parent and is linked. The default parent is the span that
      wrote the event.
    - `service`: the service to which the span belongs, if it is not the current one.
    """

    event: TracedEvent
    name: str
    kind: SpanKind = SpanKind.INTERNAL
    attributes: SpanAttributes = MappingProxyType({})
    producer: SpanContext | None = None
    service: str | None = None


def set_tracer_factory(factory: TracerFactory | None) -> None:
    """Start recording spans with these tracers, or stop recording if given None."""
    global _tracer_factory
    _tracer_factory = factory
    forget_application_numbers()


def is_recording_spans() -> bool:
    """Return True if spans are being recorded."""
    return _tracer_factory is not None


def start_span(
    name: str,
    attributes: SpanAttributes | None = None,
    kind: SpanKind = SpanKind.INTERNAL,
    *,
    subjects: Iterable[str | None] = (),
    expected: tuple[type[Exception], ...] = (),
) -> AbstractContextManager[Span]:
    """Return a context manager for a span in the current trace, or in a new trace if there is none.

    When the span ends, it gets the numbers of the applications among `subjects`. An exception marks the span as
    failed, unless it is `expected`.
    """
    if _tracer_factory is None:
        return ensure_trace()
    return _record_span(_tracer_factory(current_service()), name, attributes, kind, subjects, expected)


@contextmanager
def _record_span(
    tracer: Tracer,
    name: str,
    attributes: SpanAttributes | None,
    kind: SpanKind,
    subjects: Iterable[str | None],
    expected: tuple[type[Exception], ...],
) -> Iterator[Span]:
    with tracer.start_as_current_span(
        name, kind=kind, attributes=attributes, record_exception=False, set_status_on_exception=False
    ) as current_span:
        try:
            yield current_span
        except expected:
            raise
        except Exception as error:
            mark_span_failed(current_span, type(error).__qualname__)
            raise
        finally:
            add_application_numbers_to_span(current_span, subjects)


@contextmanager
def trace_events(specs: Iterable[EventSpanSpec]) -> Iterator[list[Span]]:
    """Open one span per spec for the `with` block, each in the trace in which its event was written.

    Yield the spans in the order of the specs. Unless spans are being recorded, the specs are not read and the list is
    empty.
    """
    started = [(spec.event, _start_event_span(_tracer_factory, spec)) for spec in specs] if _tracer_factory else []
    try:
        yield [event_span for _, event_span in started]
    except Exception as error:
        for _, event_span in started:
            mark_span_failed(event_span, type(error).__qualname__)
        raise
    finally:
        cache_application_numbers_from_events(event for event, _ in started)
        for event, event_span in started:
            add_application_numbers_to_span(event_span, [event.subject])
            event_span.end()


def _start_event_span(tracer_factory: TracerFactory, spec: EventSpanSpec) -> Span:
    if (parent := spec.producer or _get_span_that_wrote_event(spec.event)) is None:
        return INVALID_SPAN
    return tracer_factory(spec.service or current_service()).start_span(
        spec.name,
        trace.set_span_in_context(trace.NonRecordingSpan(parent)),
        spec.kind,
        {**get_span_attributes_for_event(spec.event), **spec.attributes},
        [Link(spec.producer)] if spec.producer else None,
    )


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


def cache_application_numbers_from_events(events: Iterable[TracedEvent]) -> None:
    """Cache the application numbers from the registration events among these events, if tracing spans are being recorded."""
    for event in events if _tracer_factory else ():
        if event.type == REGISTRATION_EVENT_TYPE and event.subject:
            remember_application_number(event.subject, event.data)


def add_application_numbers_to_span(span: Span, subjects: Iterable[str | None]) -> None:
    """Add to a tracing span the number of the application whose id is among these event subjects.

    If there are several, each gets a child span `application`, because not every trace viewer can search in a list.
    """
    if _tracer_factory is None or not span.is_recording():
        return
    numbers = [number for subject in dict.fromkeys(subjects) if (number := get_application_number(subject))]
    if len(numbers) == 1:
        span.set_attribute(APPLICATION_NUMBER_ATTRIBUTE, numbers[0])
        return
    for number in numbers:
        tracer, parent = _tracer_factory(current_service()), trace.set_span_in_context(span)
        tracer.start_span("application", parent, attributes={APPLICATION_NUMBER_ATTRIBUTE: number}).end()


def get_span_attributes_for_event(event: TracedEvent) -> SpanAttributes:
    """Return the span attributes that identify an event."""
    return {"reglament.fact": str(event.id), "reglament.stream": event.stream, "reglament.version": event.version}


def get_span_attributes_for_written_events(events: Sequence[TracedEvent]) -> SpanAttributes:
    """Return the span attributes that say how many events were written, and of which types.

    The result is empty for no events.
    """
    types = tuple(dict.fromkeys(event.type for event in events))
    return {"reglament.event.count": len(events), "reglament.event.types": types} if events else {}


@contextmanager
def trace_event_store_append(events: Sequence[TracedEvent]) -> Iterator[None]:
    """Run the `with` block in the span of a write to the event store, named after its first integration event."""
    if _tracer_factory is None:
        yield
        return
    first = next((event for event in events if event.subject), events[0] if events else None)
    subjects = {event.subject for event in events if event.subject}
    with start_span(
        f"append {first.type}" if first else "append", get_span_attributes_for_written_events(events)
    ) as span:
        yield
        cache_application_numbers_from_events(events)  # only now, because a retried registration gets another number
        add_application_numbers_to_span(span, subjects if len(subjects) == 1 else ())  # the parent span lists several


def mark_span_failed(span: Span, error_type: str) -> None:
    """Set the span's status to error. `error_type` must be a class name or a code, never a message."""
    span.set_attribute("error.type", error_type)
    span.set_status(StatusCode.ERROR)


def _get_span_that_wrote_event(event: TracedEvent) -> SpanContext | None:
    return parse_traceparent(from_json(event.meta).get("traceparent"))
