"""The HTTP client through which all of the portal's users reach the public API."""

from typing import Any

import httpx

from shared.http_pool import HttpConnectionPool
from shared.telemetry.http_client import TracedHttpClient

API_TIMEOUT_SECONDS = 30


class PooledTransport(httpx.AsyncHTTPTransport):
    """httpx's transport with Reglament's connection pool. httpx has no parameter for replacing its pool."""

    def __init__(self) -> None:
        self._pool = HttpConnectionPool(httpx.create_ssl_context(trust_env=False))  # type: ignore[assignment]


class _IgnoredCookies(httpx.Cookies):
    def extract_cookies(self, response: httpx.Response) -> None:
        """Ignore the response's cookies. All users share this client, so a stored cookie would leak to other users."""


class _ClientWithoutCookies(TracedHttpClient):
    cookies: Any = _IgnoredCookies()


def create_http_client(api_url: str = "", transport: httpx.AsyncBaseTransport | None = None) -> httpx.AsyncClient:
    """Create the HTTP client for the public API. Without `api_url`, the portal calls the host that serves its pages."""
    return _ClientWithoutCookies(
        passes_trace_on=True,
        base_url=api_url,
        timeout=API_TIMEOUT_SECONDS,
        trust_env=False,
        transport=transport or PooledTransport(),
    )
