"""A route that lists things across cases reads a read model, and loads no whole case or sitting.

The test follows the names that each route's code uses, so it needs no data and covers every new route.
"""

import inspect
from collections.abc import Callable, Iterator
from types import CodeType, FunctionType, ModuleType
from typing import Any, get_origin

from fastapi.routing import APIRoute, iter_route_contexts

from services.commission.sitting.model.domain import Sitting
from shared.case.loading import build_case, load_case
from tests.support.service_apps import APPS

LOADERS = (load_case, build_case, Sitting)
PARAMETERS_OF_ONE_OBJECT = {"application", "sitting", "entitlement", "draft", "confirmation"}
ALLOWED_LOADS = {
    "_read_current_summaries": "only a sitting that has changed since its row was written",
    "mark_invitations_delivered": "a command, on the sittings that the member sees for the first time",
    "_load_sittings_under_way": "from the roll call to the protocol; a row would cost more than the vote that changes it",
    "load_call_budget": "only the cases that were voted on before their call's budget was stored",
    "_find_offices_for_choosing_roles": "only a case that was read by an official of several offices",
    "find_moved_deadlines": "no read model holds the deadlines of a calendar that is only proposed; the cases are capped",
    "_may_be_party": "only a page's cases with experts; the logs and the expertise service store no party's IIN",
    "list_own_cases": "the caller's own cases, and only while the cabinet is down",
    "list_my_benefits": "the caller's own cases; payments must be current, and no read model stores a bank account",
}
"""The functions that may load cases or sittings for a list, with the reason."""


def is_list_across_cases(route: APIRoute, path: str) -> bool:
    model = route.response_model
    is_list = get_origin(model) is list or "items" in getattr(model, "model_fields", ())
    is_read = "GET" in (route.methods or ()) or path.endswith("/searches")
    is_about_one_object = any(f"{{{name}}}" in path for name in PARAMETERS_OF_ONE_OBJECT)
    return is_list and is_read and not is_about_one_object and not path.endswith("/commands")


def iter_names(code: CodeType) -> Iterator[str]:
    yield from code.co_names
    for constant in code.co_consts:
        if isinstance(constant, CodeType):
            yield from iter_names(constant)


def list_used_objects(function: FunctionType) -> list[Any]:
    """Return the globals that a function names, and what it takes from the modules among them."""
    names = set(iter_names(function.__code__))
    used = [function.__globals__[name] for name in names if name in function.__globals__]
    return used + [
        vars(one)[name] for one in used if isinstance(one, ModuleType) for name in names if name in vars(one)
    ]


def find_loads(endpoint: Callable[..., Any]) -> set[str]:
    """Return the functions through which a route loads a case or a sitting. The search stops at an allowed one."""
    found, seen, waiting = set(), set(), [inspect.unwrap(endpoint)]
    while waiting:
        function = waiting.pop()
        if not isinstance(function, FunctionType) or function in seen:
            continue
        seen.add(function)
        used = list_used_objects(function)
        if function.__name__ in ALLOWED_LOADS or any(one is loader for one in used for loader in LOADERS):
            found.add(function.__name__)
        elif function.__module__.startswith(("services.", "shared.")):
            waiting += [inspect.unwrap(one) for one in used if isinstance(one, FunctionType)]
    return found


def test_lists_load_no_cases_or_sittings() -> None:
    loads = {
        (route.path, function)
        for _, app in APPS
        for route in iter_route_contexts(app.routes)
        if isinstance(route.original_route, APIRoute) and is_list_across_cases(route.original_route, route.path)
        for function in find_loads(route.original_route.endpoint)
    }
    assert sorted(load for load in loads if load[1] not in ALLOWED_LOADS) == []
    assert ALLOWED_LOADS.keys() - {function for _, function in loads} == set()
