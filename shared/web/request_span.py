"""The server span of an HTTP request, by OpenTelemetry's semantic conventions for HTTP.

The query, the client's address and the headers are left out, because they may contain personal data.
"""

import re
from contextlib import AbstractContextManager, nullcontext
from uuid import UUID

from opentelemetry.trace import INVALID_SPAN, Span, SpanKind
from starlette.types import Scope

from shared.kernel.tracing import cache_application_numbers_for_tracing
from shared.telemetry import attributes as names
from shared.telemetry.correlation import get_current_correlation_id
from shared.telemetry.http_client import REDACTED
from shared.telemetry.kept_spans import SLOW_SPAN_SECONDS
from shared.telemetry.spans import add_application_numbers_to_span, keep_span_afterwards, mark_span_failed, start_span
from shared.web.load_shedding import HEALTH_AND_METRICS_PATHS

KNOWN_HTTP_METHODS = frozenset({"GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS"})
READ_METHODS = frozenset({"GET", "HEAD", "OPTIONS"})
BATCH_PART_ASGI_SCOPE_KEY = "reglament.batch_part"
PATH_PARAMETER_PATTERN = re.compile(r"\{[^}]*\}")


def start_request_span(scope: Scope) -> AbstractContextManager[Span]:
    """Start the request's span. Health and metrics probes get none, because they come every few seconds."""
    if scope["path"].endswith(HEALTH_AND_METRICS_PATHS):
        return nullcontext(INVALID_SPAN)
    is_known = scope["method"] in KNOWN_HTTP_METHODS  # clients can send any method name
    attributes = {"http.request.method": scope["method"] if is_known else "_OTHER", "url.scheme": scope["scheme"]}
    kind = SpanKind.INTERNAL if BATCH_PART_ASGI_SCOPE_KEY in scope else SpanKind.SERVER
    attributes[names.CORRELATION_ID] = str(get_current_correlation_id())
    return start_span(_build_span_name(scope), attributes, kind, is_kept=scope["method"] not in READ_METHODS)


def keep_span_of_slow_or_failed_read(scope: Scope, status: int | None, seconds: float) -> None:
    """Give the span store a read that was slow or failed. Other reads would soon push the commands out of it."""
    is_notable = seconds >= SLOW_SPAN_SECONDS or (status or 0) >= 500
    if is_notable and scope["method"] in READ_METHODS and not scope["path"].endswith(HEALTH_AND_METRICS_PATHS):
        with keep_span_afterwards(_build_span_name(scope), seconds) as span:
            span.set_attribute(names.CORRELATION_ID, str(get_current_correlation_id()))
            add_route_and_status_to_span(span, scope, status)
            add_application_numbers_to_span(span, [get_application_id_in_path(scope)])


def _build_span_name(scope: Scope) -> str:
    """Return the method, with the route's template once the route is known."""
    method = scope["method"] if scope["method"] in KNOWN_HTTP_METHODS else "HTTP"
    route = getattr(scope.get("route"), "path", None)
    return f"{method} {route}" if route else str(method)


def add_route_and_status_to_span(span: Span, scope: Scope, status: int | None) -> None:
    """Add the route and the response status to the tracing span. `status` is None if no response was sent."""
    route: str | None = getattr(scope.get("route"), "path", None)
    path = (route or "/{unknown}").replace("{application}", get_application_id_in_path(scope) or REDACTED)
    attributes: dict[str, str | int] = {
        "url.path": PATH_PARAMETER_PATTERN.sub(REDACTED, path),
        "network.protocol.version": scope.get("http_version", "1.1"),
    }
    if route:
        span.update_name(_build_span_name(scope))
        attributes[names.ROUTE] = route
    if status:
        attributes[names.RESPONSE_STATUS] = status
    span.set_attributes(attributes)
    if status is None or status >= 500:
        mark_span_failed(span, str(status or "_OTHER"))


async def add_application_number_from_url_to_span(span: Span, scope: Scope, status: int | None) -> None:
    """Add to the tracing span the number of the application whose id is in the request's URL path.

    Call it after the response was sent.

    The number is known if the process has read that application's events. Otherwise it is looked up once, unless the
    request failed, because the database may be the cause.
    """
    if application := get_application_id_in_path(scope):
        node = getattr(scope["app"].state, "node", None) if "app" in scope else None
        if node and status and status < 500:
            await cache_application_numbers_for_tracing(node.store, [application])
        add_application_numbers_to_span(span, [application])


def get_application_id_in_path(scope: Scope) -> str | None:
    """Return the id of the application that the request's path names, or None."""
    application = scope.get("path_params", {}).get("application")
    try:
        return str(UUID(str(application))) if application else None
    except ValueError:
        return None
