"""Lets tests share the analysed routes of a service's API, because analysing them takes longer than most tests do."""

from typing import Any

from fastapi import FastAPI

from reglament.service_apps import NODE_BUILDER_BY_SERVICE, build_service_apps
from reglament.storage.home import InstallationHome
from shared.calendar.clock import SystemClock
from shared.contracts.topics import SERVICES
from shared.kernel.store.event_store import EventStore
from shared.kernel.store.vault import DisabledKeyVault

_shared_apis: dict[str, FastAPI] = {}


def reuse_routes(fresh_api: FastAPI) -> FastAPI:
    """Return the first API with the same title, after giving it the state of `fresh_api`: its node, keys and limits.

    Only one such API can be in use at a time.
    """
    shared_api = _shared_apis.setdefault(fresh_api.title, fresh_api)
    shared_api.state = fresh_api.state
    return shared_api


def build_apis_without_database(home: InstallationHome) -> dict[str, Any]:
    """Return the APIs of all services by path prefix, for tests that only inspect their routes."""
    nodes = [
        NODE_BUILDER_BY_SERVICE[name](EventStore(name, ""), DisabledKeyVault(), SystemClock()) for name in SERVICES
    ]
    return {prefix: app for node in nodes for prefix, app in build_service_apps(node, home).items()}
