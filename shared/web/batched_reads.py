"""Answer several GET requests of one API at once. Each part runs its own route, with that route's access rule."""

from collections.abc import Collection
from functools import partial
from typing import Annotated, Any
from urllib.parse import unquote

from fastapi import APIRouter, Depends, FastAPI, Query, Request, Response
from pydantic import BaseModel, Field, StringConstraints
from pydantic_core import to_json
from starlette.middleware.exceptions import ExceptionMiddleware
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from shared.identity.source_address import ACCESS_PROBE_HEADER
from shared.kernel.store.access_log import share_reads
from shared.refusal import Refused
from shared.telemetry.correlation import get_current_correlation_id
from shared.web.access import allow_anyone
from shared.web.command_execution import get_service_node
from shared.web.direct_route import JSON_MEDIA_TYPE
from shared.web.fastapi_internals import add_request_cleanup, get_route_search, returns_json
from shared.web.legal_time import OFFICIAL_CLOCK_TIME_HEADER
from shared.web.problem import build_problem_response
from shared.web.request_context import RequestContextMiddleware
from shared.web.request_span import BATCH_PART_ASGI_SCOPE_KEY
from shared.web.response_defaults import OUTDATED_TOKEN_ASGI_SCOPE_KEY
from shared.web.route_index import RouteIndex

MAX_PARTS = 20
MAX_PART_LENGTH = 1000
ASGI_SCOPE_KEYS_OF_CONNECTION = ("type", "asgi", "http_version", "scheme", "server", "client", "root_path", "app")
HEADERS_COPIED_TO_PART = (b"authorization", b"accept-language", b"user-agent", b"host", b"prefer")
HEADERS_LEFT_OUT_OF_ANSWER = (b"content-length", b"content-type", b"vary", b"x-correlation-id")
PROBE_HEADER_NAME = ACCESS_PROBE_HEADER.lower().encode()

PartAddress = Annotated[str, StringConstraints(max_length=MAX_PART_LENGTH, pattern="^/[!-~]*$")]


class RouteCannotBeBatched(Refused):
    """A part of a batch names a route that does not return JSON, or another batch."""

    status = 400


class BatchedAnswer(BaseModel):
    """What the part's route answers when it is called alone."""

    status: int = Field(examples=[200])
    headers: dict[str, str] = Field(description="With names in lower case", examples=[{"etag": '"7"'}])
    body: Any = Field(description="The route's JSON, or a problem if the status is 400 or more", examples=[{}])


def build_batched_reads_router(prefix: str) -> APIRouter:
    router = APIRouter(prefix=prefix, tags=["service"], dependencies=[Depends(allow_anyone)])
    router.get(
        "/reads",
        name="several_reads",
        summary="Read several resources in one request",
        description="The answers come in the order of the paths. Each part is checked and logged as if it were sent "
        "alone, with this request's token and language. Parts about one case share one load of it.",
        response_model=list[BatchedAnswer],
    )(_read_several)
    return router


async def _read_several(
    request: Request,
    path: Annotated[
        list[PartAddress],
        Query(max_length=MAX_PARTS, description="The path and query of a GET route of this API that returns JSON"),
    ],
    optional: Annotated[tuple[int, ...], Query(max_length=MAX_PARTS, include_in_schema=False)] = (),
) -> Response:
    """`optional` has the positions of the parts that get the portal's `ACCESS_PROBE_HEADER`."""
    node, serve_part = get_service_node(request), _get_part_server(request.app, request.scope["route"].path)
    async with share_reads(node.store.pool):
        answers = [
            await _answer_part(serve_part, request.scope, address, is_optional=position in optional)
            for position, address in enumerate(path)
        ]
        now = await node.read_clock()
    headers = {OFFICIAL_CLOCK_TIME_HEADER: now.isoformat(timespec="seconds"), "Vary": "Accept-Language"}
    return Response(b"[%s]" % b",".join(answers), headers=headers, media_type=JSON_MEDIA_TYPE)


def _get_part_server(app: FastAPI, batch_path: str) -> ASGIApp:
    """Return the app that serves one part, with its own span, log line and error handling. The first call builds it."""
    if not hasattr(app.state, "part_server"):
        serve = add_request_cleanup(partial(_serve_json_route, get_route_search(app), batch_path))
        app.state.part_server = RequestContextMiddleware(ExceptionMiddleware(serve, dict(app.exception_handlers)))
    part_server: ASGIApp = app.state.part_server
    return part_server


async def _serve_json_route(index: ASGIApp, batch_path: str, scope: Scope, receive: Receive, send: Send) -> None:
    assert isinstance(index, RouteIndex)
    path = scope["path"]
    route = next((indexed.route for indexed, _ in index.iter_matches("GET", path)), None)
    is_of_this_api = path.startswith(batch_path.removesuffix("reads"))
    if route and not (returns_json(route) and is_of_this_api and route.path != batch_path):
        scope["route"] = route.original_route  # the request log needs the route
        return await build_problem_response(scope, RouteCannotBeBatched())(scope, receive, send)
    return await index(scope, receive, send)


async def _answer_part(serve_part: ASGIApp, batch: Scope, address: str, *, is_optional: bool) -> bytes:
    """Return one part's `BatchedAnswer` as JSON. The route's own JSON is not parsed again."""
    copied_headers = (*HEADERS_COPIED_TO_PART, PROBE_HEADER_NAME) if is_optional else HEADERS_COPIED_TO_PART
    scope, messages = _build_part_scope(batch, address, copied_headers), list[Message]()

    async def collect(message: Message) -> None:
        messages.append(message)

    await serve_part(scope, _receive_empty_body, collect)
    if scope.get(OUTDATED_TOKEN_ASGI_SCOPE_KEY):
        batch[OUTDATED_TOKEN_ASGI_SCOPE_KEY] = True
    start, body = messages[0], b"".join(message["body"] for message in messages[1:])
    headers = {
        name.decode(): value.decode("latin-1")
        for name, value in start["headers"]
        if name not in HEADERS_LEFT_OUT_OF_ANSWER
    }
    return b'{"status":%d,"headers":%s,"body":%s}' % (start["status"], to_json(headers), body or b"null")


def _build_part_scope(batch: Scope, address: str, copied_headers: Collection[bytes]) -> Scope:
    path, _, query = address.partition("?")
    headers = [(name, value) for name, value in batch["headers"] if name in copied_headers]
    return {
        **{key: batch[key] for key in ASGI_SCOPE_KEYS_OF_CONNECTION if key in batch},
        "method": "GET",
        "path": unquote(path),
        "raw_path": path.encode(),
        "query_string": query.encode(),
        "headers": [*headers, (b"x-correlation-id", str(get_current_correlation_id()).encode())],
        "state": {"body": b""},
        BATCH_PART_ASGI_SCOPE_KEY: True,
    }


async def _receive_empty_body() -> Message:
    return {"type": "http.request", "body": b"", "more_body": False}
