"""The services' current OpenAPI descriptions, and a check of responses against them."""

import json
import re
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from jsonschema_rs import Draft202012Validator

from shared.contracts.topics import SERVICES
from shared.web.problem import PROBLEM_MEDIA_TYPE

Json = dict[str, Any]

SERVICE_BY_API = {
    **{service: service for service in SERVICES},
    "cabinet": "notification",
    "agencies": "intake",
    "demonstration": "intake",
}
"""The service whose node each API needs, by the API's name in its path."""
API_PATH_PATTERN = re.compile(rf"/api/({'|'.join(SERVICE_BY_API)})/v1(/|$)")
DOCUMENTATION_PATH_PATTERN = re.compile(r"/api/\w+/v1/(openapi\.json|docs(/[\w.-]+)?)")
SCHEMA_REFERENCE_PATTERN = re.compile(r'"#/components/schemas/([^"/]+)')
LOCAL_TIME_PATTERN = r"\d\d:\d\d:\d\d(\.\d+)?"
LOCAL_FORMATS = {
    "time-local": lambda text: bool(re.fullmatch(LOCAL_TIME_PATTERN, text)),
    "date-time-local": lambda text: bool(re.fullmatch(rf"\d{{4}}-\d\d-\d\dT{LOCAL_TIME_PATTERN}", text)),
}
"""Formats from OpenAPI's registry that JSON Schema itself does not have."""
PROBLEM_CONTENT = {PROBLEM_MEDIA_TYPE: {"schema": {"$ref": "#/components/schemas/Problem"}}}
UNKNOWN_OPERATION_RESPONSES = {"4XX": {"content": PROBLEM_CONTENT}, "5XX": {"content": PROBLEM_CONTENT}}


@dataclass(frozen=True, slots=True)
class ReceivedResponse:
    """An HTTP response or, with the status 101, a WebSocket message. `body` is None if the client did not read it."""

    method: str
    path: str
    status: int
    media_type: str
    body: bytes | str | None


class ApiDescription:
    """An OpenAPI document. It compiles the schema of a response when it first checks such a response."""

    def __init__(self, document: Json) -> None:
        self.document = document
        self._validators: dict[str, Draft202012Validator] = {}
        self._paths = [
            (_compile_path_template(template), template)
            for template in sorted(document["paths"], key=lambda template: template.replace("{", "~"))
        ]
        """The path templates with their patterns. A fixed segment comes before a parameter in the same place."""

    def find_violations(self, response: ReceivedResponse) -> list[str]:
        """Return what the description does not allow in the response: its status, its media type or parts of its body."""
        template, responses = self._find_operation(response.method, response.path)
        label = f"{response.method} {template} {response.status}"
        described = responses.get(str(response.status)) or responses.get(f"{response.status // 100}XX")
        if described is None:
            return [f"{label}: the status is not described"]
        if "content" not in described:
            return [f"{label}: no body is described"] if response.body else []
        if response.media_type not in described["content"]:
            return [f"{label}: the media type {response.media_type!r} is not described"]
        if response.body is None or not response.media_type.endswith("json"):
            return []
        validator = self._get_validator(described["content"][response.media_type]["schema"])
        return [
            f"{label} /{'/'.join(map(str, error.instance_path))}: {error.message[:300]}"
            for error in validator.iter_errors(json.loads(response.body))
        ]

    def has_operation(self, method: str, path: str) -> bool:
        return self._find_operation(method, path)[1] is not UNKNOWN_OPERATION_RESPONSES

    def has_websocket(self, path: str) -> bool:
        return "101" in self._find_operation("GET", path)[1]

    def _find_operation(self, method: str, path: str) -> tuple[str, Json]:
        """Return the template and the responses of an operation. If there is no such operation, only errors are allowed."""
        key = "get" if method == "HEAD" else method.lower()
        for pattern, template in self._paths:
            if key in self.document["paths"][template] and pattern.fullmatch(path):
                return template, self.document["paths"][template][key]["responses"]
        return path, UNKNOWN_OPERATION_RESPONSES

    def _get_validator(self, schema: Json) -> Draft202012Validator:
        if (key := json.dumps(schema)) not in self._validators:
            self._validators[key] = compile_schema({**schema, "components": {"schemas": self._find_used_schemas(key)}})
        return self._validators[key]

    def _find_used_schemas(self, schema_json: str) -> Json:
        """Return the named schemas that a schema needs. With all of them, compiling would take many times as long."""
        used, waiting = {}, SCHEMA_REFERENCE_PATTERN.findall(schema_json)
        while waiting:
            if (name := waiting.pop()) not in used:
                used[name] = self.document["components"]["schemas"][name]
                waiting += SCHEMA_REFERENCE_PATTERN.findall(json.dumps(used[name]))
        return used


def compile_schema(schema: Json) -> Draft202012Validator:
    """Return a validator that also checks formats."""
    return Draft202012Validator(schema, validate_formats=True, formats=LOCAL_FORMATS)


@cache
def get_description(api: str) -> ApiDescription:
    """Return the current description of an API, such as `cabinet`. Building it needs no database. Do not modify it."""
    # Every test run loads this module, and importing all services takes seconds.
    from reglament.process_app import build_health_and_demo_app
    from reglament.service_apps import build_service_apps, import_service
    from reglament.storage.home import InstallationHome
    from shared.calendar.clock import SystemClock
    from shared.kernel.runtime.demonstration_clock import DemonstrationClock
    from shared.kernel.store.event_store import EventStore
    from shared.kernel.store.vault import DisabledKeyVault
    from tests.support.apis import borrow_routes

    service = SERVICE_BY_API[api]
    node = import_service(service).build(EventStore(service, ""), DisabledKeyVault(), SystemClock())
    with TemporaryDirectory() as folder:
        home = InstallationHome.open(Path(folder))
        app: Any = (
            build_health_and_demo_app(DemonstrationClock(None), home, node.check_readiness, home.issue_operator_token)
            if api == "demonstration"
            else borrow_routes(build_service_apps(node, home)[f"/api/{api}/v1"])
        )
        return ApiDescription(app.openapi())


def get_openapi_documents() -> dict[str, Json]:
    """Return the current OpenAPI documents by the API's name in its path."""
    return {api: get_description(api).document for api in SERVICE_BY_API}


def find_api(path: str) -> str | None:
    """Return the name of the API whose description covers this path, if any."""
    match = API_PATH_PATTERN.match(path)
    return match[1] if match and not DOCUMENTATION_PATH_PATTERN.fullmatch(path) else None


def _compile_path_template(template: str) -> re.Pattern[str]:
    """Return a pattern for the paths of a template. Only an office's code may hold a slash, as in `akim/shu`."""
    pattern = re.escape(template).replace(r"\{office\}", "[^/]+(?:/[^/]+)?")
    return re.compile(re.sub(r"\\\{\w+\\\}", "[^/]+", pattern))
