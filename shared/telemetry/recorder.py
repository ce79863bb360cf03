"""Connect the OpenTelemetry SDK to the destinations of spans: a collector, and each service's span store.

Why: docs/decisions/0045-keep-recent-spans-in-each-service.md
"""

import os
import platform
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from importlib.metadata import version
from random import getrandbits
from time import time_ns
from typing import Any

from opentelemetry.context import Context
from opentelemetry.sdk.resources import Resource
from opentelemetry.sdk.trace import ReadableSpan, SpanProcessor, TracerProvider
from opentelemetry.sdk.trace.sampling import Decision, Sampler, SamplingResult
from opentelemetry.sdk.util.instrumentation import InstrumentationScope
from opentelemetry.trace import Link, NonRecordingSpan, SpanContext, SpanKind, Status, StatusCode, TraceFlags, Tracer
from opentelemetry.util.types import Attributes

from shared.telemetry import attributes as names
from shared.telemetry.kept_spans import SpanBuffer, SpanStoreLimits

SCOPE = InstrumentationScope("reglament")
FLAGS_BY_EXPORT = {False: TraceFlags(TraceFlags.DEFAULT), True: TraceFlags(TraceFlags.SAMPLED)}


class SpanRecorder:
    """This process's tracers. A service has a span store once it has opened its buffer, so the portal has none."""

    def __init__(self, sender: SpanProcessor | None, limits: SpanStoreLimits) -> None:
        self.sender, self.limits = sender, limits
        self.is_recording = limits.is_on or sender is not None
        self.buffers: dict[str | None, SpanBuffer] = {}
        self._tracers: dict[tuple[str | None, bool], ServiceTracer | None] = {}

    def open_buffer(self, service: str) -> SpanBuffer:
        self.buffers[service] = SpanBuffer(self.limits)
        self._tracers.clear()
        return self.buffers[service]

    def find_tracer(self, service: str | None, is_kept: bool = True) -> "ServiceTracer | None":
        """Return the tracer of a service's spans, or None if they would go nowhere."""
        if (service, is_kept) not in self._tracers:
            buffer = self.buffers.get(service) if is_kept and self.limits.is_on else None
            tracer = ServiceTracer(service, self.sender, buffer) if self.sender or buffer else None
            self._tracers[service, is_kept] = tracer
        return self._tracers[service, is_kept]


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
        return provider.get_tracer(SCOPE.name)

    def should_sample(  # type: ignore[override]
        self, _: Context | None, trace_id: int, _name: str, _kind: SpanKind, attributes: Any, _links: Any
    ) -> SamplingResult:
        return SamplingResult(
            Decision.RECORD_AND_SAMPLE if self._is_exported(trace_id) else self._unexported, attributes
        )

    def get_description(self) -> str:
        return type(self).__name__

    def start_light_span(
        self,
        name: str,
        parent: SpanContext | None,
        start_time: int,
        attributes: dict[str, Any],
        kind: SpanKind = SpanKind.INTERNAL,
        *,
        is_linked: bool = False,
        may_export: bool = True,
    ) -> "LightSpan":
        """Start a span below `parent`, or in a new trace. With `is_linked`, it also links to its parent, as consumers must."""
        trace_id = parent.trace_id if parent else getrandbits(128) or 1
        is_exported = may_export and self._is_exported(trace_id)
        links = [Link(parent)] if parent and is_linked else ()
        return LightSpan(self, name, trace_id, parent, kind, attributes, links, is_exported, start_time)

    def _is_exported(self, trace_id: int) -> bool:
        sampler = self._export_sampler
        return (
            sampler is not None
            and sampler.should_sample(Context(), trace_id, "").decision is Decision.RECORD_AND_SAMPLE
        )


@dataclass(slots=True)
class LightSpan(NonRecordingSpan):
    """A span of work that happens many times in a case. It costs a fifth of one from the SDK's tracer.

    It has the fields of the SDK's `ReadableSpan`, and becomes one if it is exported.
    """

    owner: ServiceTracer
    name: str
    trace_id: int
    parent: SpanContext | None
    kind: SpanKind
    attributes: dict[str, Any]
    links: Sequence[Link]
    is_exported: bool
    start_time: int
    end_time: int | None = None
    _context: SpanContext | None = None  # type: ignore[assignment]

    @property
    def context(self) -> SpanContext:
        """Most spans have no children, so their id is drawn only when they are stored."""
        if self._context is None:
            self._context = SpanContext(self.trace_id, getrandbits(64) or 1, False, FLAGS_BY_EXPORT[self.is_exported])
        return self._context

    def get_span_context(self) -> SpanContext:
        return self.context

    def is_recording(self) -> bool:
        return True

    def set_attribute(self, key: str, value: object) -> None:
        self.attributes[key] = value

    def set_attributes(self, attributes: Mapping[str, object]) -> None:
        self.attributes.update(attributes)

    def add_link(self, context: SpanContext, attributes: Attributes = None) -> None:
        self.links = [*self.links, Link(context, attributes)]

    def end(self, end_time: int | None = None) -> None:
        self.end_time = end_time or time_ns()
        if self.owner.buffer:
            self.owner.buffer.add(self)
        if self.is_exported and self.owner.sender:
            self.owner.sender.on_end(self._to_readable_span())

    def _to_readable_span(self) -> ReadableSpan:
        return ReadableSpan(
            self.name,
            self.context,
            self.parent,
            self.owner.resource,
            self.attributes,
            links=self.links,
            kind=self.kind,
            status=Status(StatusCode.ERROR if names.ERROR_TYPE in self.attributes else StatusCode.UNSET),
            start_time=self.start_time,
            end_time=self.end_time,
            instrumentation_scope=SCOPE,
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
