"""Lets tests share the analysed routes of a service's API, because analysing them takes longer than most tests do."""

from fastapi import FastAPI

_shared_apis: dict[str, FastAPI] = {}


def reuse_routes(fresh_api: FastAPI) -> FastAPI:
    """Return the first API with the same title, after giving it the state of `fresh_api`: its node, keys and limits.

    Only one such API can be in use at a time.
    """
    shared_api = _shared_apis.setdefault(fresh_api.title, fresh_api)
    shared_api.state = fresh_api.state
    return shared_api
