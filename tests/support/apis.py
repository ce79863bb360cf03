"""Lets tests share the analysed routes of a service's API, because analysing them takes longer than most tests do."""

from fastapi import FastAPI

_shared_apis: dict[str, FastAPI] = {}
_route_owners: dict[str, FastAPI] = {}


def reuse_routes(fresh_api: FastAPI) -> FastAPI:
    """Return the first API with the same title, after giving it the state of `fresh_api`: its node, keys and limits.

    Only one such API can be in use at a time.
    """
    shared_api = _shared_apis.setdefault(fresh_api.title, borrow_routes(fresh_api))
    shared_api.state = fresh_api.state
    return shared_api


def borrow_routes(fresh_api: FastAPI) -> FastAPI:
    """Give `fresh_api` the routes and the description of the first API with the same title.

    It keeps its own state and middleware, so several such APIs can run at a time.
    """
    owner = _route_owners.setdefault(fresh_api.title, fresh_api)
    fresh_api.router.routes, fresh_api.openapi = owner.router.routes, owner.openapi
    return fresh_api
