"""What the span store keeps of a span, and for how long. Only these fields are kept, and none holds personal data."""

import asyncio
from collections import deque
from dataclasses import dataclass, field
from typing import NamedTuple

from pydantic import BaseModel, Field

SLOW_SPAN_SECONDS = 1.0
MAX_BUFFERED_SPANS = 8192
MAX_IDS_IN_REQUEST = 50
RETRIED_ERROR_TYPES = frozenset({"Conflict", "CheckpointMovedByAnotherWorker"})
"""Errors of an ordinary race, after which the work runs again at once."""


class SpanStoreLimits(BaseModel):
    """The limits of each service's span store. Zero in either switches it off."""

    hours: float = Field(default=168, ge=0, le=24 * 366)
    mb: float = Field(default=16, ge=0, le=256)

    @property
    def is_on(self) -> bool:
        return bool(self.hours and self.mb)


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
    def is_slow_or_failed(self) -> bool:
        is_failed = self.error is not None and self.error not in RETRIED_ERROR_TYPES
        return is_failed or self.end - self.start >= SLOW_SPAN_SECONDS * 1e9


@dataclass(slots=True)
class SpanBuffer:
    """One service's newest spans that are not stored yet. `has_spans` is set while there are any."""

    limits: SpanStoreLimits
    spans: deque[KeptSpan] = field(default_factory=lambda: deque(maxlen=MAX_BUFFERED_SPANS))
    has_spans: asyncio.Event = field(default_factory=asyncio.Event)

    def add(self, span: KeptSpan) -> None:
        self.spans.append(span)
        self.has_spans.set()

    def take_all(self) -> list[KeptSpan]:
        spans = list(self.spans)
        self.spans.clear()
        self.has_spans.clear()
        return spans
