"""Handles the `__Host-` prefix that the names of the portal's cookies have over HTTPS.

A browser accepts such a cookie only from this very host, so another site of the same domain cannot plant a session.
"""

from starlette.datastructures import Headers
from starlette.types import ASGIApp, Receive, Scope, Send

HOST_COOKIE_PREFIX = "__Host-"


def is_https_request(scope: Scope) -> bool:
    """Return True if the browser connects by HTTPS, even if a proxy forwards plain HTTP to the portal."""
    schemes = scope["scheme"], Headers(scope=scope).get("x-forwarded-proto")
    return bool(scope["app"].state.encrypted) or "https" in schemes


class HostCookiesMiddleware:
    """Over HTTPS, drops request cookies that lack the `__Host-` prefix, and strips the prefix from the others."""

    def __init__(self, app: ASGIApp) -> None:
        self.app = app

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] == "http" and is_https_request(scope):
            prefix = HOST_COOKIE_PREFIX.encode()
            sent = b";".join(value for name, value in scope["headers"] if name == b"cookie")
            cookies = (cookie.lstrip(b" ") for cookie in sent.split(b";"))
            own = b"; ".join(cookie.removeprefix(prefix) for cookie in cookies if cookie.startswith(prefix))
            scope["headers"] = [*(header for header in scope["headers"] if header[0] != b"cookie"), (b"cookie", own)]
        await self.app(scope, receive, send)
