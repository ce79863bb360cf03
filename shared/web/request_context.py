"""Middleware that gives each request a correlation id, a trace and one log line.

It also sends an error response after an unexpected exception.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from time import perf_counter
from uuid import UUID

from opentelemetry.trace import Span
from starlette.datastructures import Headers, MutableHeaders
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from shared.refusal import InternalError
from shared.telemetry.correlation import parse_or_create_correlation_id, use_correlation_id
from shared.telemetry.log import log, log_failure
from shared.telemetry.metrics import REQUEST_SECONDS_HISTOGRAM
from shared.telemetry.service import current_service, use_service_name
from shared.telemetry.tracing import continue_trace
from shared.web.load_shedding import HEALTH_AND_METRICS_PATHS
from shared.web.problem import build_problem_response
from shared.web.request_span import (
    KNOWN_HTTP_METHODS,
    add_application_number_from_url_to_span,
    add_route_and_status_to_span,
    keep_span_of_slow_or_failed_read,
    start_request_span,
)


class RequestContextMiddleware:
    """Sets up tracing, logging and metrics for each request. It wraps every middleware except load shedding.

    Logs, spans and metrics contain route templates, never URLs, because URLs contain user input.
    """

    def __init__(self, app: ASGIApp) -> None:
        self.app = app

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] not in ("http", "websocket"):
            return await self.app(scope, receive, send)
        headers = Headers(scope=scope)
        correlation = parse_or_create_correlation_id(headers.get("x-correlation-id"))
        with (
            use_service_name(_get_service_name(scope)),
            continue_trace(headers.get("traceparent")),
            use_correlation_id(correlation),
        ):
            if scope["type"] == "websocket":
                return await self.app(scope, receive, send)
            return await self._handle_http(scope, receive, _ResponseStatusRecorder(send, correlation))

    async def _handle_http(self, scope: Scope, receive: Receive, send: _ResponseStatusRecorder) -> None:
        with start_request_span(scope) as request_span:
            with _log_and_measure_request(scope, send, request_span):
                await self._call_app_with_error_fallback(scope, receive, send)
            if request_span.is_recording():
                await add_application_number_from_url_to_span(request_span, scope, send.status)

    async def _call_app_with_error_fallback(
        self, scope: Scope, receive: Receive, send: _ResponseStatusRecorder
    ) -> None:
        try:
            await self.app(scope, receive, send)
        except Exception as error:
            log_failure("request-failed", error)
            if send.status is not None:
                raise
            await build_problem_response(scope, InternalError(correlation=send.correlation))(scope, receive, send)


def _get_service_name(scope: Scope) -> str | None:
    node = getattr(scope["app"].state, "node", None) if "app" in scope else None
    return node.service.name if node else current_service()


@contextmanager
def _log_and_measure_request(scope: Scope, send: _ResponseStatusRecorder, request_span: Span) -> Iterator[None]:
    """Time the request, and afterwards record its outcome in the log, the metrics and the span."""
    start = perf_counter()
    try:
        yield
    finally:
        seconds = perf_counter() - start
        method = (
            scope["method"] if scope["method"] in KNOWN_HTTP_METHODS else "other"
        )  # clients can send any method name
        route = getattr(scope.get("route"), "path", None)
        if not (
            scope["path"].endswith(HEALTH_AND_METRICS_PATHS) and send.status == 200
        ):  # successful probes come every few seconds
            log("request", method=method, route=route, status=send.status, ms=round(seconds * 1000, 1))
        status_class = f"{send.status // 100}xx" if send.status else "none"
        REQUEST_SECONDS_HISTOGRAM.labels(current_service() or "", method, route or "none", status_class).observe(
            seconds
        )
        if request_span.is_recording():
            add_route_and_status_to_span(request_span, scope, send.status)
        keep_span_of_slow_or_failed_read(scope, send.status, seconds)


class _ResponseStatusRecorder:
    """Wraps ASGI `send` to remember the response status and to add the correlation id header."""

    def __init__(self, send: Send, correlation: UUID) -> None:
        self.send = send
        self.correlation = correlation
        self.status: int | None = None

    async def __call__(self, message: Message) -> None:
        if message["type"] == "http.response.start":
            self.status = message["status"]
            MutableHeaders(scope=message)["X-Correlation-Id"] = str(self.correlation)
        await self.send(message)
