"""Serve a valid request to a JSON route without FastAPI's dependency solver, which inspects the route anew each time.

It answers only if all inputs are valid, and leaves every other request to FastAPI, so that errors and their order stay
FastAPI's.
"""

import json
from collections.abc import Mapping
from typing import Any

from fastapi import Request, Response
from fastapi.routing import RouteContext
from starlette.datastructures import Headers, QueryParams
from starlette.types import Receive, Scope

from shared.web.fastapi_internals import (
    WHOLE_BODY,
    Inputs,
    InvalidRouteInput,
    build_response_serializer,
    has_only_plain_calls,
    list_calls,
    returns_json,
)

JSON_MEDIA_TYPE = "application/json"


class DirectRoute:
    """A route whose dependencies are listed once, in the order in which FastAPI would call them."""

    def __init__(self, route: RouteContext) -> None:
        self._route = route
        self._calls = list_calls(route)
        self._places = {parameter.place for call in self._calls for parameter in call.parameters}
        self._status = route.status_code or 200
        self._serialize = build_response_serializer(route)

    @staticmethod
    def supports(route: RouteContext) -> bool:
        return returns_json(route) and has_only_plain_calls(route)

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

    def _read_inputs(self, scope: Scope, path_params: Mapping[str, Any]) -> Inputs:
        headers = Headers(scope=scope)
        inputs: dict[str, Mapping[str, Any]] = {"path": path_params, "header": headers}
        if "query" in self._places:
            inputs["query"] = QueryParams(scope["query_string"]) if scope["query_string"] else {}
        if "body" in self._places:
            if headers.get("content-type") != JSON_MEDIA_TYPE:
                raise InvalidRouteInput
            inputs["body"] = {WHOLE_BODY: json.loads(scope["state"]["body"])}
        return inputs

    def _build_response(self, result: object, draft: Response) -> Response:
        """Serialize the endpoint's result, with the status and headers that the calls have set on `draft`."""
        response = Response(self._serialize(result), draft.status_code, media_type=JSON_MEDIA_TYPE)
        response.raw_headers.extend(draft.raw_headers)
        return response
