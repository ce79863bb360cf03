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
from typing import Any, cast

from opentelemetry.context import Context
from opentelemetry.sdk.resources import Resource
from opentelemetry.sdk.trace import ReadableSpan, SpanProcessor, TracerProvider
from opentelemetry.sdk.trace.sampling import Decision, Sampler, SamplingResult
from opentelemetry.sdk.util.instrumentation import InstrumentationScope
from opentelemetry.trace import Link, NonRecordingSpan, SpanContext, SpanKind, Status, StatusCode, TraceFlags, Tracer
from opentelemetry.util.types import Attributes

from shared.telemetry import attributes as names
from shared.telemetry.kept_spans import KeptSpan, SpanBuffer, SpanStoreLimits

SCOPE = InstrumentationScope("reglament")
STATUS_BY_FAILURE = {False: Status(StatusCode.UNSET), True: Status(StatusCode.ERROR)}
FLAGS_BY_EXPORT = {False: TraceFlags(TraceFlags.DEFAULT), True: TraceFlags(TraceFlags.SAMPLED)}


class SpanRecorder:
    """This process's tracers. A service has a span store once it has opened its buffer, so the portal has none."""

    def __init__(self, sender: SpanProcessor | None, limits: SpanStoreLimits) -> None:
        self.sender, self.limits = sender, limits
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
            keeper = _SpanKeeper(buffer) if buffer else None
            tracer = ServiceTracer(service, self.sender, keeper) if self.sender or keeper else None
            self._tracers[service, is_kept] = tracer
        return self._tracers[service, is_kept]


class ServiceTracer(Sampler):
    """Starts one service's spans, and decides which of them are exported.

    The configured sampler judges the trace id alone. All processes therefore agree, and a caller's flag decides nothing.
    The span store gets every span.
    """

    def __init__(self, service: str | None, sender: SpanProcessor | None, keeper: SpanProcessor | None) -> None:
        self.processors = [processor for processor in (sender, keeper) if processor]
        self._export_sampler = TracerProvider(shutdown_on_exit=False).sampler if sender else None
        self._unexported = Decision.RECORD_ONLY if keeper else Decision.DROP
        self._service = service

    @cached_property
    def resource(self) -> Resource:
        name = f"reglament-{self._service}" if self._service else "reglament"
        attributes = {"service.name": name, "service.instance.id": f"{platform.node()}:{os.getpid()}"}
        return Resource({"service.version": version("reglament")}).merge(Resource.create(attributes))

    @cached_property
    def tracer(self) -> Tracer:
        provider = TracerProvider(self, self.resource, shutdown_on_exit=False)
        for processor in self.processors:
            provider.add_span_processor(processor)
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
        parent: SpanContext,
        start_time: int,
        attributes: dict[str, Any],
        kind: SpanKind = SpanKind.INTERNAL,
        *,
        is_linked: bool = False,
        may_export: bool = True,
    ) -> "LightSpan":
        """Start a span below `parent`. With `is_linked`, it also links to its parent, as a consumer's span must."""
        is_exported = may_export and self._is_exported(parent.trace_id)
        context = SpanContext(parent.trace_id, getrandbits(64) or 1, False, FLAGS_BY_EXPORT[is_exported])
        links = [Link(parent)] if is_linked and is_exported else ()
        return LightSpan(self, name, context, parent, kind, attributes, links, start_time)

    def _is_exported(self, trace_id: int) -> bool:
        sampler = self._export_sampler
        return (
            sampler is not None
            and sampler.should_sample(Context(), trace_id, "").decision is Decision.RECORD_AND_SAMPLE
        )


@dataclass(slots=True)
class LightSpan(NonRecordingSpan):
    """The span of one event in a batch. An event gets about ten, so they must be cheap.

    It becomes the SDK's `ReadableSpan` when it ends, which costs a fifth of a tracer's span.
    """

    owner: ServiceTracer
    name: str
    _context: SpanContext
    parent: SpanContext
    kind: SpanKind
    attributes: dict[str, Any]
    links: Sequence[Link]
    start_time: int

    def is_recording(self) -> bool:
        return True

    def set_attribute(self, key: str, value: object) -> None:
        self.attributes[key] = value

    def set_attributes(self, attributes: Mapping[str, object]) -> None:
        self.attributes.update(attributes)

    def add_link(self, context: SpanContext, attributes: Attributes = None) -> None:
        self.links = [*self.links, Link(context, attributes)]

    def end(self, end_time: int | None = None) -> None:
        span = ReadableSpan(
            self.name,
            self._context,
            self.parent,
            self.owner.resource,
            self.attributes,
            links=self.links,
            kind=self.kind,
            status=STATUS_BY_FAILURE[names.ERROR_TYPE in self.attributes],
            start_time=self.start_time,
            end_time=end_time or time_ns(),
            instrumentation_scope=SCOPE,
        )
        for processor in self.owner.processors:
            processor.on_end(span)


class _SpanKeeper(SpanProcessor):
    """Puts what the span store keeps of each finished span into a buffer."""

    def __init__(self, buffer: SpanBuffer) -> None:
        self._buffer = buffer

    def on_end(self, span: ReadableSpan) -> None:
        context, parent = span.context, span.parent
        get = cast("dict[str, Any]", span.attributes).copy().get  # the SDK's own mapping is slow
        self._buffer.add(
            KeptSpan(
                f"{context.trace_id:032x}",
                f"{context.span_id:016x}",
                f"{parent.span_id:016x}" if parent else None,
                span.name,
                span.start_time or 0,
                span.end_time or 0,
                get(names.ERROR_TYPE),
                get(names.COMMAND_OUTCOME) or get(names.REACTION_OUTCOME) or get(names.RESPONSE_STATUS),
                get(names.REFUSAL_CODE),
                get(names.APPLICATION_NUMBER),
                get(names.EVENT_ID),
                get(names.CORRELATION_ID),
            )
        )
