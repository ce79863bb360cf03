"""Defaults for all responses: HEAD works like GET without a body, and caching is off because of personal data.

No response is ever 304 Not Modified, because a case can become overdue while its version stays the same.
"""

import re

from starlette.datastructures import MutableHeaders
from starlette.types import ASGIApp, Message, Receive, Scope, Send

OUTDATED_TOKEN_HEADER = "Reglament-Token-Outdated"  # noqa: S105 - not a token
"""Tells the client to refresh its access token, because the token names a lost role or an ended session."""
OUTDATED_TOKEN_ASGI_SCOPE_KEY = "reglament.token_outdated"  # noqa: S105 - not a token


class ResponseDefaultsMiddleware:
    """Serves HEAD through the GET route, and adds `Cache-Control: no-store` unless the route sets that header
    itself. On a copy for trials, it starts each download's file name with `COPY-`.
    """

    def __init__(self, app: ASGIApp) -> None:
        self.app = app

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] != "http":
            return await self.app(scope, receive, send)
        inner_scope = {**scope, "method": "GET"} if (is_head := scope["method"] == "HEAD") else scope

        async def send_with_defaults(message: Message) -> None:
            if message["type"] == "http.response.start":
                MutableHeaders(scope=message).setdefault("Cache-Control", "no-store")
                _mark_file_of_copy(scope, MutableHeaders(scope=message))
                if inner_scope.get(OUTDATED_TOKEN_ASGI_SCOPE_KEY):
                    MutableHeaders(scope=message)[OUTDATED_TOKEN_HEADER] = "true"
            await send({**message, "body": b""} if is_head and "body" in message else message)

        try:
            await self.app(inner_scope, receive, send_with_defaults)
        finally:
            if "route" in inner_scope:
                scope["route"] = inner_scope["route"]  # the request log needs the route


def _mark_file_of_copy(scope: Scope, headers: MutableHeaders) -> None:
    disposition, node = headers.get("Content-Disposition"), getattr(scope["app"].state, "node", None)
    if disposition and node and node.vault.restoration.is_copy:
        headers["Content-Disposition"] = re.sub('filename="?', r"\g<0>COPY-", disposition)
