"""Request bodies are read once, up to a limit, before anything looks at them."""

import re
from collections.abc import Callable, Mapping
from typing import Any

from starlette.datastructures import Headers
from starlette.requests import ClientDisconnect
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from shared.refusal import TooLarge
from shared.web.problem import build_problem_response

MEGABYTE = 1_000_000
DRAIN_FACTOR = 10
FORM_OVERHEAD_MEGABYTES = 1
"""Megabytes that the form around an uploaded file may take besides it."""


class BodyLimitMiddleware:
    """Refuses a longer body with TooLarge; a shorter one is left in `request.state.body`.

    `larger` gives the limit in megabytes for paths that match a pattern (uploads of documents), and only to whom `known`
    says is somebody; all else takes `megabytes`. A caller that goes away in the middle is forgotten: half a body is no request.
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
        form_overhead = FORM_OVERHEAD_MEGABYTES if megabytes > self.megabytes and _is_form(scope) else 0
        try:
            body = await _read_body(receive, (megabytes + form_overhead) * MEGABYTE)
        except ClientDisconnect:
            return None
        if body is None:
            refusal = build_problem_response(scope, TooLarge(megabytes=megabytes), headers={"Connection": "close"})
            return await refusal(scope, receive, send)
        state = scope.setdefault("state", {})
        state["body"] = body
        del body
        return await self.app(scope, _build_body_replayer(state, receive), send)

    def _get_limit_megabytes(self, scope: Scope) -> int:
        limits = [limit for pattern, limit in self.limits_by_path.items() if re.fullmatch(pattern, scope["path"])]
        return limits[0] if limits and self.is_authenticated(scope) else self.megabytes


def _is_form(scope: Scope) -> bool:
    return Headers(scope=scope).get("content-type", "").startswith("multipart/")


async def _read_body(receive: Receive, limit: int) -> bytes | None:
    """The whole body, or None when it is longer than the limit.

    Up to `HEARD_OUT` times the limit the rest is read and dropped: a caller still sending wouldn't hear the refusal.
    """
    chunks: list[bytes] = []
    length, has_more = 0, True
    while has_more and length <= DRAIN_FACTOR * limit:
        message = await receive()
        if message["type"] == "http.disconnect":
            raise ClientDisconnect
        chunk = message.get("body", b"")
        length += len(chunk)
        if length <= limit:
            chunks.append(chunk)
        has_more = message.get("more_body", False)
    return b"".join(chunks) if length <= limit else None


def _build_body_replayer(state: dict[str, Any], receive: Receive) -> Receive:
    """The body from where it was left, which holds it alone: a large one may be let go there."""
    was_delivered = False

    async def receive_stored_body() -> Message:
        nonlocal was_delivered
        if was_delivered:
            return await receive()
        was_delivered = True
        return {"type": "http.request", "body": state["body"], "more_body": False}

    return receive_stored_body
