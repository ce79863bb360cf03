"""Whether spans are sent, and where to. A slow or absent collector costs spans, never time."""

import os
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import cache

from shared.telemetry.spans import set_tracer_factory

Flush = Callable[[], object]


@contextmanager
def export_spans(endpoint: str | None) -> Iterator[Flush]:
    """Within it, spans go to the collector at this base address, or where OTEL_EXPORTER_OTLP_TRACES_ENDPOINT says exactly;
    without either they go nowhere.

    Gives a function that sends at once what is still kept. How much is sampled, by which headers the collector knows us
    and what else spans tell of where they are from, the SDK reads from its own variables.
    """
    address = os.environ.get("OTEL_EXPORTER_OTLP_TRACES_ENDPOINT") or (endpoint and f"{endpoint.rstrip('/')}/v1/traces")
    if not address:
        yield lambda: None
        return
    from shared.telemetry.span_sender import SpanSender  # what it needs takes a good part of a cold start to import

    sender = SpanSender(address)
    set_tracer_factory(cache(sender.create_tracer))
    try:
        yield sender.force_flush
    finally:
        set_tracer_factory(None)
        sender.shutdown()
