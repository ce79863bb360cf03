"""The W3C trace context of what is being done now: taken from a request or a fact's meta, passed on in facts' meta and
Kafka's headers. Every trace has ids, whether or not anybody records its spans.

Of what callers send only `traceparent` is read: `tracestate` and baggage might carry anything about anybody.
"""

import random
import re
from collections.abc import Iterator
from contextlib import AbstractContextManager, contextmanager, nullcontext

from opentelemetry import context, trace
from opentelemetry.trace import INVALID_SPAN, NonRecordingSpan, Span, SpanContext, TraceFlags

_TRACEPARENT_PATTERN = re.compile(r"(?!ff)[0-9a-f]{2}-([0-9a-f]{32})-([0-9a-f]{16})-([0-9a-f]{2})(?:-.*)?")
_NOT_SAMPLED = TraceFlags(TraceFlags.DEFAULT)
_KEEP_CURRENT_TRACE = nullcontext(INVALID_SPAN)


def current_traceparent() -> str | None:
    """The `traceparent` of the current span, or the one that was passed in; None outside any trace."""
    span_context = trace.get_current_span().get_span_context()
    return (
        f"00-{span_context.trace_id:032x}-{span_context.span_id:016x}-{span_context.trace_flags & TraceFlags.SAMPLED:02x}"
        if span_context.is_valid
        else None
    )


def parse_traceparent(traceparent: str | None) -> SpanContext | None:
    """The span that a `traceparent` names; None for none, and for what isn't one."""
    parsed = _TRACEPARENT_PATTERN.fullmatch(traceparent or "")
    if parsed is None:
        return None
    trace_id, span_id, flags = (int(part, 16) for part in parsed.groups())
    span_context = SpanContext(trace_id, span_id, is_remote=True, trace_flags=TraceFlags(flags & TraceFlags.SAMPLED))
    return span_context if span_context.is_valid else None


@contextmanager
def continue_trace(traceparent: str | None) -> Iterator[None]:
    """Within it, this trace is the current one; what names none changes nothing."""
    if (span_context := parse_traceparent(traceparent)) is None:
        yield
        return
    with _use_span_context(span_context):
        yield


def ensure_trace() -> AbstractContextManager[Span]:
    """Within it there is a current trace: the one that there was, else a new one of which nothing is recorded."""
    if trace.get_current_span().get_span_context().is_valid:
        return _KEEP_CURRENT_TRACE
    ids = random.getrandbits(128) or 1, random.getrandbits(64) or 1
    return _use_span_context(SpanContext(*ids, is_remote=False, trace_flags=_NOT_SAMPLED))


@contextmanager
def _use_span_context(span_context: SpanContext) -> Iterator[Span]:
    token = context.attach(trace.set_span_in_context(NonRecordingSpan(span_context)))
    try:
        yield INVALID_SPAN
    finally:
        context.detach(token)
