"""Read each request body once, up to a size limit, before any route sees it."""

import re
from collections.abc import Callable, Mapping
from typing import Any

from starlette.datastructures import Headers
from starlette.requests import ClientDisconnect
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from shared.refusal import RequestBodyTooLarge
from shared.web.problem import build_problem_response

BYTES_PER_MEGABYTE = 1_000_000
MAX_BODY_DRAIN_AS_MULTIPLE_OF_LIMIT = 10
FORM_OVERHEAD_MEGABYTES = 1
"""Extra size allowed for the multipart form around an uploaded file."""


class BodyLimitMiddleware:
    """Rejects an oversized body with RequestBodyTooLarge, and stores an accepted body in `request.state.body`.

    The default limit is `megabytes`. `limits_by_path` maps path patterns, such as document uploads, to higher limits
    that apply only to authenticated callers. If the client disconnects before the body is complete, the request is
    dropped.
    """

    def __init__(
        self,
        app: ASGIApp,
        megabytes: int = 1,
        limits_by_path: Mapping[str, int] | None = None,
        is_authenticated: Callable[[Scope], bool] = lambda _: True,
    ) -> None:
        self.app, self.is_authenticated = app, is_authenticated
        self.megabytes = megabytes
        self.limits_by_path = limits_by_path or {}

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] != "http":
            return await self.app(scope, receive, send)
        megabytes = self._get_limit_megabytes(scope)
        form_overhead = FORM_OVERHEAD_MEGABYTES if megabytes > self.megabytes and _is_multipart_form(scope) else 0
        try:
            body = await _read_request_body(receive, (megabytes + form_overhead) * BYTES_PER_MEGABYTE)
        except ClientDisconnect:
            return None
        if body is None:
            refusal = build_problem_response(
                scope, RequestBodyTooLarge(megabytes=megabytes), headers={"Connection": "close"}
            )
            return await refusal(scope, receive, send)
        state = scope.setdefault("state", {})
        state["body"] = body
        del body
        return await self.app(scope, _build_asgi_receive_replaying_body(state, receive), send)

    def _get_limit_megabytes(self, scope: Scope) -> int:
        limits = [limit for pattern, limit in self.limits_by_path.items() if re.fullmatch(pattern, scope["path"])]
        return limits[0] if limits and self.is_authenticated(scope) else self.megabytes


def _is_multipart_form(scope: Scope) -> bool:
    return Headers(scope=scope).get("content-type", "").startswith("multipart/")


async def _read_request_body(receive: Receive, limit: int) -> bytes | None:
    """Return the whole request body, or None if it exceeds the size limit.

    An oversized body is still read and discarded, up to MAX_BODY_DRAIN_AS_MULTIPLE_OF_LIMIT times the limit. Otherwise a
    client that is still sending would not see the error.
    """
    chunks: list[bytes] = []
    length, has_more = 0, True
    while has_more and length <= MAX_BODY_DRAIN_AS_MULTIPLE_OF_LIMIT * limit:
        message = await receive()
        if message["type"] == "http.disconnect":
            raise ClientDisconnect
        chunk = message.get("body", b"")
        length += len(chunk)
        if length <= limit:
            chunks.append(chunk)
        has_more = message.get("more_body", False)
    return b"".join(chunks) if length <= limit else None


def _build_asgi_receive_replaying_body(state: dict[str, Any], receive: Receive) -> Receive:
    """Return an ASGI `receive` function that delivers the request body stored in `state`.

    Only `state` refers to the body, so a route can free its memory.
    """
    was_delivered = False

    async def receive_stored_body() -> Message:
        nonlocal was_delivered
        if was_delivered:
            return await receive()
        was_delivered = True
        return {"type": "http.request", "body": state["body"], "more_body": False}

    return receive_stored_body
