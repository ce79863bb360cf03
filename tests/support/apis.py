"""Lets tests share the analysed routes of a service's API, because analysing them takes longer than most tests do."""

import json
from collections.abc import Callable, Hashable, Iterator
from contextlib import contextmanager
from functools import cache, partial
from typing import Any
from unittest.mock import patch

from fastapi import APIRouter, FastAPI

from shared.web.body_limit import BodyLimitMiddleware
from tests.support.run_files import lock_run_file

_route_owners: dict[str, FastAPI] = {}
_used_builders: set[Hashable] = set()


def borrow_routes(fresh_api: FastAPI) -> FastAPI:
    """Give `fresh_api` the routes, body limits and description of the first API with the same title.

    It keeps its own state and middleware, so several such APIs can run at a time.
    """
    if fresh_api.title not in _route_owners:
        _route_owners[fresh_api.title] = fresh_api
        fresh_api.openapi = cache(partial(_describe_once_per_run, fresh_api.title, fresh_api.openapi))
    owner = _route_owners[fresh_api.title]
    fresh_api.router, fresh_api.openapi = owner.router, owner.openapi
    [body_limit] = [middleware for middleware in fresh_api.user_middleware if middleware.cls is BodyLimitMiddleware]
    body_limit.kwargs["api"] = owner
    return fresh_api


def build_with_borrowed_routes(build: Callable[..., FastAPI], *arguments: Any) -> FastAPI:
    with skip_declaring_routes(after_first=build):
        return borrow_routes(build(*arguments))


@contextmanager
def skip_declaring_routes(after_first: Hashable) -> Iterator[None]:
    """Only the first block with this key declares routes. Later ones borrow them, and would throw their own away."""
    if after_first in _used_builders:
        with patch.multiple(APIRouter, add_api_route=lambda *_, **__: None, include_router=lambda *_, **__: None):
            yield
    else:
        yield
        _used_builders.add(after_first)


def _describe_once_per_run(title: str, describe: Callable[[], dict[str, Any]]) -> dict[str, Any]:
    with lock_run_file(f"{title}.json") as file:
        if not file.exists():
            file.write_text(json.dumps(describe()))
        return json.loads(file.read_text())
