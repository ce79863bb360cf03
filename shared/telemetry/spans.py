"""Tracing spans. They are recorded only inside `record_spans`, and cost almost nothing otherwise.

Attributes contain only names, ids and applications' numbers. Error messages are never recorded, because they may quote
personal data.

Why: docs/decisions/0011-one-trace-per-command.md
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import AbstractContextManager, contextmanager, nullcontext
from functools import lru_cache
from time import time_ns
from types import MappingProxyType
from typing import TYPE_CHECKING, NamedTuple, Protocol
from uuid import UUID

from opentelemetry import context, trace
from opentelemetry.trace import INVALID_SPAN, Span, SpanContext, SpanKind, StatusCode
from pydantic_core import from_json

from shared.telemetry import attributes as names
from shared.telemetry.application_numbers import (
    REGISTRATION_EVENT_TYPE,
    forget_application_numbers,
    get_application_number,
    remember_application_number,
)
from shared.telemetry.correlation import use_correlation_id
from shared.telemetry.kept_spans import SpanBuffer
from shared.telemetry.service import current_service
from shared.telemetry.tracing import create_trace, ensure_trace, parse_traceparent

if TYPE_CHECKING:
    from shared.telemetry.recorder import ServiceTracer, SpanRecorder

SpanAttributes = Mapping[str, str | int | Sequence[str]]

CACHED_EVENT_COUNT = 256
"""An event gets about ten spans within a second, so what they share is calculated once."""

RETRIED_ERROR_TYPES = frozenset({"Conflict", "CheckpointMovedByAnotherWorker"})
"""Errors of an ordinary race, after which the work runs again at once. They are no failure of a span."""

_recorder: SpanRecorder | None = None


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


def set_span_recorder(recorder: SpanRecorder | None) -> None:
    """Start recording spans with this recorder, or stop recording if given None."""
    global _recorder
    _recorder = recorder
    forget_application_numbers()


def open_span_buffer(service: str) -> SpanBuffer | None:
    """Start keeping a service's spans, and return the buffer that receives them. None if no spans are recorded."""
    return _recorder.open_buffer(service) if _recorder else None


def is_recording_spans() -> bool:
    """Return True if spans go to a span store or to a collector."""
    return _recorder is not None and _recorder.is_recording


def is_exporting_spans() -> bool:
    """Return True if spans go to a collector. Details that the span store does not keep are recorded only then."""
    return _recorder is not None and _recorder.sender is not None


def _find_tracer(service: str | None = None, is_kept: bool = True, may_export: bool = True) -> ServiceTracer | None:
    return _recorder.find_tracer(service or current_service(), is_kept, may_export) if _recorder else None


def start_span(
    name: str,
    attributes: SpanAttributes | None = None,
    kind: SpanKind = SpanKind.INTERNAL,
    *,
    subjects: Iterable[str | None] = (),
    expected: tuple[type[Exception], ...] = (),
    is_kept: bool = True,
) -> AbstractContextManager[Span]:
    """Return a context manager for a span in the current trace, or in a new trace if there is none.

    When the span ends, it gets the numbers of the applications among `subjects`. An exception marks the span as
    failed, unless it is `expected`. Unless it `is_kept`, the span goes only to a collector.
    """
    if (tracer := _find_tracer(is_kept=is_kept)) is None:
        return ensure_trace()
    return _record_span(tracer.tracer.start_span(name, kind=kind, attributes=attributes), subjects, expected)


@contextmanager
def _record_span(
    current_span: Span, subjects: Iterable[str | None], expected: tuple[type[Exception], ...]
) -> Iterator[Span]:
    token = context.attach(trace.set_span_in_context(current_span))
    try:
        yield current_span
    except expected:
        raise
    except Exception as error:
        mark_span_failed(current_span, type(error).__qualname__)
        raise
    finally:
        if subjects:
            add_application_numbers_to_span(current_span, subjects)
        context.detach(token)
        current_span.end()


@contextmanager
def keep_span_afterwards(name: str, seconds: float) -> Iterator[Span]:
    """Yield a span for work in the current trace that has just taken this long. It goes only to the span store."""
    if (tracer := _find_tracer(may_export=False)) is None:
        yield INVALID_SPAN
        return
    span = tracer.tracer.start_span(name, start_time=time_ns() - int(seconds * 1e9))
    yield span
    span.end()


@contextmanager
def trace_events(specs: Iterable[EventSpanSpec]) -> Iterator[list[Span]]:
    """Open one span per spec for the `with` block, each in the trace in which its event was written.

    Yield the spans in the order of the specs. Unless spans are being recorded, the specs are not read and the list is
    empty.
    """
    now = time_ns()  # The trace page joins the spans of one event that have the same times.
    started = [(spec.event, _start_event_span(spec, now)) for spec in specs] if is_recording_spans() else []
    try:
        yield [event_span for _, event_span in started]
    except Exception as error:
        for _, event_span in started:
            mark_span_failed(event_span, type(error).__qualname__)
        raise
    finally:
        now = time_ns()
        cache_application_numbers_from_events(event for event, _ in started)
        for event, event_span in started:
            if number := get_application_number(event.subject):
                event_span.set_attribute(names.APPLICATION_NUMBER, number)
            event_span.end(now)


def _start_event_span(spec: EventSpanSpec, now: int) -> Span:
    tracer, parent = _find_tracer(spec.service), spec.producer or _parse_event_meta(spec.event.meta)[0]
    if tracer is None or parent is None:
        return INVALID_SPAN
    attributes = _get_span_attributes_for_event(spec.event)
    attributes.update(spec.attributes)
    return tracer.start_span_below(
        spec.name, parent, attributes, spec.kind, start_time=now, is_linked=spec.producer is not None
    )


@contextmanager
def continue_event_trace(event: TracedEvent, name: str) -> Iterator[Span]:
    """Run the `with` block in a span, under the correlation id and in the trace in which the event was written.

    An event without a trace gets a new one.
    """
    writer, correlation = _parse_event_meta(event.meta)
    if tracer := _find_tracer():
        span: Span = tracer.start_span_below(name, writer, _get_span_attributes_for_event(event))
    else:
        span = trace.NonRecordingSpan(writer or create_trace())
    token = context.attach(trace.set_span_in_context(span))
    try:
        with use_correlation_id(correlation) if correlation else nullcontext():
            yield span
    finally:
        context.detach(token)
        span.end()


def link_event_spans(events: Iterable[TracedEvent]) -> None:
    """Link the current span to the spans that wrote these events, if those belong to other traces."""
    current_span = trace.get_current_span()
    for event in events if current_span.is_recording() else ():
        origin_span, _ = _parse_event_meta(event.meta)
        if origin_span and origin_span.trace_id != current_span.get_span_context().trace_id:
            current_span.add_link(origin_span, {names.EVENT_ID: str(event.id), "reglament.type": event.type})


def cache_application_numbers_from_events(events: Iterable[TracedEvent]) -> None:
    """Cache the application numbers from the registration events among these events, if tracing spans are being recorded."""
    for event in events if is_recording_spans() else ():
        if event.type == REGISTRATION_EVENT_TYPE and event.subject:
            remember_application_number(event.subject, event.data)


def add_application_numbers_to_span(span: Span, subjects: Iterable[str | None]) -> None:
    """Add to a tracing span the number of the application whose id is among these event subjects.

    If there are several, each gets a child span `application`, because not every trace viewer can search in a list.
    """
    if not span.is_recording():
        return
    numbers = [number for subject in dict.fromkeys(subjects) if (number := get_application_number(subject))]
    if len(numbers) == 1:
        span.set_attribute(names.APPLICATION_NUMBER, numbers[0])
    elif numbers and (tracer := _find_tracer(is_kept=False)):
        for number in numbers:
            attributes = {names.APPLICATION_NUMBER: number}
            tracer.start_span_below("application", span.get_span_context(), attributes).end()


def _get_span_attributes_for_event(event: TracedEvent) -> dict[str, str | int | Sequence[str]]:
    """Return the span attributes that identify an event."""
    return {
        names.EVENT_ID: _format_event_id(event.id),
        "reglament.stream": event.stream,
        "reglament.version": event.version,
    }


def get_span_attributes_for_written_events(events: Sequence[TracedEvent]) -> SpanAttributes:
    """Return the span attributes that say how many events were written, and of which types.

    The result is empty for no events.
    """
    types = tuple(dict.fromkeys(event.type for event in events))
    return {"reglament.event.count": len(events), "reglament.event.types": types} if events else {}


@contextmanager
def trace_event_store_append(events: Sequence[TracedEvent]) -> Iterator[None]:
    """Run the `with` block in the span of a write to the event store, named after its first integration event."""
    if not is_recording_spans():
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
    if error_type in RETRIED_ERROR_TYPES:
        span.set_attribute(names.RETRIED_AFTER, error_type)
        return
    span.set_attribute(names.ERROR_TYPE, error_type)
    span.set_status(StatusCode.ERROR)


@lru_cache(maxsize=CACHED_EVENT_COUNT)
def _parse_event_meta(meta: str) -> tuple[SpanContext | None, UUID | None]:
    """Return the span that wrote an event, and the event's correlation id."""
    fields = from_json(meta)
    correlation = fields.get("correlation")
    return parse_traceparent(fields.get("traceparent")), UUID(correlation) if correlation else None


_format_event_id = lru_cache(maxsize=CACHED_EVENT_COUNT)(str)
