"""The current W3C trace context. It is read from a request or an event's metadata, and passed on in metadata and Kafka
headers.

Every trace has ids, even if no spans are recorded. Only `traceparent` is read from callers, because `tracestate` and
baggage might contain personal data.
"""

import random
import re
from collections.abc import Iterator
from contextlib import AbstractContextManager, contextmanager, nullcontext

from opentelemetry import context, trace
from opentelemetry.trace import INVALID_SPAN, NonRecordingSpan, Span, SpanContext, TraceFlags

_TRACEPARENT_PATTERN = re.compile(r"(?!ff)[0-9a-f]{2}-([0-9a-f]{32})-([0-9a-f]{16})-([0-9a-f]{2})(?:-.*)?")
_NOT_SAMPLED_TRACE_FLAGS = TraceFlags(TraceFlags.DEFAULT)
_KEEP_CURRENT_TRACE = nullcontext(INVALID_SPAN)


def current_traceparent() -> str | None:
    """Return the `traceparent` of the current span or of the incoming context, or None outside any trace."""
    return format_traceparent(trace.get_current_span().get_span_context())


def format_traceparent(span_context: SpanContext) -> str | None:
    """Return the `traceparent` that names this span, or None if the span belongs to no trace."""
    return (
        f"00-{span_context.trace_id:032x}-{span_context.span_id:016x}-{span_context.trace_flags & TraceFlags.SAMPLED:02x}"
        if span_context.is_valid
        else None
    )


def parse_traceparent(traceparent: str | None) -> SpanContext | None:
    """Return the span context that a `traceparent` names, or None if it is missing or invalid."""
    parsed = _TRACEPARENT_PATTERN.fullmatch(traceparent or "")
    if parsed is None:
        return None
    trace_id, span_id, flags = (int(part, 16) for part in parsed.groups())
    span_context = SpanContext(trace_id, span_id, is_remote=True, trace_flags=TraceFlags(flags & TraceFlags.SAMPLED))
    return span_context if span_context.is_valid else None


@contextmanager
def continue_trace(traceparent: str | None) -> Iterator[None]:
    """Make this trace current inside the `with` block. A missing or invalid `traceparent` changes nothing."""
    if (span_context := parse_traceparent(traceparent)) is None:
        yield
        return
    with _use_span_context(span_context):
        yield


def ensure_trace() -> AbstractContextManager[Span]:
    """Return a context manager that keeps the current trace, or starts an unrecorded one if there is none."""
    if trace.get_current_span().get_span_context().is_valid:
        return _KEEP_CURRENT_TRACE
    return _use_span_context(create_trace())


def create_trace() -> SpanContext:
    """Return the context of an unrecorded span that starts a new trace."""
    ids = random.getrandbits(128) or 1, random.getrandbits(64) or 1
    return SpanContext(*ids, is_remote=False, trace_flags=_NOT_SAMPLED_TRACE_FLAGS)


@contextmanager
def _use_span_context(span_context: SpanContext) -> Iterator[Span]:
    token = context.attach(trace.set_span_in_context(NonRecordingSpan(span_context)))
    try:
        yield INVALID_SPAN
    finally:
        context.detach(token)
