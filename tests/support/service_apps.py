"""Every service's FastAPI apps, built without a database, for tests that inspect their routes."""

import inspect
from collections.abc import Iterator
from typing import Any

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from fastapi import FastAPI

from reglament.service_apps import import_service
from shared.kernel.store.event_store import EventStore
from shared.kernel.store.vault import KeyVault
from tests.architecture.sources import list_services
from tests.support.apis import build_with_borrowed_routes
from tests.support.stores import FixedClock


def build_all_apps() -> Iterator[tuple[str, FastAPI]]:
    """Yield the name and the app of every function in a service's main module that returns a FastAPI app."""
    pool: Any = None
    key = Ed25519PrivateKey.generate()
    for service in list_services():
        main = import_service(service)
        node = main.build(EventStore(service, "postgresql:///nowhere"), KeyVault(pool), FixedClock())
        arguments = {"node": node, "public_key": key.public_key(), "key": key, "secret": b"secret"}
        for name, make in inspect.getmembers(main, inspect.isfunction):
            if make.__module__ == main.__name__ and inspect.signature(make).return_annotation is FastAPI:
                given = [arguments[p] for p in inspect.signature(make).parameters if p in arguments]
                yield f"{service}.{name}", build_with_borrowed_routes(make, *given)


APPS = list(build_all_apps())
