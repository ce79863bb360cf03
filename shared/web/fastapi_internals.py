"""Everything that this code knows about the inside of FastAPI. After an upgrade of FastAPI, only this module may break.

It describes a route's dependencies, parameters and response in plain values. `tests/web/test_direct_route.py` compares
the result with FastAPI's own answers.
"""

from collections.abc import Awaitable, Callable, Iterator, Mapping
from copy import deepcopy
from inspect import iscoroutinefunction
from typing import Any, NamedTuple, cast

from fastapi import FastAPI, params
from fastapi._compat import (
    ModelField,
    field_annotation_is_scalar,
    field_annotation_is_sequence,
    get_cached_model_fields,
)
from fastapi.datastructures import DefaultPlaceholder
from fastapi.dependencies.models import Dependant
from fastapi.dependencies.utils import get_validation_alias
from fastapi.exceptions import ResponseValidationError
from fastapi.middleware.asyncexitstack import AsyncExitStackMiddleware
from fastapi.routing import APIRoute, RouteContext
from pydantic import BaseModel
from starlette.datastructures import QueryParams
from starlette.types import ASGIApp

WHOLE_BODY = ""
"""The name under which `Inputs` holds the parsed JSON body."""
ASGI_SCOPE_KEYS_OF_ROUTING = ("starlette.exception_handlers", "route", "endpoint", "fastapi")
"""What FastAPI has added to a request's scope by the time that its route runs."""
_INPUT_PLACES = ("path", "query", "header", "body")
_SERIALIZATION_OPTIONS = ("include", "exclude", "by_alias", "exclude_unset", "exclude_defaults", "exclude_none")
_MISSING = object()

Inputs = Mapping[str, Mapping[str, Any]]
"""A request's raw values by place and name."""


class InvalidRouteInput(Exception):
    """The request has a missing or invalid value."""


class _Parameter(NamedTuple):
    name: str
    place: str
    key: str
    field: ModelField
    is_required: bool
    is_list: bool

    def read(self, inputs: Inputs) -> Any:
        values = inputs[self.place]
        value = values.get(self.key, _MISSING)
        if self.is_list and value is not _MISSING:
            assert isinstance(values, QueryParams)
            value = values.getlist(self.key)
        if value is _MISSING:
            if self.is_required:
                raise InvalidRouteInput
            return deepcopy(self.field.default)
        validated, errors = self.field.validate(value)
        if errors:
            raise InvalidRouteInput
        return validated


class _QueryModel(NamedTuple):
    """A model whose fields are the query's parameters."""

    name: str
    field: ModelField
    list_keys: frozenset[str]
    place: str = "query"

    def read(self, inputs: Inputs) -> Any:
        query = inputs[self.place]
        values = dict(query)
        for key in self.list_keys & values.keys():
            assert isinstance(query, QueryParams)
            values[key] = query.getlist(key)
        validated, errors = self.field.validate(values)
        if errors:
            raise InvalidRouteInput
        return validated


class RouteCall(NamedTuple):
    """The endpoint or one of its dependencies. `results` maps an argument to the earlier call that provides it."""

    function: Callable[..., Awaitable[Any]]
    parameters: list[_Parameter | _QueryModel]
    results: list[tuple[str, int]]
    request_argument: str | None
    response_argument: str | None


class RequestBody(NamedTuple):
    annotation: Any
    is_form: bool


def iter_dependencies(route: object) -> Iterator[object]:
    """Yield the callables of all of a route's dependencies, including nested ones. A plain Starlette route has none."""
    if dependant := getattr(route, "dependant", None):
        yield from (inner.call for inner in _iter_dependants(dependant) if inner is not dependant)


def find_request_body(route: object) -> RequestBody | None:
    field = getattr(route, "body_field", None)
    return RequestBody(field.field_info.annotation, isinstance(field.field_info, params.Form)) if field else None


def returns_json(route: RouteContext) -> bool:
    """True if the route declares a model for its response, as opposed to a file, a page or no content."""
    return (
        isinstance(route.original_route, APIRoute)
        and route.response_field is not None
        and isinstance(route.response_class, DefaultPlaceholder)
    )


def has_only_plain_calls(route: RouteContext) -> bool:
    """True for a route with async dependencies, plain parameters and at most one JSON body."""
    endpoint, *dependencies = _iter_dependants(route.dependant)
    return (
        all(map(_is_plain_call, (endpoint, *dependencies)))
        and not any(dependency.body_params for dependency in dependencies)
        and (route.body_field is None or endpoint.body_params == [route.body_field])
    )


def list_calls(route: RouteContext) -> list[RouteCall]:
    """Return the dependencies in the order in which FastAPI would call them, and then the endpoint."""
    calls: list[RouteCall] = []
    _add_call(calls, route.dependant)
    return calls


def build_response_serializer(route: RouteContext) -> Callable[[object], bytes]:
    """Return a function that validates the endpoint's result and turns it into JSON."""
    field: ModelField = route.response_field
    options = {option: getattr(route, f"response_model_{option}") for option in _SERIALIZATION_OPTIONS}

    def serialize(result: object) -> bytes:
        value, errors = field.validate(result, loc=("response",))
        if errors:
            raise ResponseValidationError(errors, body=result)
        return field.serialize_json(value, **options)

    return serialize


def replace_route_search(app: FastAPI, search: ASGIApp) -> None:
    """Make `search` receive every request that reaches the app's router."""
    cast("Any", app.router).middleware_stack = search


def get_route_search(app: FastAPI) -> ASGIApp:
    return app.router.middleware_stack


def add_request_cleanup(app: ASGIApp) -> ASGIApp:
    """Wrap an app that calls routes outside FastAPI's middleware. A route expects it, to close its uploaded files."""
    return AsyncExitStackMiddleware(app)


def _add_call(calls: list[RouteCall], dependant: Dependant) -> int:
    """List the call after its dependencies and return its position. Like FastAPI, call each function only once."""
    assert dependant.call
    positions = [(dependency.name, _add_call(calls, dependency)) for dependency in dependant.dependencies]
    functions = [call.function for call in calls]
    if dependant.call in functions:
        return functions.index(dependant.call)
    parameters = [
        _describe_parameter(place, field) for place in _INPUT_PLACES for field in getattr(dependant, f"{place}_params")
    ]
    results = [(name, position) for name, position in positions if name]
    calls.append(
        RouteCall(dependant.call, parameters, results, dependant.request_param_name, dependant.response_param_name)
    )
    return len(calls) - 1


def _iter_dependants(dependant: Dependant) -> Iterator[Dependant]:
    yield dependant
    for dependency in dependant.dependencies:
        yield from _iter_dependants(dependency)


def _is_plain_call(dependant: Dependant) -> bool:
    named_fields = [*dependant.path_params, *dependant.query_params, *dependant.header_params]
    special_needs = (
        dependant.cookie_params,
        dependant.background_tasks_param_name,
        dependant.http_connection_param_name,
        dependant.security_scopes_param_name,
        dependant.concurrency,
        not dependant.use_cache,
    )
    return (
        (iscoroutinefunction(dependant.call) or iscoroutinefunction(type(dependant.call).__call__))
        and not any(special_needs)
        and all(_is_scalar(f) or _is_list_in_query(f) or _list_query_model_fields(f) for f in named_fields)
        and not any(isinstance(field.field_info, params.Form) for field in dependant.body_params)
        and not any(field.field_info.validate_default for field in (*named_fields, *dependant.body_params))
    )


def _is_scalar(field: ModelField) -> bool:
    return field_annotation_is_scalar(field.field_info.annotation)


def _list_query_model_fields(field: ModelField) -> list[ModelField]:
    """Return a query model's fields. The list is empty for other parameters, and for a model with `extra="allow"`."""
    model = field.field_info.annotation
    if not (isinstance(field.field_info, params.Query) and isinstance(model, type) and issubclass(model, BaseModel)):
        return []
    return [] if model.model_config.get("extra") == "allow" else get_cached_model_fields(model)


def _is_list_in_query(field: ModelField) -> bool:
    return isinstance(field.field_info, params.Query) and field_annotation_is_sequence(field.field_info.annotation)


def _describe_parameter(place: str, field: ModelField) -> _Parameter | _QueryModel:
    if fields := _list_query_model_fields(field):
        lists = (f for f in fields if field_annotation_is_sequence(f.field_info.annotation))
        return _QueryModel(field.name, field, frozenset(map(get_validation_alias, lists)))
    key = WHOLE_BODY if place == "body" else get_validation_alias(field)
    return _Parameter(field.name, place, key, field, field.field_info.is_required(), _is_list_in_query(field))
