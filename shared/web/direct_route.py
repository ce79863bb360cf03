"""Serve a valid request to a JSON route without FastAPI's dependency solver, which inspects the route anew each time.

This is the only module that reads FastAPI's `Dependant` and `ModelField`. It answers only if all inputs are valid, and
leaves every other request to FastAPI, so that errors and their order stay FastAPI's.
"""

import json
from collections.abc import Awaitable, Callable, Iterator, Mapping
from copy import deepcopy
from inspect import iscoroutinefunction
from typing import Any, NamedTuple

from fastapi import Request, Response, params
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
from fastapi.routing import APIRoute, RouteContext
from pydantic import BaseModel
from starlette.datastructures import Headers, QueryParams
from starlette.types import Receive, Scope

JSON_MEDIA_TYPE = "application/json"
_INPUT_PLACES = ("path", "query", "header", "body")
_WHOLE_BODY = ""
_MISSING = object()

_Inputs = Mapping[str, Mapping[str, Any]]
"""A request's raw values by place and name."""


class _InvalidInput(Exception):
    """The request has a missing or invalid value."""


class _Parameter(NamedTuple):
    name: str
    place: str
    key: str
    field: ModelField
    is_required: bool
    is_list: bool

    def read(self, inputs: _Inputs) -> Any:
        values = inputs[self.place]
        value = values.get(self.key, _MISSING)
        if self.is_list and value is not _MISSING:
            assert isinstance(values, QueryParams)
            value = values.getlist(self.key)
        if value is _MISSING:
            if self.is_required:
                raise _InvalidInput
            return deepcopy(self.field.default)
        validated, errors = self.field.validate(value)
        if errors:
            raise _InvalidInput
        return validated


class _QueryModel(NamedTuple):
    """A model whose fields are the query's parameters."""

    name: str
    field: ModelField
    list_keys: frozenset[str]
    place: str = "query"

    def read(self, inputs: _Inputs) -> Any:
        query = inputs[self.place]
        values = dict(query)
        for key in self.list_keys & values.keys():
            assert isinstance(query, QueryParams)
            values[key] = query.getlist(key)
        validated, errors = self.field.validate(values)
        if errors:
            raise _InvalidInput
        return validated


class _Call(NamedTuple):
    """The endpoint or one of its dependencies. `results` maps an argument to the earlier call that provides it."""

    function: Callable[..., Awaitable[Any]]
    parameters: list[_Parameter | _QueryModel]
    results: list[tuple[str, int]]
    request_argument: str | None
    response_argument: str | None


class DirectRoute:
    """A route whose dependencies are listed once, in the order in which FastAPI would call them."""

    def __init__(self, route: RouteContext) -> None:
        self._route = route
        self._calls: list[_Call] = []
        self._add_call(route.dependant)
        self._places = {parameter.place for call in self._calls for parameter in call.parameters}
        self._status = route.status_code or 200
        self._serialization_options = {
            option: getattr(route, f"response_model_{option}")
            for option in ("include", "exclude", "by_alias", "exclude_unset", "exclude_defaults", "exclude_none")
        }

    @staticmethod
    def supports(route: RouteContext) -> bool:
        """True for a JSON route with async dependencies, plain parameters and at most one JSON body."""
        return (
            returns_json(route)
            and all(map(_is_plain_call, _iter_dependants(route.dependant)))
            and not any(dependency.body_params for dependency in list(_iter_dependants(route.dependant))[1:])
            and (route.body_field is None or route.dependant.body_params == [route.body_field])
        )

    async def answer(self, scope: Scope, receive: Receive, path_values: dict[str, str]) -> Response | None:
        """Run the route and return its response. Return None, having done nothing, if FastAPI must answer."""
        convertors = self._route.param_convertors
        path_params = {name: convertors[name].convert(value) for name, value in path_values.items()}
        try:
            inputs = self._read_inputs(scope, path_params)
            arguments = [{p.name: p.read(inputs) for p in call.parameters} for call in self._calls]
        except Exception:  # A validator may raise anything, and FastAPI reports it only after the access check.
            return None
        scope.update(route=self._route.original_route, endpoint=self._route.endpoint, path_params=path_params)
        request, draft = Request(scope, receive), Response(status_code=self._status)
        draft.raw_headers.clear()
        results: list[Any] = []
        for call, values in zip(self._calls, arguments, strict=True):
            values.update((name, results[index]) for name, index in call.results)
            if call.request_argument:
                values[call.request_argument] = request
            if call.response_argument:
                values[call.response_argument] = draft
            results.append(await call.function(**values))
        return results[-1] if isinstance(results[-1], Response) else self._build_response(results[-1], draft)

    def _add_call(self, dependant: Dependant) -> int:
        """List the call after its dependencies and return its position. Like FastAPI, call each function only once."""
        assert dependant.call
        positions = [(dependency.name, self._add_call(dependency)) for dependency in dependant.dependencies]
        functions = [call.function for call in self._calls]
        if dependant.call in functions:
            return functions.index(dependant.call)
        parameters = [
            _describe_parameter(place, field)
            for place in _INPUT_PLACES
            for field in getattr(dependant, f"{place}_params")
        ]
        results = [(name, position) for name, position in positions if name]
        self._calls.append(
            _Call(dependant.call, parameters, results, dependant.request_param_name, dependant.response_param_name)
        )
        return len(self._calls) - 1

    def _read_inputs(self, scope: Scope, path_params: Mapping[str, Any]) -> _Inputs:
        headers = Headers(scope=scope)
        inputs: dict[str, Mapping[str, Any]] = {"path": path_params, "header": headers}
        if "query" in self._places:
            inputs["query"] = QueryParams(scope["query_string"]) if scope["query_string"] else {}
        if "body" in self._places:
            if headers.get("content-type") != JSON_MEDIA_TYPE:
                raise _InvalidInput
            inputs["body"] = {_WHOLE_BODY: json.loads(scope["state"]["body"])}
        return inputs

    def _build_response(self, result: object, draft: Response) -> Response:
        """Serialize the endpoint's result, with the status and headers that the calls have set on `draft`."""
        field = self._route.response_field
        value, errors = field.validate(result, loc=("response",))
        if errors:
            raise ResponseValidationError(errors, body=result)
        content = field.serialize_json(value, **self._serialization_options)
        response = Response(content, draft.status_code, media_type=JSON_MEDIA_TYPE)
        response.raw_headers.extend(draft.raw_headers)
        return response


def returns_json(route: RouteContext) -> bool:
    """True if the route declares a model for its response, as opposed to a file, a page or no content."""
    return (
        isinstance(route.original_route, APIRoute)
        and route.response_field is not None
        and isinstance(route.response_class, DefaultPlaceholder)
    )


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
    key = _WHOLE_BODY if place == "body" else get_validation_alias(field)
    return _Parameter(field.name, place, key, field, field.field_info.is_required(), _is_list_in_query(field))
