"""Tests that every service declares stored names for its events, and roles and idempotency keys for its routes."""

import importlib
import pickle
from typing import Any

import pytest
from fastapi import FastAPI
from fastapi.routing import iter_route_contexts

from reglament.service_apps import import_service
from shared.kernel.commands.unit_of_work import ServiceDefinition
from shared.kernel.store.event_store import EventStore
from shared.kernel.store.vault import DisabledKeyVault
from shared.web.access import find_routes_without_access_rule
from shared.web.idempotency import find_routes_without_idempotency_key
from tests.architecture.sources import list_services, list_sources
from tests.support.service_apps import APPS
from tests.support.stores import FixedClock


def service_definition(service: str) -> ServiceDefinition:
    [definition] = [value for value in vars(import_service(service)).values() if isinstance(value, ServiceDefinition)]
    return definition


def declared_event_classes(service: str) -> set[type[Any]]:
    """Return the event classes of all aggregates of a service."""
    events = [
        (s.module, *event.split("."))
        for s in list_sources(f"services/{service}", containing="    class ")
        for event in s.declared_events()
    ]
    return {getattr(getattr(importlib.import_module(module), outer), inner) for module, outer, inner in events}


@pytest.mark.parametrize("service", list_services())
class TestServiceDefinition:
    def test_service_is_named_after_its_folder(self, service: str) -> None:
        assert service_definition(service).name == service

    def test_projection_functions_can_be_pickled(self, service: str) -> None:
        """A rebuild sends them to worker processes."""
        node = import_service(service).build(
            EventStore(service, "postgresql:///nowhere"), DisabledKeyVault(), FixedClock()
        )
        assert [view.name for view in node.projections if pickle.loads(pickle.dumps(view.fold)) is not view.fold] == []

    def test_every_domain_event_has_a_stored_name(self, service: str) -> None:
        stored_classes = tuple(service_definition(service).event_registry.names)
        assert declared_event_classes(service)
        assert {
            event
            for event in declared_event_classes(service)
            if not any(issubclass(stored, event) for stored in stored_classes)
        } == set()

    def test_stored_event_names_are_unique(self, service: str) -> None:
        events = service_definition(service).event_registry
        assert len(events.names) == len(events.classes)

    def test_no_stream_prefix_equals_a_service_name(self, service: str) -> None:
        """Streams such as `intake:…` are reserved for a service's integration events."""
        kinds = {name.split(".")[0] for name in service_definition(service).event_registry.classes}
        assert kinds & set(list_services()) == set()


@pytest.mark.parametrize(("name", "app"), APPS, ids=lambda v: v if isinstance(v, str) else "")
class TestApp:
    def test_every_route_declares_its_roles(self, name: str, app: FastAPI) -> None:
        assert find_routes_without_access_rule(app) == []

    def test_every_command_requires_an_idempotency_key(self, name: str, app: FastAPI) -> None:
        assert find_routes_without_idempotency_key(app) == []

    def test_no_route_is_hidden_by_an_earlier_one(self, name: str, app: FastAPI) -> None:
        routes = [route for route in iter_route_contexts(app.routes) if route.methods]
        hidden = [
            f"{earlier.path} hides {route.path}"
            for position, route in enumerate(routes)
            for earlier in routes[:position]
            if route.methods & earlier.methods and earlier.path_regex.match(route.path_format)
        ]
        assert hidden == []


def test_routes_read_the_time_that_their_dry_runs_get() -> None:
    """A later reading of the clock would lie in the future of the request's units of work."""
    sources = list_sources("services", containing=".clock.now()")
    assert [str(source) for source in sources if source.module.endswith("api")] == []
