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

from shared.telemetry.correlation import correlated
from shared.telemetry.service import current_service
from shared.telemetry.tracing import continued, in_some_trace, place_of

Said = Mapping[str, str | int]
"""Attributes of a span."""
Tracers = Callable[[str | None], Tracer]
"""The tracer of a service: each has its own name in what is exported."""
OF_RECORDS = {"relay": (SpanKind.PRODUCER, "send"), "receive": (SpanKind.CONSUMER, "receive")}
"""What is done with facts as Kafka's records, in OpenTelemetry's words."""
_tracers: Tracers | None = None
_NOTHING = nullcontext()


class TracedFact(Protocol):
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


def record_with(tracers: Tracers | None) -> None:
    """From now on spans are recorded by these; None: no more."""
    global _tracers
    _tracers = tracers


def recording() -> bool:
    """Whether anybody records spans."""
    return _tracers is not None


def span(name: str, said: Said | None = None, kind: SpanKind = SpanKind.INTERNAL) -> AbstractContextManager[Span]:
    """Within it something is done that belongs to the current trace, or begins a new one."""
    return _recorded(_tracers(current_service()), name, said, kind) if _tracers else in_some_trace()


@contextmanager
def _recorded(tracer: Tracer, name: str, said: Said | None, kind: SpanKind) -> Iterator[Span]:
    with tracer.start_as_current_span(
        name, kind=kind, attributes=said, record_exception=False, set_status_on_exception=False
    ) as opened:
        try:
            yield opened
        except Exception as error:
            _failed(opened, error)
            raise


def part(name: str, said: Said | None = None) -> AbstractContextManager[object]:
    """A span within another: without a collector there is nothing to do for it."""
    return span(name, said) if _tracers else _NOTHING


@contextmanager
def each(name: str | None, facts: Sequence[TracedFact]) -> Iterator[None]:
    """Within it something is done with all these facts: a span for each, in the trace that the fact was written in.

    Without a name there is none.
    """
    opened = list(_opened(name, facts)) if _tracers and name else []
    try:
        yield
    except Exception as error:
        for one in opened:
            _failed(one, error)
        raise
    finally:
        for one in opened:
            one.end()


@contextmanager
def taken_up(fact: TracedFact) -> Iterator[None]:
    """Within it, what is done goes on with what the fact was written for: its correlation and its trace."""
    meta = json.loads(fact.meta)
    said = meta.get("correlation")
    with continued(meta.get("traceparent")):
        if said:
            with correlated(UUID(said)):
                yield
        else:
            yield


def link(facts: Iterable[TracedFact]) -> None:
    """The current span points at the spans in which these facts were written, where they belong to other traces."""
    now = trace.get_current_span()
    for fact in facts if now.is_recording() else ():
        place = _written(fact)
        if place and place.trace_id != now.get_span_context().trace_id:
            now.add_link(place, {"reglament.fact": str(fact.id), "reglament.type": fact.type})


def _opened(name: str, facts: Sequence[TracedFact]) -> Iterator[Span]:
    assert _tracers
    tracer = _tracers(current_service())
    kind, operation = OF_RECORDS.get(name, (SpanKind.INTERNAL, None))
    record = {"messaging.system": "kafka", "messaging.operation.type": operation} if operation else {}
    for fact in facts:
        if place := _written(fact):
            parent = trace.set_span_in_context(trace.NonRecordingSpan(place))
            yield tracer.start_span(f"{name} {fact.type}", parent, kind, {**said_of(fact), **record})


def said_of(fact: TracedFact) -> Said:
    """The attributes that name a fact."""
    return {"reglament.fact": str(fact.id), "reglament.stream": fact.stream, "reglament.version": fact.version}


def _written(fact: TracedFact) -> trace.SpanContext | None:
    return place_of(json.loads(fact.meta).get("traceparent"))


def _failed(opened: Span, error: Exception) -> None:
    opened.set_attribute("error.type", type(error).__qualname__)
    opened.set_status(StatusCode.ERROR)
