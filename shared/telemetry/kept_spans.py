"""What the span store keeps of a span, and for how long. Only these fields are kept, and none holds personal data."""

import asyncio
import os
from collections import deque
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any, NamedTuple

from pydantic import BaseModel, Field

from shared.environment import load_settings
from shared.telemetry import attributes as names

if TYPE_CHECKING:
    from opentelemetry.sdk.trace import ReadableSpan

SLOW_SPAN_SECONDS = 1.0
MAX_BUFFERED_SPANS = 8192


class SpanStoreLimits(BaseModel):
    """The limits of each service's span store. Zero in either switches it off."""

    hours: float = Field(default=168, ge=0, le=24 * 366)
    mb: float = Field(default=16, ge=0, le=256)

    @property
    def is_on(self) -> bool:
        return bool(self.hours and self.mb)


def load_span_store_limits() -> SpanStoreLimits:
    """Raises ConfigurationError."""
    return load_settings(SpanStoreLimits, os.environ, "TRACE_STORE_")


class KeptSpan(NamedTuple):
    """A finished span. Ids are hexadecimal, and times are nanoseconds of Unix time.

    `outcome` is that of a command or a reaction, or the status of a response. `event` is the id of the event that the
    span handled, and `number` that of its application.
    """

    trace: str
    id: str
    parent: str | None
    name: str
    start: int
    end: int
    error: str | None = None
    outcome: str | int | None = None
    refusal: str | None = None
    number: str | None = None
    event: str | None = None
    correlation: str | None = None

    @property
    def search_keys(self) -> tuple[str, str | None, str | None]:
        """A number finds only requests and commands. The work on an event is found through the event's trace."""
        return self.trace, self.correlation, None if self.event else self.number

    @property
    def is_slow(self) -> bool:
        return self.end - self.start >= SLOW_SPAN_SECONDS * 1e9

    @property
    def is_failed(self) -> bool:
        return self.error is not None


@dataclass(slots=True)
class SpanBuffer:
    """One service's newest spans that are not stored yet. `has_spans` is set while there are any."""

    limits: SpanStoreLimits
    spans: deque[KeptSpan] = field(default_factory=lambda: deque(maxlen=MAX_BUFFERED_SPANS))
    has_spans: asyncio.Event = field(default_factory=asyncio.Event)

    def add(self, span: ReadableSpan) -> None:
        if not self.spans:
            self.has_spans.set()
        self.spans.append(_keep(span))

    def take_all(self) -> list[KeptSpan]:
        spans = list(self.spans)
        self.spans.clear()
        self.has_spans.clear()
        return spans


def _keep(span: ReadableSpan) -> KeptSpan:
    context, parent = span.context, span.parent
    attributes: Any = span.attributes
    get = attributes.copy().get  # the SDK's own mapping is slow
    return KeptSpan(
        f"{context.trace_id:032x}",
        f"{context.span_id:016x}",
        f"{parent.span_id:016x}" if parent else None,
        span.name,
        span.start_time or 0,
        span.end_time or 0,
        get(names.ERROR_TYPE),
        get(names.COMMAND_OUTCOME)
        or get(names.REACTION_OUTCOME)
        or get(names.RESPONSE_STATUS)
        or get(names.RETRIED_AFTER),
        get(names.REFUSAL_CODE),
        get(names.APPLICATION_NUMBER),
        get(names.EVENT_ID),
        get(names.CORRELATION_ID),
    )
