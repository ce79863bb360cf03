"""Build a service's OpenAPI 3.1 description from its routes, plus the headers and errors that all routes share."""

from collections.abc import Iterable, Sequence
from typing import Any

from fastapi import FastAPI
from fastapi.openapi.utils import get_openapi
from pydantic import BaseModel

from shared.contracts.open_schemas import map_schema
from shared.contracts.schema_names import apply_pinned_names
from shared.texts.texts import load_problem_texts
from shared.web.access import allow_anyone
from shared.web.body_limit import OPENAPI_MAX_BODY_BYTES_KEY, group_request_body_limits_by_method
from shared.web.idempotency import DRY_RUN_HEADER, IDEMPOTENCY_KEY_HEADER
from shared.web.legal_time import OFFICIAL_CLOCK_TIME_HEADER
from shared.web.load_shedding import HEALTH_AND_METRICS_PATHS
from shared.web.openapi_responses import allow_unknown_values_in_response_schemas
from shared.web.problem import PROBLEM_MEDIA_TYPE, Problem, RequestFieldError
from shared.web.read_your_writes import STALE_READ_HEADER
from shared.web.response_defaults import OUTDATED_TOKEN_HEADER
from shared.web.retired_errors import RETIRED_CODES
from shared.web.route_inspection import find_routes_without_dependency

SCHEMA_REF_TEMPLATE = "#/components/schemas/{model}"
STRING_SCHEMA = {"type": "string"}
RESPONSE_HEADERS: dict[str, dict[str, Any]] = {
    OFFICIAL_CLOCK_TIME_HEADER: {
        "description": "The legal time of the response. A demo installation has its own clock",
        "schema": {"type": "string", "format": "date-time"},
    },
    "X-Correlation-Id": {
        "description": "Identifies this request in the logs",
        "schema": {"type": "string", "format": "uuid"},
    },
    "ETag": {"description": 'The version of the record, such as "7", for use in If-Match', "schema": STRING_SCHEMA},
    "Content-Language": {
        "description": "The language of the human-readable texts",
        "schema": {"type": "string", "enum": ["kk", "ru", "en"]},
    },
    STALE_READ_HEADER: {
        "description": "The response does not include the `after` event yet",
        "schema": {"const": "true"},
    },
    OUTDATED_TOKEN_HEADER: {
        "description": "The access token names a role that was taken or a session that has ended. Refresh it",
        "schema": {"const": "true"},
    },
    "Retry-After": {"description": "Seconds to wait before retrying", "schema": {"type": "integer"}},
    "WWW-Authenticate": {"description": "With 401: the authentication scheme", "schema": STRING_SCHEMA},
    "Allow": {"description": "With 405: the methods that this URL accepts", "schema": STRING_SCHEMA},
}
ERROR_RESPONSE_HEADERS = ("Content-Language", "Retry-After")
ERROR_RESPONSE_DESCRIPTIONS = {
    "4XX": "Refused: the problem says why and what to do",
    "5XX": "A server error, or the database is unavailable",
}


def describe_file_response(*media_types: str) -> dict[int | str, dict[str, Any]]:
    """Return the OpenAPI `responses` of a route that returns a file in one of these media types."""
    return {200: {"content": {kind: {"schema": {"type": "string", "format": "binary"}} for kind in media_types}}}


def mark_file_as_binary(schema: dict[str, Any]) -> dict[str, Any]:
    """Add `format: binary` to an uploaded file's schema. Generators ignore the `contentMediaType` that FastAPI writes."""
    return {**schema, "format": "binary"} if schema.get("contentMediaType") == "application/octet-stream" else schema


def customize_openapi(app: FastAPI) -> None:
    """Make the app's OpenAPI description include the shared headers and errors.

    Put the models of WebSocket messages in `app.state.messages`, because no route declares them.
    """
    app.state.messages = ()

    def openapi() -> dict[str, Any]:
        if app.openapi_schema is None:
            description = get_openapi(
                title=app.title,
                version=app.version,
                description=app.description,
                routes=app.routes,
                openapi_version="3.1.0",
                servers=[{"url": "/"}],
            )
            _add_shared_schemas_headers_and_errors(
                description,
                set(find_routes_without_dependency(app, lambda call: call is allow_anyone)),
                app.state.messages,
            )
            _add_body_size_limits(description, app)
            app.openapi_schema = apply_pinned_names(description)
            allow_unknown_values_in_response_schemas(app.openapi_schema)
        return app.openapi_schema

    app.openapi = openapi  # type: ignore[method-assign]


def _add_body_size_limits(description: dict[str, Any], app: FastAPI) -> None:
    for method, routes in group_request_body_limits_by_method(app).items():
        for rules in routes:
            operation = description["paths"].get(rules.route.path_format, {}).get(method.lower(), {})
            if "requestBody" in operation:
                operation[OPENAPI_MAX_BODY_BYTES_KEY] = rules.max_bytes


def _add_shared_schemas_headers_and_errors(
    description: dict[str, Any], protected_operations: set[str], messages: Iterable[type[BaseModel]]
) -> None:
    """Add the shared schemas, headers and errors. `protected_operations` are those that require a login."""
    components = description.setdefault("components", {})
    schemas = components.setdefault("schemas", {})
    for unused in ("HTTPValidationError", "ValidationError"):
        schemas.pop(unused, None)
    models: tuple[type[BaseModel], ...] = (Problem, *messages)
    for model in models:
        model_schema = model.model_json_schema(mode="serialization", ref_template=SCHEMA_REF_TEMPLATE)
        components["schemas"] = schemas = model_schema.pop("$defs", {}) | {model.__name__: model_schema} | schemas
    for model in (Problem, RequestFieldError):
        code = schemas[model.__name__]["properties"]["code"]
        code |= {"type": "string", "enum": sorted([*load_problem_texts(), *RETIRED_CODES])}
        code.pop("default", None)  # a missing code is left out, and validators refuse null as a string's default
    schemas |= {name: map_schema(schema, mark_file_as_binary) for name, schema in schemas.items()}
    components["headers"] = RESPONSE_HEADERS
    for path, operations in description["paths"].items():
        for method, operation in operations.items():
            if f"{method.upper()} {path}" not in protected_operations:
                operation["security"] = []
            _normalize_parameters(operation.get("parameters", ()))
            _add_error_responses_and_headers(
                operation,
                schemas,
                has_version=method == "get",
                has_legal_time=not path.endswith(HEALTH_AND_METRICS_PATHS),
            )


def _normalize_parameters(parameters: Sequence[dict[str, Any]]) -> None:
    """Remove null from the types of an operation's parameters. Require Idempotency-Key if it has no dry run."""
    has_dry_run = any(parameter["name"] == DRY_RUN_HEADER.lower() for parameter in parameters)
    for parameter in parameters:
        schema = parameter["schema"]
        variants = [variant for variant in schema.pop("anyOf", ()) if variant != {"type": "null"}]
        schema |= variants[0] if len(variants) == 1 else {"anyOf": variants} if variants else {}
        if parameter["name"] == IDEMPOTENCY_KEY_HEADER:
            parameter["required"] = not has_dry_run


def _add_error_responses_and_headers(
    operation: dict[str, Any], schemas: dict[str, Any], *, has_version: bool, has_legal_time: bool
) -> None:
    """Add the error responses that every operation may return, and the headers of each response."""
    parameter_names = {parameter["name"] for parameter in operation.get("parameters", ())}
    responses = {status: response for status, response in operation["responses"].items() if status != "422"}
    common_headers = ["X-Correlation-Id", *([OFFICIAL_CLOCK_TIME_HEADER] if has_legal_time else [])]
    for response in responses.values():
        names = [*common_headers, *(["Content-Language"] if "accept-language" in parameter_names else [])]
        names += [STALE_READ_HEADER] if "after" in parameter_names else []
        names += ["ETag"] if has_version and _has_version_field(response, schemas) else []
        response["headers"] = _build_header_refs(names)
    if DRY_RUN_HEADER.lower() in parameter_names:
        responses["204"] = {
            "description": "Dry run: the command would be accepted",
            "headers": _build_header_refs(common_headers),
        }
    for status, description in ERROR_RESPONSE_DESCRIPTIONS.items():
        names = [*common_headers, *ERROR_RESPONSE_HEADERS, *(["WWW-Authenticate", "Allow"] if status == "4XX" else [])]
        content = {PROBLEM_MEDIA_TYPE: {"schema": {"$ref": SCHEMA_REF_TEMPLATE.format(model="Problem")}}}
        responses[status] = {"description": description, "content": content, "headers": _build_header_refs(names)}
    operation["responses"] = responses


def _has_version_field(response: dict[str, Any], schemas: dict[str, Any]) -> bool:
    """Return True if the response body has a `version` field, which is then also sent as ETag."""
    schema_name = (
        response.get("content", {}).get("application/json", {}).get("schema", {}).get("$ref", "").split("/")[-1]
    )
    return "version" in schemas.get(schema_name, {}).get("properties", {})


def _build_header_refs(names: Iterable[str]) -> dict[str, Any]:
    return {name: {"$ref": f"#/components/headers/{name}"} for name in names}
