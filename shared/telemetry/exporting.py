"""Turn the export of tracing spans on. A slow or unreachable collector loses spans but never delays the service."""

import os
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import cache

from shared.telemetry.spans import set_tracer_factory

FlushSpansFunction = Callable[[], object]


@contextmanager
def export_spans(endpoint: str | None) -> Iterator[FlushSpansFunction]:
    """Export spans inside the `with` block, and yield a function that flushes the buffered spans.

    Spans go to the exact URL in OTEL_EXPORTER_OTLP_TRACES_ENDPOINT, or else to the collector at the base URL
    `endpoint`. With neither, nothing is exported. The SDK reads sampling, headers and resource attributes from its own
    environment variables.
    """
    address = os.environ.get("OTEL_EXPORTER_OTLP_TRACES_ENDPOINT") or (endpoint and f"{endpoint.rstrip('/')}/v1/traces")
    if not address:
        yield lambda: None
        return
    from shared.telemetry.span_sender import SpanSender  # imported late: its dependencies slow down a cold start

    sender = SpanSender(address)
    set_tracer_factory(cache(sender.create_tracer))
    try:
        yield sender.force_flush
    finally:
        set_tracer_factory(None)
        sender.shutdown()
