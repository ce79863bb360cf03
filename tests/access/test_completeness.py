"""Every operation states who may call it. `tests/journeys/access/test_access_matrix.py` checks that the statement is true."""

import pytest
from fastapi.routing import APIRoute, APIWebSocketRoute, iter_route_contexts

from shared.identity.roles import AGENCY_ROLES
from shared.web.access import RoleGuard
from shared.web.fastapi_internals import iter_dependencies
from tests.access.matrix import Operation, find_section, get_expectation, iter_operations, load_expectations
from tests.support.service_apps import APPS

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
def operations() -> list[Operation]:
    return list(iter_operations(app.openapi() for _, app in APPS))


def test_every_operation_states_who_may_call_it(operations: list[Operation]) -> None:
    missing = [f"  under `{o.api}:` add `{o.key}: <callers>`" for o in operations if find_section(o) is None]
    assert not missing, "\n".join(["Say in tests/access/expectations.yaml who may call each new operation:", *missing])


def test_every_line_names_known_callers(operations: list[Operation]) -> None:
    assert all(get_expectation(operation).callers for operation in operations if find_section(operation))


def test_every_line_belongs_to_an_operation(operations: list[Operation]) -> None:
    lines = {(section, key) for section, keys in load_expectations().items() if section != "groups" for key in keys}
    assert lines - {(find_section(operation), operation.key) for operation in operations} == set()


def test_every_websocket_is_in_an_openapi_document(operations: list[Operation]) -> None:
    """A WebSocket route gets there through a GET route with `describe_websocket_for_openapi`."""
    routes = (route for _, api in APPS for route in iter_route_contexts(api.routes))
    sockets = {route.path for route in routes if isinstance(route.original_route, APIWebSocketRoute)}
    assert sockets == {f"/api/{o.api}/v1{o.path}" for o in operations if o.method == "WEBSOCKET"}


def test_no_route_is_open_to_both_users_and_agencies() -> None:
    """A route for any logged-in user must allow `ACCOUNT_ROLES`, because `Role` also has the agencies' roles."""
    routes = [r for _, api in APPS for r in iter_route_contexts(api.routes) if isinstance(r.original_route, APIRoute)]
    mixed = [
        route.path
        for route in routes
        for guard in iter_dependencies(route)
        if isinstance(guard, RoleGuard) and len({role in AGENCY_ROLES for role in guard.roles}) > 1
    ]
    assert mixed == []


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
