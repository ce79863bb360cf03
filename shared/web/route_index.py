"""Find a request's route quickly. FastAPI tries the routes one by one, which took a tenth of a request's CPU time."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from functools import cached_property, lru_cache

from fastapi import APIRouter
from fastapi.routing import RouteContext, iter_route_contexts
from starlette.routing import BaseRoute, Match
from starlette.types import Receive, Scope, Send

from shared.web.direct_route import DirectRoute

FIXED_SEGMENTS = 5
"""`/api/intake/v1/applications` has five, counting the empty one. Parameters come later in most routes."""
MAX_CACHED_PATH_STARTS = 128


@dataclass
class IndexedRoute:
    """A route, with the top-level route or router through which FastAPI reaches it."""

    route: RouteContext
    entry: BaseRoute

    @cached_property
    def fixed_end(self) -> str:
        """What follows the path's last parameter. Comparing it is much cheaper than trying the pattern."""
        return str(self.route.path).rpartition("}")[2]

    @cached_property
    def direct(self) -> DirectRoute | None:
        return DirectRoute(self.route) if DirectRoute.supports(self.route) else None


class RouteIndex:
    """Replaces FastAPI's route search with a faster one that compares only the method and the path's pattern.

    It chooses the same route as FastAPI would. WebSockets and requests that match no route are left to FastAPI's
    router.
    """

    def __init__(self, router: APIRouter) -> None:
        self._router = router
        self._list_candidates = lru_cache(MAX_CACHED_PATH_STARTS)(self._find_candidates)

    @cached_property
    def _routes(self) -> list[IndexedRoute]:
        return [IndexedRoute(route, entry) for entry in self._router.routes for route in iter_route_contexts([entry])]

    def iter_matches(self, method: str, path: str) -> Iterator[tuple[IndexedRoute, re.Match[str]]]:
        for indexed in self._list_candidates(method, tuple(path.split("/", FIXED_SEGMENTS)[:FIXED_SEGMENTS])):
            if path.endswith(indexed.fixed_end) and (found := indexed.route.path_regex.match(path)):
                yield indexed, found

    def _find_candidates(self, method: str, start: tuple[str, ...]) -> list[IndexedRoute]:
        """Return the routes that may match a path with these first segments."""
        begun = "/".join(start)
        return [
            indexed
            for indexed in self._routes
            if method in (indexed.route.methods or ())
            and begun.startswith(str(indexed.route.path).partition("{")[0][: len(begun)])
        ]

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        for indexed, found in self.iter_matches(scope.get("method", ""), scope.get("path", "")):
            if indexed.direct and (response := await indexed.direct.answer(scope, receive, found.groupdict())):
                return await response(scope, receive, send)
            match, matched_scope = indexed.entry.matches(scope)
            if match == Match.FULL:
                scope.update(matched_scope, router=self._router)
                return await indexed.entry.handle(scope, receive, send)
        return await self._router.app(scope, receive, send)
