"""Read each request body once and enforce its size limits, before the route parses it.

A JSON route's size limit follows from its request model. An upload route declares its limit with
`declare_upload_size_limit`.
"""

import asyncio
import json
import re
from collections import defaultdict
from collections.abc import Mapping
from dataclasses import dataclass
from functools import cache, cached_property
from math import ceil
from typing import Any

from fastapi import FastAPI
from fastapi.exceptions import RequestValidationError
from fastapi.routing import APIRoute, RouteContext, iter_route_contexts
from pydantic import TypeAdapter
from starlette.requests import ClientDisconnect, Request
from starlette.responses import Response
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from shared.refusal import (
    InvalidInput,
    MalformedRequestBody,
    RequestBodyTooLarge,
    RequestNestedTooDeeply,
    ServiceOverloaded,
)
from shared.texts.languages import choose_locale
from shared.upload_memory import MAX_WAIT_SECONDS, SMALL_BODY_BYTES, UploadMemory
from shared.web.access import RoleGuard, find_token_error
from shared.web.body_bounds import (
    MAX_NESTING_LEVELS,
    JsonSizeBounds,
    derive_size_bounds_from_schema,
    find_oversized_lists_and_objects,
)
from shared.web.fastapi_internals import find_request_body, iter_dependencies
from shared.web.field_errors import describe_refusal_as_field_error, translate_validation_errors
from shared.web.problem import MAX_REPORTED_FIELD_ERRORS, build_problem_response

BYTES_PER_KILOBYTE = 1000
BYTES_PER_MEGABYTE = 1_000_000
DEFAULT_MAX_BODY_BYTES = BYTES_PER_MEGABYTE
"""The size limit of a request body, unless the route declares its own or its model implies a lower one."""
WHITESPACE_ALLOWANCE_BYTES = 2000
"""The extra bytes that a JSON request body may use for whitespace, beyond the size that its model allows."""
MULTIPART_OVERHEAD_BYTES = BYTES_PER_MEGABYTE
"""Extra size allowed for the multipart form around an uploaded file."""
MAX_OVERSIZED_BODY_BYTES_TO_DRAIN = 200 * BYTES_PER_MEGABYTE
"""The most bytes of an oversized request body that are read and discarded before the error is sent.

A client that is still sending would not see the error.
"""
MAX_LARGE_BODIES_IN_ROUTES = 2
"""Storing a file takes about seven times its size. Each size limit has its own slots, so that tables hold up no scans."""
OPENAPI_MAX_BODY_BYTES_KEY = "x-max-body-bytes"
"""The field of an OpenAPI operation that states its size limit."""
_AMBIGUOUS_JSON_NUMBER_PATTERN = re.compile(rb"\.[0-9]{2}0\s*[,}\]]")
_STRING_OR_NUMBER_PATTERN = re.compile(rb'"(?:[^"\\]|\\.)*+"?|(-?[0-9]++\.[0-9]{2}0)(?![0-9eE])|[0-9.]+', re.DOTALL)


def declare_upload_size_limit(megabytes: int) -> dict[str, int]:
    """Return the `openapi_extra` of a route that accepts a file of up to this size."""
    return {OPENAPI_MAX_BODY_BYTES_KEY: megabytes * BYTES_PER_MEGABYTE}


@dataclass
class RouteRequestBodyLimits:
    """The limits that one route sets on a request body. Each rule is derived when a request first needs it."""

    route: RouteContext

    @cached_property
    def path_pattern(self) -> re.Pattern[str]:
        pattern: re.Pattern[str] = self.route.path_regex
        return pattern

    @cached_property
    def requires_login(self) -> bool:
        return any(isinstance(call, RoleGuard) for call in iter_dependencies(self.route))

    @cached_property
    def json_bounds(self) -> JsonSizeBounds | None:
        """The bounds of the route's JSON body, or None if the route takes a form or no body."""
        body = find_request_body(self.route)
        if body is None or body.is_form:
            return None
        schema = TypeAdapter(body.annotation).json_schema()
        return derive_size_bounds_from_schema(schema, schema.get("$defs", {}))

    @cached_property
    def max_bytes(self) -> int:
        if declared := (self.route.openapi_extra or {}).get(OPENAPI_MAX_BODY_BYTES_KEY):
            return int(declared)
        if self.json_bounds is None:
            return DEFAULT_MAX_BODY_BYTES
        size = min(self.json_bounds.max_bytes + WHITESPACE_ALLOWANCE_BYTES, DEFAULT_MAX_BODY_BYTES)
        return ceil(size / BYTES_PER_KILOBYTE) * BYTES_PER_KILOBYTE


@cache
def group_request_body_limits_by_method(app: FastAPI) -> Mapping[str, list[RouteRequestBodyLimits]]:
    """Return the rules of the app's HTTP routes by method, in the order in which the router tries the routes.

    Call it only once the app has all its routes.
    """
    rules: dict[str, list[RouteRequestBodyLimits]] = {}
    for route in iter_route_contexts(app.routes):
        if isinstance(route.original_route, APIRoute):
            for method in route.methods or ():
                rules.setdefault(method, []).append(RouteRequestBodyLimits(route))
    return rules


class BodyLimitMiddleware:
    """Rejects a body that exceeds its route's bounds, and stores an accepted body in `request.state.body`.

    If the route requires a login and the caller has no valid token, the body is discarded. The route then refuses the
    caller as usual, with nothing to parse. If the client disconnects before the body is complete, the request is
    dropped.
    """

    def __init__(self, app: ASGIApp, api: FastAPI) -> None:
        self.app, self.api = app, api
        self.upload_memory = UploadMemory()
        self.slots_by_size_limit = defaultdict[int, asyncio.Semaphore](
            lambda: asyncio.Semaphore(MAX_LARGE_BODIES_IN_ROUTES)
        )

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] != "http":
            return await self.app(scope, receive, send)
        request = Request(scope)
        rules = self._find_body_limits_for_request(scope)
        is_anonymous = rules is not None and rules.requires_login and find_token_error(request) is not None
        max_bytes = rules.max_bytes if rules else DEFAULT_MAX_BODY_BYTES
        max_kept_bytes = 0 if is_anonymous else _add_multipart_overhead_to_size_limit(request, max_bytes)
        with self.upload_memory.meter(receive, max_kept_bytes) as metered:
            await self._serve(Request(scope, metered), send, rules, max_kept_bytes)
        return None

    async def _serve(
        self, request: Request, send: Send, rules: RouteRequestBodyLimits | None, max_kept_bytes: int
    ) -> None:
        scope, receive = request.scope, request.receive
        try:
            body = await _read_request_body(receive, max_kept_bytes)
        except ClientDisconnect:
            return None
        except TimeoutError:
            return await _ask_to_retry(scope)(scope, receive, send)
        if body is None and max_kept_bytes:
            max_bytes = rules.max_bytes if rules else DEFAULT_MAX_BODY_BYTES
            too_large = RequestBodyTooLarge(megabytes=f"{max_bytes / BYTES_PER_MEGABYTE:g}")
            refusal: Response | None = build_problem_response(scope, too_large, headers={"Connection": "close"})
        else:
            refusal = (
                _check_json_size_and_depth(request, body, rules.json_bounds)
                if body and rules and rules.json_bounds
                else None
            )
        if refusal:
            scope["route"] = rules and rules.route.original_route  # the request log needs the route
            return await refusal(scope, receive, send)
        state = scope.setdefault("state", {})
        state["body"] = _quote_ambiguous_numbers(body) if body and rules and rules.json_bounds else body or b""
        del body
        replay = _build_asgi_receive_replaying_body(state, receive)
        if len(state["body"]) <= SMALL_BODY_BYTES:
            return await self.app(scope, replay, send)
        return await self._serve_in_turn(self.slots_by_size_limit[max_kept_bytes], scope, replay, send)

    async def _serve_in_turn(self, slots: asyncio.Semaphore, scope: Scope, receive: Receive, send: Send) -> None:
        try:
            async with asyncio.timeout(MAX_WAIT_SECONDS):
                await slots.acquire()
        except TimeoutError:
            return await _ask_to_retry(scope)(scope, receive, send)
        try:
            return await self.app(scope, receive, send)
        finally:
            slots.release()

    def _find_body_limits_for_request(self, scope: Scope) -> RouteRequestBodyLimits | None:
        """Return the rules of the route that will handle the request. GET routes parse no body, so they have none."""
        method = scope["method"]
        candidates = () if method == "GET" else group_request_body_limits_by_method(self.api).get(method, ())
        return next((rules for rules in candidates if rules.path_pattern.match(scope["path"])), None)


def _ask_to_retry(scope: Scope) -> Response:
    return build_problem_response(scope, ServiceOverloaded(), headers={"Connection": "close"})


def _add_multipart_overhead_to_size_limit(request: Request, max_bytes: int) -> int:
    is_upload = max_bytes > DEFAULT_MAX_BODY_BYTES and request.headers.get("content-type", "").startswith("multipart/")
    return max_bytes + MULTIPART_OVERHEAD_BYTES if is_upload else max_bytes


def _check_json_size_and_depth(request: Request, body: bytes, bounds: JsonSizeBounds) -> Response | None:
    """Return the error for a JSON request body that has too many entries or is nested too deeply, or else None.

    Most bodies have too few commas and brackets for either, and are not parsed here.
    """
    if body.count(b",") < MAX_REPORTED_FIELD_ERRORS and body.count(b"[") + body.count(b"{") <= MAX_NESTING_LEVELS:
        return None
    language = choose_locale(request.headers.get("accept-language"))
    try:
        value = json.loads(body)
        errors = find_oversized_lists_and_objects(value, bounds)
    except ValueError:
        return None  # The route reports invalid JSON.
    except RecursionError, RequestNestedTooDeeply:
        cause = describe_refusal_as_field_error(RequestNestedTooDeeply(levels=MAX_NESTING_LEVELS), language)
        return build_problem_response(request.scope, MalformedRequestBody(), errors=[cause])
    if not errors:
        return None
    translated = translate_validation_errors(RequestValidationError(errors, body=value), language)
    return build_problem_response(request.scope, InvalidInput(), errors=translated)


def _quote_ambiguous_numbers(body: bytes) -> bytes:
    """Turn JSON numbers such as `150.000` into strings, so that a money field can reject them as ambiguous.

    The sender may mean 150 or 150 000. The JSON parser would silently choose 150.
    """
    if not _AMBIGUOUS_JSON_NUMBER_PATTERN.search(body):
        return body
    return _STRING_OR_NUMBER_PATTERN.sub(lambda match: b'"%s"' % match[1] if match[1] else match[0], body)


async def _read_request_body(receive: Receive, max_bytes: int) -> bytes | None:
    """Return the whole request body, or None if it exceeds the size limit."""
    chunks: list[bytes] = []
    length, has_more = 0, True
    while has_more and length <= MAX_OVERSIZED_BODY_BYTES_TO_DRAIN:
        message = await receive()
        if message["type"] == "http.disconnect":
            raise ClientDisconnect
        chunk = message.get("body", b"")
        length += len(chunk)
        if length <= max_bytes:
            chunks.append(chunk)
        has_more = message.get("more_body", False)
    return b"".join(chunks) if length <= max_bytes else None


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
