"""Find a request's route quickly. FastAPI tries the routes one by one, which took a tenth of a request's CPU time."""

import re
from functools import cached_property

from fastapi import APIRouter
from fastapi.routing import iter_route_contexts
from starlette.routing import BaseRoute, Match
from starlette.types import Receive, Scope, Send


class RouteIndex:
    """Replaces FastAPI's route search with a faster one that compares only the method and the path's pattern.

    It chooses the same route as FastAPI would. WebSockets and requests that match no route are left to FastAPI's
    router.
    """

    def __init__(self, router: APIRouter) -> None:
        self._router = router

    @cached_property
    def _route_patterns_by_http_method(self) -> dict[str, list[tuple[re.Pattern[str], BaseRoute]]]:
        """Maps each HTTP method to pairs of a path pattern and the top-level route or router that handles the path."""
        entries: dict[str, list[tuple[re.Pattern[str], BaseRoute]]] = {}
        for entry in self._router.routes:
            for route in iter_route_contexts([entry]):
                for method in route.methods or ():
                    entries.setdefault(method, []).append((route.path_regex, entry))
        return entries

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        for pattern, entry in self._route_patterns_by_http_method.get(scope.get("method", ""), ()):
            if pattern.match(scope["path"]):
                match, matched_scope = entry.matches(scope)
                if match == Match.FULL:
                    scope.update(matched_scope, router=self._router)
                    return await entry.handle(scope, receive, send)
        return await self._router.app(scope, receive, send)
