"""Turn the recording of tracing spans on: for the operator's span store, for a collector, or for both."""

import os
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager

from shared.environment import ConfigurationError
from shared.telemetry.kept_spans import SpanStoreLimits, load_span_store_limits
from shared.telemetry.spans import set_span_recorder

FlushSpansFunction = Callable[[], object]


@contextmanager
def record_spans(endpoint: str | None) -> Iterator[FlushSpansFunction]:
    """Record spans inside the `with` block, and yield a function that sends the buffered ones to the collector.

    Spans go to the exact URL in OTEL_EXPORTER_OTLP_TRACES_ENDPOINT, or else to the collector at the base URL
    `endpoint`. With neither, nothing is exported. The SDK reads sampling, headers and resource attributes from its own
    environment variables, and its OTEL_SDK_DISABLED switches everything off.
    Raises ConfigurationError if a limit of the span store or of the SDK is invalid.
    """
    address = os.environ.get("OTEL_EXPORTER_OTLP_TRACES_ENDPOINT") or (endpoint and f"{endpoint.rstrip('/')}/v1/traces")
    limits = load_span_store_limits()
    if os.environ.get("OTEL_SDK_DISABLED", "").strip().lower() == "true":
        address, limits = None, SpanStoreLimits(hours=0)
    from shared.telemetry.recorder import SpanRecorder  # imported late, like the sender: both slow down a cold start

    _require_valid_sdk_limits()
    with ExitStack() as stack:
        sender = None
        if address:
            from shared.telemetry.span_sender import SpanSender

            sender = SpanSender(address)
            stack.callback(sender.shutdown)
        set_span_recorder(SpanRecorder(sender, limits))
        stack.callback(set_span_recorder, None)
        yield sender.force_flush if sender else lambda: None


def _require_valid_sdk_limits() -> None:
    """The SDK would otherwise fail at the first span."""
    from opentelemetry.sdk.trace import SpanLimits

    try:
        SpanLimits()
    except ValueError as error:
        raise ConfigurationError(str(error)) from None
