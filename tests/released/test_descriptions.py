"""Tests that clients of the released APIs, events and data formats keep working."""

import copy
import gzip
import json
import re
from collections.abc import Iterator
from functools import cache
from pathlib import Path
from typing import Any

import pytest

from reglament.published import ASYNCAPI_FILE, generate_schema_files
from shared.contracts.agency_events_asyncapi import AGENCY_ASYNCAPI_FILE
from shared.contracts.schema_names import PINNED_NAMES
from shared.texts.bundled_yaml import load_bundled_yaml
from tests.released.answers import remove_absent_marks
from tests.released.breaking_changes import SchemaComparison, SchemaDocument, compare_json_schema, compare_openapi
from tests.released.corrections import assert_only_corrections_differ
from tests.released.releases import RELEASES, RELEASES_WITHOUT_OPEN_LISTS, file_id, optional_list, released_files
from tests.support.api_description import ApiDescription, ReceivedResponse, find_api, get_openapi_documents

LOST_BEFORE_PINNING = {
    "d7efafa": {
        *("Call", "FactShown", "Opening", "Page_Opening_", "PaperShown"),
        *("Procedure", "SignatureShown", "State", "StepShown"),
    }
}
"""Schema names that dd443b40 had already changed in some documents, before a test checked them. Do not add to this."""
UNRECORDED_FIELDS = {"CommandShown": {"form"}}
"""The fields that were left out of the recorded responses, by schema name."""


@pytest.fixture(scope="module")
def current_openapi() -> dict[str, Any]:
    return get_openapi_documents()


def find_lost_schema_names(release: Path, was: dict[str, Any], now: dict[str, Any]) -> Iterator[str]:
    """Generated clients name their classes after the schemas."""
    lost = was["components"]["schemas"].keys() - now["components"]["schemas"].keys()
    yield from (
        f"has no schema {name} any more" for name in sorted(lost - LOST_BEFORE_PINNING.get(release.name, set()))
    )


def operation_ids(document: dict[str, Any]) -> dict[str, str]:
    return {
        f"{method.upper()} {path}": operation["operationId"]
        for path, operations in document["paths"].items()
        for method, operation in operations.items()
    }


@pytest.mark.parametrize("released", released_files("openapi/*.json"), ids=file_id)
def test_released_operations_keep_their_ids(released: Path, current_openapi: dict[str, Any]) -> None:
    """Generated clients name their methods after the operation ids. A route that is gone is a breaking change below."""
    before, current = operation_ids(json.loads(released.read_text())), operation_ids(current_openapi[released.stem])
    assert {operation: current.get(operation, was) for operation, was in before.items()} == before


def test_no_schema_name_depends_on_a_module_path(current_openapi: dict[str, Any]) -> None:
    names = {name for document in current_openapi.values() for name in document["components"]["schemas"]}
    with_module_path = {word for name in names for word in re.findall(r"\w*(?:services|shared)__\w+", name)}
    assert with_module_path <= set(PINNED_NAMES.values()), "Give the model a unique class name, or use @published_as"


@pytest.fixture(scope="module", params=RELEASES, ids=lambda release: release.name)
def release(request: pytest.FixtureRequest) -> Path:
    return request.param


@pytest.fixture(scope="module")
def asyncapi_documents(release: Path) -> tuple[Any, Any]:
    """The released and the current AsyncAPI document."""
    return load_bundled_yaml(release / "asyncapi.yaml"), load_bundled_yaml(ASYNCAPI_FILE)


def test_released_topics_are_unchanged(asyncapi_documents: tuple[Any, Any]) -> None:
    was, now = (document["channels"] for document in asyncapi_documents)
    assert {name: now.get(name) for name in was} == was


def find_api_changes(release: Path) -> Iterator[str]:
    for path in sorted(release.glob("openapi/*.json")):
        was, now = json.loads(path.read_text()), get_openapi_documents()[path.stem]
        found = compare_openapi(was, now, may_open_lists=release.name in RELEASES_WITHOUT_OPEN_LISTS)
        yield from (f"{path.stem} {change}" for change in (*found, *find_lost_schema_names(release, was, now)))


@cache
def generate_schemas_by_name() -> dict[str, str]:
    return {path.name: text for path, text in generate_schema_files().items()}


def find_schema_changes(release: Path) -> Iterator[str]:
    """Yield why today's code could not read released events or regulations, or a released consumer today's events."""
    for path in sorted(release.glob("schemas/*.json")):
        was, now = json.loads(path.read_text()), json.loads(generate_schemas_by_name()[path.name])
        found = compare_json_schema(was, now, is_input=True)
        if path.match("*.v*.json"):
            may_open_lists = release.name in RELEASES_WITHOUT_OPEN_LISTS
            found += compare_json_schema(was, now, is_input=False, may_open_lists=may_open_lists)
        yield from (f"{path.stem} {change}" for change in found)


def find_kafka_header_changes(asyncapi_documents: tuple[Any, Any]) -> Iterator[str]:
    was, now = (
        {n: m["headers"]["allOf"] for n, m in t["components"]["messages"].items() if "headers" in m}
        for t in asyncapi_documents
    )
    comparison = SchemaComparison(SchemaDocument(asyncapi_documents[0]), SchemaDocument(asyncapi_documents[1]))
    for name, schemas in was.items():
        for before, today in zip(schemas, now[name], strict=True):
            yield from comparison.compare_schemas(before, today, f"asyncapi {name}", is_input=False)


def find_agency_event_changes(was: Any, now: Any) -> Iterator[str]:
    for name, channel in was["channels"].items():
        today = now["channels"][name]
        if today["address"] != channel["address"]:
            yield f"{name} has another address"
        yield from (f"{name} lacks {message}" for message in channel["messages"] if message not in today["messages"])
    comparison = SchemaComparison(SchemaDocument(was), SchemaDocument(now))
    for name, message in was["components"]["messages"].items():
        today = now["components"]["messages"][name]
        yield from (f"{name} has lost the right {one}" for one in message["x-rights"] if one not in today["x-rights"])
        yield from comparison.compare_schemas(message["payload"], today["payload"], name, is_input=False)


def test_breaking_changes_of_an_agency_event_are_found() -> None:
    was = load_bundled_yaml(AGENCY_ASYNCAPI_FILE)
    now = copy.deepcopy(was)
    message = now["components"]["messages"]["case.registered"]
    del now["channels"]["webhook"]["messages"]["case.ended"], message["payload"]["properties"]["subject"]
    message["x-rights"].remove("cases")
    assert set(find_agency_event_changes(was, now)) >= {
        "webhook lacks case.ended",
        "case.registered has lost the right cases",
        "case.registered.subject is gone",
    }


def test_descriptions_have_no_breaking_changes(release: Path, asyncapi_documents: tuple[Any, Any]) -> None:
    found = [*find_api_changes(release), *find_schema_changes(release), *find_kafka_header_changes(asyncapi_documents)]
    for path in release.glob("agency_events.asyncapi.yaml"):
        found += find_agency_event_changes(load_bundled_yaml(path), load_bundled_yaml(AGENCY_ASYNCAPI_FILE))
    assert_only_corrections_differ(release, "descriptions", found)


def test_recorded_responses_fit_the_current_descriptions(release: Path) -> None:
    """The release returned these responses, so the descriptions must allow them. Later fields may be missing.

    A route that is gone is a breaking change above.
    """
    violations = []
    marks = optional_list(release / "line_marks.json")
    for line in gzip.decompress((release / "answers.jsonl.gz").read_bytes()).splitlines():
        _, url, _, status, media_type, content = json.loads(line)
        path = url.partition("?")[0]
        if not (api := find_api(path)):
            continue
        description = load_description_without_later_fields(api, release)
        if description.has_operation("GET", path) or not load_released_description(api, release).has_operation(
            "GET", path
        ):
            content = remove_absent_marks(path, content, marks)
            # A time that depends on the running clock is recorded as "(any)".
            body = json.dumps(content).replace('"(any)"', '"2026-05-20T00:00:00Z"')
            response = ReceivedResponse("GET", path, status, media_type, body)
            violations += description.find_violations(response)
    assert violations == []


@cache
def load_released_description(api: str, release: Path) -> ApiDescription:
    return ApiDescription(json.loads((release / "openapi" / f"{api}.json").read_text()))


@cache
def load_description_without_later_fields(api: str, release: Path) -> ApiDescription:
    """Return the current description, in which a field is required only if the release required it too."""
    was = load_released_description(api, release).document["components"]["schemas"]
    document = copy.deepcopy(get_openapi_documents()[api])
    for name, schema in document["components"]["schemas"].items():
        released = was.get(name) or was.get(name.removesuffix("-Output"), {})
        required = set(schema.get("required", ())) & set(released.get("required", ()))
        schema["required"] = sorted(required - UNRECORDED_FIELDS.get(name, set()))
    return ApiDescription(document)
