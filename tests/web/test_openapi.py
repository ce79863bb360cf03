"""The OpenAPI descriptions match what the services do."""

import json
import re
from collections.abc import Iterator
from typing import Any

import pytest
from jsonschema import Draft202012Validator

from tests.support.api_description import get_openapi_documents

Json = dict[str, Any]


@pytest.fixture(scope="module")
def descriptions() -> Json:
    return {api: document for api, document in get_openapi_documents().items() if api != "demonstration"}


def iter_operations(descriptions_by_service: Json) -> Iterator[tuple[str, Json]]:
    for document in descriptions_by_service.values():
        for path, methods in document["paths"].items():
            yield from ((f"{method.upper()} {path}", operation) for method, operation in methods.items())


def is_valid_by_schema(document: Json, schema: str, value: object) -> bool:
    """Return True if the value is valid under this schema of the OpenAPI description."""
    root = {"$ref": f"#/components/schemas/{schema}", "components": document["components"]}
    return bool(Draft202012Validator(root).is_valid(value))


def test_idempotency_key_is_required_unless_the_route_has_a_dry_run(descriptions: Json) -> None:
    parameters = [{p["name"]: p for p in o.get("parameters", ())} for _, o in iter_operations(descriptions)]
    keys = [
        (named["idempotency-key"], "reglament-trial" in named) for named in parameters if "idempotency-key" in named
    ]
    assert len(keys) > 90
    assert {(key["required"], has_dry_run) for key, has_dry_run in keys} == {(True, False), (False, True)}
    assert all(key["schema"]["type"] == "string" for key, _ in keys)


def test_every_uploaded_file_is_described_as_binary(descriptions: Json) -> None:
    text = json.dumps([document["components"] for document in descriptions.values()])
    files = re.findall(r'{[^{}]*"contentMediaType": "application/octet-stream"[^{}]*}', text)
    assert len(files) > 10
    assert {json.loads(file).get("format") for file in files} == {"binary"}


@pytest.mark.parametrize("owner", ["", "/drafts/{draft}", "/applications/{application}"])
def test_upload_of_a_scan_is_described_with_its_digest(descriptions: Json, owner: str) -> None:
    document = descriptions["intake"]
    created = document["paths"][f"/api/intake/v1{owner}/documents"]["post"]["responses"]["201"]
    name = created["content"]["application/json"]["schema"]["$ref"].rpartition("/")[2]
    assert "digest" in document["components"]["schemas"][name]["required"]


def test_every_success_response_has_a_content_type(descriptions: Json) -> None:
    untyped = [
        name
        for name, operation in iter_operations(descriptions)
        for status, response in operation["responses"].items()
        if status in ("200", "201") and not response.get("content")
    ]
    assert untyped == []


def test_public_operations_require_no_login(descriptions: Json) -> None:
    public = {name for name, operation in iter_operations(descriptions) if operation["security"] == []}
    assert {"POST /api/intake/v1/sessions", "POST /api/intake/v1/accounts/claims"} <= public
    assert "GET /api/intake/v1/accounts/me" not in public


def test_versioned_record_is_documented_with_etag(descriptions: Json) -> None:
    read = descriptions["intake"]["paths"]["/api/intake/v1/applications/{application}"]["get"]["responses"]["200"]
    assert {"ETag", "Content-Language", "Reglament-Behind", "Reglament-Now"} <= set(read["headers"])


def test_error_and_status_codes_are_enumerated(descriptions: Json) -> None:
    schemas = descriptions["cabinet"]["components"]["schemas"]
    errors, statuses = (schemas[name]["properties"]["code"]["x-extensible-enum"] for name in ("Problem", "StatusShown"))
    assert {"stale", "key-needed", "not-your-provider"} <= set(errors)
    assert {"in-progress", "contract", "refused"} <= set(statuses)


def test_live_cabinet_websocket_messages_are_documented(descriptions: Json) -> None:
    document = descriptions["cabinet"]
    upgraded = document["paths"]["/api/cabinet/v1/live"]["get"]["responses"]["101"]
    assert "#/components/schemas/Frame" in json.dumps(upgraded)
    assert is_valid_by_schema(document, "Hello", {"token": "x"})
    assert not is_valid_by_schema(document, "Frame", {"application": "x", "version": 1, "cursor": "1", "state": {}})


@pytest.mark.parametrize(
    ("schema", "value", "taken"),
    [
        ("DocumentGiven", {"code": "identity", "sheets": 1}, True),
        ("DocumentGiven", {"code": "identity", "sheets": 1, "digest": None}, True),
        ("DocumentGiven", {"code": "identity"}, False),
        ("DocumentGiven", {"code": "identity", "sheets": 1, "digest": "0" * 64}, False),
        ("ExtendTerm", {"reason": "x", "action": "check", "term": {"working_days": 5}}, True),
        ("ExtendTerm", {"reason": "x", "action": "check", "term": {}}, False),
        ("SetPassword", {"password": "too short"}, False),
        ("ClaimAccount", {"number": "9001", "application": "x", "code": "x", "password": "long enough"}, False),
    ],
)
def test_request_schemas_reject_what_the_service_would_refuse(
    descriptions: Json, schema: str, value: object, taken: bool
) -> None:
    assert is_valid_by_schema(descriptions["intake"], schema, value) == taken


def test_every_route_with_a_body_states_its_size_limit(descriptions: Json) -> None:
    operations = {name: operation for name, operation in iter_operations(descriptions) if "requestBody" in operation}
    assert len(operations) > 100
    for name, operation in operations.items():
        is_json = "application/json" in operation["requestBody"]["content"]
        assert 0 < operation["x-max-body-bytes"] <= (1_000_000 if is_json else 60_000_000), name


def test_routes_without_a_login_take_a_few_kilobytes(descriptions: Json) -> None:
    limits = {name: o.get("x-max-body-bytes", 0) for name, o in iter_operations(descriptions) if o["security"] == []}
    assert {name: limit for name, limit in limits.items() if limit > 10_000} == {
        "POST /api/intake/v1/sessions/certificate": 215_000,  # A signature may have 100,000 characters.
        "POST /api/intake/v1/procedures/{act}/{procedure}/estimates": 200_000,  # A form may have 500 rows.
        "POST /api/intake/v1/papers/checks": 1_000_000,
        "POST /api/agencies/v1/token": 32_000,  # An ID token may carry a chain of certificates.
    }


def test_every_operation_declares_the_parameters_of_its_path() -> None:
    for document in get_openapi_documents().values():
        for path, operations in document["paths"].items():
            for operation in operations.values():
                declared = {p["name"] for p in operation.get("parameters", ()) if p["in"] == "path"}
                assert declared == set(re.findall(r"{(\w+)}", path)), path
