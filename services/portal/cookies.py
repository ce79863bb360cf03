"""Handles values that are too long for one cookie, and the `__Host-` prefix that cookies' names have over HTTPS.

A browser accepts a prefixed cookie only from this very host, so another site of the same domain cannot plant a session.
"""

from collections.abc import Mapping

from starlette.datastructures import Headers
from starlette.types import ASGIApp, Receive, Scope, Send

HOST_COOKIE_PREFIX = "__Host-"
MAX_COOKIE_CHARACTERS = 3900
"""A browser drops a cookie of more than 4,096 bytes. The token of an official with 50 roles is longer."""


def split_cookie(name: str, value: str) -> dict[str, str]:
    """Spread a value over the cookies `name`, `name-2` and so on. The last one is never full, which marks the end."""
    starts = range(0, len(value) + 1, MAX_COOKIE_CHARACTERS)
    return {
        f"{name}-{number}" if start else name: value[start : start + MAX_COOKIE_CHARACTERS]
        for number, start in enumerate(starts, 1)
    }


def join_cookie(cookies: Mapping[str, str], name: str) -> str:
    """Return the value that `split_cookie` has spread, without any parts that are left over from a longer one."""
    parts = [cookies.get(name, "")]
    while len(parts[-1]) == MAX_COOKIE_CHARACTERS:
        parts.append(cookies.get(f"{name}-{len(parts) + 1}", ""))
    return "".join(parts)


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
