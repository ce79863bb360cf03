"""Inspect an app's routes: their dependencies, and the methods that a URL supports."""

from collections.abc import Callable, Iterator
from typing import Any

from fastapi import FastAPI, Request
from fastapi.routing import APIRoute, APIWebSocketRoute, RouteContext, iter_route_contexts
from starlette.routing import Match

from shared.web.fastapi_internals import iter_dependencies

_ALL_ROUTE_METHODS = frozenset({"GET", "POST", "PUT", "PATCH", "DELETE", "WEBSOCKET"})


def find_routes_without_dependency(
    app: FastAPI, predicate: Callable[[Any], bool], *, methods: frozenset[str] = _ALL_ROUTE_METHODS
) -> list[str]:
    """Return `METHOD /path` for each route with one of these methods that has no dependency matching the predicate."""
    return sorted(
        f"{method} {path}"
        for method, path, route in _iter_route_operations(app)
        if method in methods and not any(predicate(call) for call in iter_dependencies(route))
    )


def list_allowed_methods(request: Request) -> list[str]:
    """Return the HTTP methods that some route accepts at this request's URL."""
    return [
        method
        for method in ("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE")
        if any(
            route.matches({**request.scope, "method": "GET" if method == "HEAD" else method})[0] == Match.FULL
            for route in request.app.routes
        )
    ]


def _iter_route_operations(app: FastAPI) -> Iterator[tuple[str, str, RouteContext]]:
    for route in iter_route_contexts(app.routes):
        if isinstance(route.original_route, APIRoute):
            for method in route.methods or ():
                yield method, str(route.path_format), route
        elif isinstance(route.original_route, APIWebSocketRoute):
            yield "WEBSOCKET", str(route.path), route
