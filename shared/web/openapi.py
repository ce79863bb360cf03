"""The OpenAPI 3.1 description of a service: what its routes say of themselves, and what all of them have in common."""

from collections.abc import Iterable
from typing import Any

from fastapi import FastAPI
from fastapi.openapi.utils import get_openapi
from pydantic import BaseModel

from shared.contracts.schema_names import apply_pinned_names
from shared.texts.texts import problems
from shared.web.access import anyone
from shared.web.after import BEHIND
from shared.web.idempotency import KEY, TRIAL
from shared.web.legal_time import HEADER
from shared.web.overload import EXCEPTED
from shared.web.problem import MEDIA_TYPE, Problem
from shared.web.routes import routes_lacking

SCHEMAS = "#/components/schemas/{model}"
TEXT = {"type": "string"}
HEADERS: dict[str, dict[str, Any]] = {
    HEADER: {
        "description": "Legal time when it was answered. An installation for trying things out has a clock of its own",
        "schema": {"type": "string", "format": "date-time"},
    },
    "X-Correlation-Id": {
        "description": "Names this request in the log",
        "schema": {"type": "string", "format": "uuid"},
    },
    "ETag": {"description": 'The version shown, such as "7", as If-Match takes it', "schema": TEXT},
    "Content-Language": {
        "description": "The language of what is said to people",
        "schema": {"type": "string", "enum": ["kk", "ru", "en"]},
    },
    BEHIND: {"description": "`true`: what `after` names isn't in the answer yet", "schema": {"const": "true"}},
    "Retry-After": {"description": "Seconds after which it makes sense to ask again", "schema": {"type": "integer"}},
    "WWW-Authenticate": {"description": "With 401: what to log in by", "schema": TEXT},
    "Allow": {"description": "With 405: the methods that this address takes", "schema": TEXT},
}
OF_PROBLEMS = ("Content-Language", "Retry-After")
PROBLEMS = {
    "4XX": "Refused: the problem says why and what to do",
    "5XX": "Our fault, or the store doesn't answer",
}


def file(*media_types: str) -> dict[int | str, dict[str, Any]]:
    """For the `responses` of a route that answers with a file: of one of these types."""
    return {200: {"content": {kind: {"schema": {"type": "string", "format": "binary"}} for kind in media_types}}}


def describe(app: FastAPI) -> None:
    """From now on the app's description says what its routes don't say themselves. `app.state.messages`: what a WebSocket
    takes and sends, which has no place among the routes."""
    app.state.messages = ()

    def openapi() -> dict[str, Any]:
        if app.openapi_schema is None:
            found = get_openapi(
                title=app.title,
                version=app.version,
                routes=app.routes,
                openapi_version="3.1.0",
                servers=[{"url": "/"}],
            )
            _complete(found, set(routes_lacking(app, lambda call: call is anyone)), app.state.messages)
            app.openapi_schema = apply_pinned_names(found)
        return app.openapi_schema

    app.openapi = openapi  # type: ignore[method-assign]


def _complete(description: dict[str, Any], guarded: set[str], messages: Iterable[type[BaseModel]]) -> None:
    """`guarded`: the operations that take a log-in."""
    components = description.setdefault("components", {})
    schemas = components.setdefault("schemas", {})
    for unused in ("HTTPValidationError", "ValidationError"):
        schemas.pop(unused, None)
    models: tuple[type[BaseModel], ...] = (Problem, *messages)
    for model in models:
        own = model.model_json_schema(mode="serialization", ref_template=SCHEMAS)
        components["schemas"] = schemas = own.pop("$defs", {}) | {model.__name__: own} | schemas
    for name in ("Problem", "FieldProblem"):
        schemas[name]["properties"]["code"] |= {"type": "string", "enum": sorted(problems())}
    components["headers"] = HEADERS
    for path, operations in description["paths"].items():
        for method, operation in operations.items():
            if f"{method.upper()} {path}" not in guarded:
                operation["security"] = []
            for parameter in operation.get("parameters", ()):
                _tell(parameter)
            _answers(operation, schemas, has_version=method == "get", has_now=not path.endswith(EXCEPTED))


def _tell(parameter: dict[str, Any]) -> None:
    """Nobody can send null, and no command goes without its key: only one that is tried, where a key does no harm."""
    schema = parameter["schema"]
    forms = [form for form in schema.pop("anyOf", ()) if form != {"type": "null"}]
    schema |= forms[0] if len(forms) == 1 else {"anyOf": forms} if forms else {}
    parameter["required"] = parameter["required"] or parameter["name"] == KEY


def _answers(operation: dict[str, Any], schemas: dict[str, Any], *, has_version: bool, has_now: bool) -> None:
    """The problems that every operation may answer, and the headers of each answer."""
    asked = {parameter["name"] for parameter in operation.get("parameters", ())}
    answers = {status: answer for status, answer in operation["responses"].items() if status != "422"}
    always = ["X-Correlation-Id", *([HEADER] if has_now else [])]
    for answer in answers.values():
        names = [*always, *(["Content-Language"] if "accept-language" in asked else [])]
        names += [BEHIND] if "after" in asked else []
        names += ["ETag"] if has_version and _shows_version(answer, schemas) else []
        answer["headers"] = _headers(names)
    if TRIAL.lower() in asked:
        answers["204"] = {"description": "It was only tried, and would be taken", "headers": _headers(always)}
    for status, why in PROBLEMS.items():
        names = [*always, *OF_PROBLEMS, *(["WWW-Authenticate", "Allow"] if status == "4XX" else [])]
        content = {MEDIA_TYPE: {"schema": {"$ref": SCHEMAS.format(model="Problem")}}}
        answers[status] = {"description": why, "content": content, "headers": _headers(names)}
    operation["responses"] = answers


def _shows_version(answer: dict[str, Any], schemas: dict[str, Any]) -> bool:
    """A record is read with its version, which comes as ETag too."""
    shown = answer.get("content", {}).get("application/json", {}).get("schema", {}).get("$ref", "").split("/")[-1]
    return "version" in schemas.get(shown, {}).get("properties", {})


def _headers(names: Iterable[str]) -> dict[str, Any]:
    return {name: {"$ref": f"#/components/headers/{name}"} for name in names}
