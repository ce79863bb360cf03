"""An HTTP client that records a span for each request, by OpenTelemetry's semantic conventions for HTTP."""

from typing import Any

import httpx
from opentelemetry.trace import SpanKind

from shared.telemetry.attributes import RESPONSE_STATUS
from shared.telemetry.correlation import get_current_correlation_id
from shared.telemetry.spans import mark_span_failed, start_span
from shared.telemetry.tracing import current_traceparent

REDACTED = "REDACTED"
"""The text that replaces, in a tracing span, any part of a URL that may contain a user's input."""


class TracedHttpClient(httpx.AsyncClient):
    """An `httpx.AsyncClient` whose requests are client spans. The spans name the server, but never the URL's path.

    With `passes_trace_on`, the server receives the span's `traceparent` and the correlation id. Set it only for
    Reglament's own services.
    """

    def __init__(self, *, passes_trace_on: bool = False, **options: Any) -> None:
        super().__init__(**options)
        self._passes_trace_on = passes_trace_on

    async def send(self, request: httpx.Request, **options: Any) -> httpx.Response:
        url = request.url
        attributes: dict[str, str | int] = {
            "http.request.method": request.method,
            "server.address": url.host,
            "server.port": url.port or (443 if url.scheme == "https" else 80),
            "url.full": f"{url.scheme}://{url.netloc.decode()}/{REDACTED}",
        }
        with start_span(request.method, attributes, SpanKind.CLIENT) as span:
            if self._passes_trace_on:
                request.headers["traceparent"] = current_traceparent() or ""
                if correlation := get_current_correlation_id():
                    request.headers["x-correlation-id"] = str(correlation)
            response = await super().send(request, **options)
            span.set_attribute(RESPONSE_STATUS, response.status_code)
            if response.is_error:
                mark_span_failed(span, str(response.status_code))
            return response
