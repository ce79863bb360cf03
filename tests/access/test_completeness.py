"""Every operation states who may call it. `tests/journeys/test_access_matrix.py` checks that the statement is true."""

from typing import Any

import pytest
from fastapi.routing import APIWebSocketRoute, iter_route_contexts

from reglament.service_apps import NODE_BUILDER_BY_SERVICE, build_service_apps
from reglament.storage.home import InstallationHome
from shared.calendar.clock import SystemClock
from shared.kernel.store.event_store import EventStore
from shared.kernel.store.vault import DisabledKeyVault
from tests.access.matrix import Operation, find_section, get_expectation, iter_operations, load_expectations

SECRET_PARAMETER_WORDS = {
    "iin",
    "iban",
    "surname",
    "sought",
    "email",
    "phone",
    "code",
    "token",
    "password",
    "renewal",
    "secret",
}


@pytest.fixture(scope="module")
def apis(tmp_path_factory: pytest.TempPathFactory) -> dict[str, Any]:
    """The APIs by the name in their path. Building them needs no database."""
    home = InstallationHome.open(tmp_path_factory.mktemp("home"))
    nodes = [
        build(EventStore(name, ""), DisabledKeyVault(), SystemClock())
        for name, build in NODE_BUILDER_BY_SERVICE.items()
    ]
    return {prefix.split("/")[2]: api for node in nodes for prefix, api in build_service_apps(node, home).items()}


@pytest.fixture(scope="module")
def operations(apis: dict[str, Any]) -> list[Operation]:
    return list(iter_operations({name: api.openapi() for name, api in apis.items()}))


def test_every_operation_states_who_may_call_it(operations: list[Operation]) -> None:
    missing = [f"  under `{o.api}:` add `{o.key}: <callers>`" for o in operations if find_section(o) is None]
    assert not missing, "\n".join(["Say in tests/access/expectations.yaml who may call each new operation:", *missing])


def test_every_line_names_known_callers(operations: list[Operation]) -> None:
    assert all(get_expectation(operation).callers for operation in operations if find_section(operation))


def test_every_line_belongs_to_an_operation(operations: list[Operation]) -> None:
    lines = {(section, key) for section, keys in load_expectations().items() if section != "groups" for key in keys}
    assert lines - {(find_section(operation), operation.key) for operation in operations} == set()


def test_every_websocket_is_in_an_openapi_document(apis: dict[str, Any], operations: list[Operation]) -> None:
    """A WebSocket route gets there through a GET route with `describe_websocket_for_openapi`."""
    routes = (route for api in apis.values() for route in iter_route_contexts(api.routes))
    sockets = {route.path for route in routes if isinstance(route.original_route, APIWebSocketRoute)}
    assert sockets == {f"/api/{o.api}/v1{o.path}" for o in operations if o.method == "WEBSOCKET"}


def test_only_deprecated_operations_take_personal_data_or_secrets_in_the_url(operations: list[Operation]) -> None:
    """Proxies and browsers keep URLs, so such values belong in the body."""
    in_urls = [
        f"{operation} takes `{parameter['name']}`"
        for operation in operations
        for parameter in operation.description.get("parameters", ())
        if parameter["in"] in ("path", "query") and not operation.description.get("deprecated")
        if SECRET_PARAMETER_WORDS.intersection(parameter["name"].split("_"))
    ]
    assert in_urls == []
