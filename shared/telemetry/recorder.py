"""Connect the OpenTelemetry SDK to the destinations of spans: a collector, and each service's span store.

Why: docs/decisions/0045-keep-recent-spans-in-each-service.md
"""

import os
import platform
from functools import cached_property
from importlib.metadata import version
from typing import Any

from opentelemetry.context import Context
from opentelemetry.sdk.resources import Resource
from opentelemetry.sdk.trace import ReadableSpan, SpanProcessor, TracerProvider
from opentelemetry.sdk.trace.sampling import Decision, Sampler, SamplingResult
from opentelemetry.trace import (
    Link,
    NonRecordingSpan,
    Span,
    SpanContext,
    SpanKind,
    Tracer,
    set_span_in_context,
)
from opentelemetry.util.types import Attributes

from shared.telemetry import attributes as names
from shared.telemetry.kept_spans import SpanBuffer, SpanStoreLimits


class SpanRecorder:
    """This process's tracers. A service has a span store once it has opened its buffer, so the portal has none."""

    def __init__(self, sender: SpanProcessor | None, limits: SpanStoreLimits) -> None:
        self.sender, self.limits = sender, limits
        self.is_recording = limits.is_on or sender is not None
        self.buffers: dict[str | None, SpanBuffer] = {}
        self._tracers: dict[tuple[str | None, bool, bool], ServiceTracer | None] = {}

    def open_buffer(self, service: str) -> SpanBuffer:
        self.buffers[service] = SpanBuffer(self.limits)
        self._tracers.clear()
        return self.buffers[service]

    def find_tracer(self, service: str | None, is_kept: bool = True, may_export: bool = True) -> ServiceTracer | None:
        """Return the tracer of a service's spans, or None if they would go nowhere."""
        key = service, is_kept, may_export
        if key not in self._tracers:
            buffer = self.buffers.get(service) if is_kept and self.limits.is_on else None
            sender = self.sender if may_export else None
            self._tracers[key] = ServiceTracer(service, sender, buffer) if sender or buffer else None
        return self._tracers[key]


class ServiceTracer(Sampler):
    """Starts one service's spans, and decides which of them are exported.

    The configured sampler judges the trace id alone. All processes therefore agree, and a caller's flag decides nothing.
    The span store gets every span.
    """

    def __init__(self, service: str | None, sender: SpanProcessor | None, buffer: SpanBuffer | None) -> None:
        self.sender, self.buffer = sender, buffer
        self._export_sampler = TracerProvider(shutdown_on_exit=False).sampler if sender else None
        self._unexported = Decision.RECORD_ONLY if buffer else Decision.DROP
        self._service = service

    @cached_property
    def resource(self) -> Resource:
        name = f"reglament-{self._service}" if self._service else "reglament"
        attributes = {"service.name": name, "service.instance.id": f"{platform.node()}:{os.getpid()}"}
        return Resource({"service.version": version("reglament")}).merge(Resource.create(attributes))

    @cached_property
    def tracer(self) -> Tracer:
        provider = TracerProvider(self, self.resource, shutdown_on_exit=False)
        if self.sender:
            provider.add_span_processor(self.sender)
        if self.buffer:
            provider.add_span_processor(_SpanKeeper(self.buffer))
        return provider.get_tracer("reglament")

    def should_sample(  # type: ignore[override]
        self, _: Context | None, trace_id: int, _name: str, _kind: SpanKind, attributes: Any, _links: Any
    ) -> SamplingResult:
        return SamplingResult(
            Decision.RECORD_AND_SAMPLE if self._is_exported(trace_id) else self._unexported, attributes
        )

    def get_description(self) -> str:
        return type(self).__name__

    def start_span_below(
        self,
        name: str,
        parent: SpanContext | None,
        attributes: Attributes,
        kind: SpanKind = SpanKind.INTERNAL,
        *,
        start_time: int | None = None,
        is_linked: bool = False,
    ) -> Span:
        """Without a `parent`, the span starts a trace. With `is_linked`, it also links to its parent, as consumers must."""
        context = set_span_in_context(NonRecordingSpan(parent), Context()) if parent else Context()
        links = [Link(parent)] if parent and is_linked else ()
        return self.tracer.start_span(name, context, kind, attributes, links, start_time)

    def _is_exported(self, trace_id: int) -> bool:
        sampler = self._export_sampler
        return (
            sampler is not None
            and sampler.should_sample(Context(), trace_id, "").decision is Decision.RECORD_AND_SAMPLE
        )


class _SpanKeeper(SpanProcessor):
    """Puts the tracer's finished spans into a buffer, except those of requests without a route or a login."""

    def __init__(self, buffer: SpanBuffer) -> None:
        self._buffer = buffer

    def on_end(self, span: ReadableSpan) -> None:
        attributes = span.attributes or {}
        is_stray = attributes.get(names.RESPONSE_STATUS) in (401, 405, 429) or names.ROUTE not in attributes
        if not (span.kind is SpanKind.SERVER and is_stray):
            self._buffer.add(span)
