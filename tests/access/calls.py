"""Calls an operation of the access matrix with a request that is built from its OpenAPI description."""

import asyncio
import json
import re
import zipfile
from collections.abc import Mapping
from io import BytesIO
from typing import Any, NamedTuple
from uuid import uuid4

import httpx
from websockets.asyncio.client import connect
from websockets.exceptions import ConnectionClosed

from reglament.client.client import Client
from shared.web.available_commands.example import build_example_from_schema, encode_request_body
from tests.access.matrix import Json, Operation
from tests.access.scenes import IBAN, Scene
from tests.documents.pdf_text import extract_pdf_text
from tests.journeys.installation import DRY_RUN_HEADERS
from tests.scoring.harness import audits_fact
from tests.support.waiting import TEST_TIMEOUT_SECONDS

UNUSED_ID = "00000000-0000-4000-8000-000000000000"
SCENE_PARAMETERS = {"application", "draft", "evaluation", "sitting", "entitlement", "account", "subject", "bin"}
SCENE_PARAMETERS |= {"provider", "body", "executor", "act", "digest", "step", "notice", "paper", "year", "confirmation"}
SCENE_PARAMETERS |= {"office", "complaint", "call", "package"}
"""An operation whose path has one of these runs only in the scenes that have it."""
DEFAULT_PARAMETERS = {"role": "executor", "of": "intake", "number": "1", "period": "2022"}
DEFAULT_PARAMETERS |= {"ordinal": "1", "position": "1", "diagram": "directory"}
DEFAULT_PARAMETERS |= {"since": "2015-01-01", "until": "2030-01-01"}
DEFAULT_PARAMETERS |= {"digest": "0" * 64, "status": "1"}
EXAMPLE_BY_FIELD: dict[str, Any] = {
    "iban": IBAN,
    "telephone": "+77005550100",
    "digest": "0" * 64,
    "scan": "0" * 64,
    "term": {"days": 1},
    "amount": "1.00",
    "sum": "1.00",
    "code": "identity",
    "document": "identity",
    "line": 1,
    "step": "register",
    "answers": {UNUSED_ID: "Answered"},
    "bin": "100140000003",
    "fact": audits_fact("areas", 3),
}
"""Values for the body fields whose schema has no example that passes validation."""


class Answer(NamedTuple):
    """A response with the text of its body. A WebSocket's close code 4403 counts as status 403, and so on."""

    status: int
    text: str

    @property
    def code(self) -> str:
        return str(json.loads(self.text).get("code")) if self.status >= 400 and self.text.startswith("{") else ""

    @property
    def denies_access(self) -> bool:
        return self.status in (401, 403, 404) or self.code == "not-member"

    @property
    def is_reasoned_refusal(self) -> bool:
        """True also if the object's state refused. An invalid request proves nothing: extend `EXAMPLE_BY_FIELD`."""
        return self.denies_access or (self.status in (409, 422) and self.code != "invalid-input")


def list_scene_parameters(operation: Operation) -> set[str]:
    return SCENE_PARAMETERS.intersection(re.findall(r"{(\w+)}", operation.path))


def fits_scene(operation: Operation, scene: Scene) -> bool:
    """Return whether the scene has the objects that the operation's path names."""
    if (operation.api == "scoring") != ("evaluation" in scene.parameters):
        return False
    named = list_scene_parameters(operation)
    return named <= scene.parameters.keys() and ("draft" in named or "draft" not in scene.parameters)


async def call_operation(
    url: str, operation: Operation, scene: Scene, client: Client, *, dry_run: bool = False
) -> Answer:
    address = _build_address(operation, scene)
    if operation.method == "WEBSOCKET":
        hello = {"application": scene.parameters["application"]} if operation.api == "cabinet" else {}
        return await _read_first_frame(url.replace("http", "ws") + address.path, {"token": client.token, **hello})
    content, media_type = _build_body(operation, scene)
    request = client.http.build_request(operation.method, address, content=content)
    return await send_as(client, request, media_type, dry_run=dry_run)


async def call_as_part_of_batch(operation: Operation, scene: Scene, client: Client) -> Answer:
    parts = {"path": str(_build_address(operation, scene))}
    request = client.http.build_request("GET", f"/api/{operation.api}/v1/reads", params=parts)
    [answer] = json.loads((await send_as(client, request, None)).text)
    return Answer(answer["status"], json.dumps(answer["body"], ensure_ascii=False))


def _build_address(operation: Operation, scene: Scene) -> httpx.URL:
    values = DEFAULT_PARAMETERS | scene.parameters | ({"name": "kz-2015"} if "/calendars/" in operation.path else {})
    path = f"/api/{operation.api}/v1" + re.sub(r"{(\w+)}", lambda name: values.get(name[1], UNUSED_ID), operation.path)
    required = [p["name"] for p in operation.description.get("parameters", ()) if p["in"] == "query" and p["required"]]
    query = {name: values.get(name, UNUSED_ID) for name in required} | _choose_filters(operation, scene)
    return httpx.URL(path, params=query or None)


async def send_as(client: Client, request: httpx.Request, media_type: str | None, *, dry_run: bool = False) -> Answer:
    """Send a copy of the request with this client's token."""
    headers = {
        "Idempotency-Key": str(uuid4()),
        **({"Authorization": f"Bearer {client.token}"} if client.token else {}),
        **({"Content-Type": media_type} if media_type else {}),
        **(DRY_RUN_HEADERS if dry_run else {}),
    }
    response = await client.http.request(request.method, request.url, content=await request.aread(), headers=headers)
    return Answer(response.status_code, _extract_text(response.content))


def _choose_filters(operation: Operation, scene: Scene) -> dict[str, str]:
    """Return the query parameters that have no usable default."""
    if operation.path == "/reads":
        return {"path": f"/api/{operation.api}/v1/health"}
    if operation.path.startswith("/comparison"):
        return {"body": scene.parameters["body"]}
    return {"of": UNUSED_ID} if operation.path == "/facts" else {}


def _build_body(operation: Operation, scene: Scene) -> tuple[bytes, str | None]:
    if "requestBody" not in operation.description:
        return b"", None
    media_type, content = next(iter(operation.description["requestBody"]["content"].items()))
    schema = _resolve_schema(content["schema"], operation.schemas, scene)
    return encode_request_body(build_example_from_schema(schema), schema, media_type)


def _resolve_schema(schema: Json, schemas: Mapping[str, Json], scene: Scene, field: str = "") -> Json:
    """Return the required part of a schema without references or alternatives, and with the scene's values."""
    if isinstance(EXAMPLE_BY_FIELD.get(field), dict):
        return {"const": EXAMPLE_BY_FIELD[field]}
    if "$ref" in schema:
        return _resolve_schema(schemas[schema["$ref"].rpartition("/")[2]], schemas, scene, field)
    if "sheets" in schema.get("properties", ()):
        return {"const": {"code": "identity", "sheets": 1}}
    if alternatives := schema.get("anyOf") or schema.get("oneOf"):
        return _resolve_schema(alternatives[0], schemas, scene, field)
    if "contentMediaType" in schema:
        return {"format": "file"}
    if "enum" in schema:
        return {"const": schema["enum"][0]}
    if "items" in schema:
        return {**schema, "items": _resolve_schema(schema["items"], schemas, scene, field.removesuffix("s"))}
    if "properties" in schema:
        discriminator = ["kind"] if "const" in schema["properties"].get("kind", ()) else []
        schema = {**schema, "required": list(dict.fromkeys((*schema.get("required", ()), *discriminator)))}
        required = {name: schema["properties"][name] for name in schema["required"]}
        return {**schema, "properties": {n: _resolve_schema(s, schemas, scene, n) for n, s in required.items()}}
    value = _choose_field_value(field, schema, scene)
    return schema if value is None else {"const": value}


def _choose_field_value(field: str, schema: Json, scene: Scene) -> Any:
    if field in ("sought", "who"):
        return scene.markers[3]  # the applicant's IIN
    if field == "provider" or schema.get("format") == "uuid":
        return scene.parameters.get(field)
    return EXAMPLE_BY_FIELD.get(field)


async def _read_first_frame(url: str, hello: Json) -> Answer:
    async with asyncio.timeout(TEST_TIMEOUT_SECONDS), connect(url, proxy=None, max_size=None) as socket:
        await socket.send(json.dumps(hello))
        try:
            return Answer(200, str(await socket.recv()))
        except ConnectionClosed:
            return Answer((socket.close_code or 4500) - 4000, socket.close_reason or "")


def _extract_text(content: bytes) -> str:
    """Return the text of a response, also of a PDF or a spreadsheet."""
    if content.startswith(b"%PDF"):
        return extract_pdf_text(content)
    if content.startswith(b"PK"):
        with zipfile.ZipFile(BytesIO(content)) as archive:
            return " ".join(archive.read(name).decode(errors="replace") for name in archive.namelist())
    return content.decode(errors="replace")
