"""Tests that clients of the released APIs, events and data formats keep working."""

import json
import re
from pathlib import Path
from typing import Any

import pytest
import yaml

from reglament.process_app import DEMO_API_PREFIX, build_health_and_demo_app
from reglament.published import ASYNCAPI_FILE, generate_schema_files
from reglament.service_apps import NODE_BUILDER_BY_SERVICE, build_service_apps
from reglament.storage.home import InstallationHome
from shared.calendar.clock import SystemClock
from shared.contracts.schema import SCHEMAS
from shared.contracts.schema_names import PINNED_NAMES
from shared.contracts.topics import SERVICES
from shared.kernel.runtime.demonstration_clock import DemonstrationClock
from shared.kernel.store.event_store import EventStore
from shared.kernel.store.vault import DisabledKeyVault
from tests.released.answers import unexplained_differences
from tests.released.breaking_changes import SchemaComparison, SchemaDocument, compare_json_schema, compare_openapi
from tests.released.releases import RELEASES, file_id, released_files

CURRENT_SCHEMA_PATHS = {path.name: path for path in generate_schema_files()}
LOST_BEFORE_PINNING = {
    "d7efafa": {
        *("Call", "FactShown", "Opening", "Page_Opening_", "PaperShown"),
        *("Procedure", "SignatureShown", "State", "StepShown"),
    }
}
"""Schema names that dd443b40 had already changed in some documents, before a test checked them. Do not add to this."""


@pytest.fixture(scope="module")
def current_openapi(tmp_path_factory: pytest.TempPathFactory) -> dict[str, Any]:
    """The current OpenAPI documents, by the service name in their path. Building them needs no database."""
    home = InstallationHome.open(tmp_path_factory.mktemp("home"))
    nodes = [
        NODE_BUILDER_BY_SERVICE[service](EventStore(service, ""), DisabledKeyVault(), SystemClock())
        for service in SERVICES
    ]
    app_by_prefix: dict[str, Any] = {
        prefix: app for node in nodes for prefix, app in build_service_apps(node, home).items()
    }
    app_by_prefix[DEMO_API_PREFIX] = build_health_and_demo_app(
        DemonstrationClock(None), home, nodes[0].check_readiness, home.issue_operator_token
    )
    return {prefix.split("/")[2]: app.openapi() for prefix, app in app_by_prefix.items()}


@pytest.mark.parametrize("released", released_files("openapi/*.json"), ids=file_id)
def test_api_has_no_breaking_changes(released: Path, current_openapi: dict[str, Any]) -> None:
    found = compare_openapi(json.loads(released.read_text()), current_openapi[released.stem])
    assert unexplained_differences(released.parents[1], released.stem, found) == []


@pytest.mark.parametrize("released", released_files("openapi/*.json"), ids=file_id)
def test_released_schema_names_still_exist(released: Path, current_openapi: dict[str, Any]) -> None:
    """Generated clients name their classes after the schemas."""
    documents = json.loads(released.read_text()), current_openapi[released.stem]
    before, current = (set(document["components"]["schemas"]) for document in documents)
    assert before - current - LOST_BEFORE_PINNING.get(released.parents[1].name, set()) == set()


def operation_ids(document: dict[str, Any]) -> dict[str, str]:
    return {
        f"{method.upper()} {path}": operation["operationId"]
        for path, operations in document["paths"].items()
        for method, operation in operations.items()
    }


@pytest.mark.parametrize("released", released_files("openapi/*.json"), ids=file_id)
def test_released_operations_keep_their_ids(released: Path, current_openapi: dict[str, Any]) -> None:
    """Generated clients name their methods after the operation ids."""
    before, current = operation_ids(json.loads(released.read_text())), operation_ids(current_openapi[released.stem])
    assert {operation: current.get(operation) for operation in before} == before


def test_no_schema_name_depends_on_a_module_path(current_openapi: dict[str, Any]) -> None:
    names = {name for document in current_openapi.values() for name in document["components"]["schemas"]}
    with_module_path = {word for name in names for word in re.findall(r"\w*(?:services|shared)__\w+", name)}
    assert with_module_path <= set(PINNED_NAMES.values()), "Give the model a unique class name, or use @published_as"


@pytest.mark.parametrize("released", released_files("schemas/*.json"), ids=file_id)
def test_data_valid_under_a_released_schema_is_still_accepted(released: Path) -> None:
    """This covers stored and published events, and regulation files."""
    was, now = json.loads(released.read_text()), json.loads(CURRENT_SCHEMA_PATHS[released.name].read_text())
    assert (
        unexplained_differences(released.parents[1], released.stem, compare_json_schema(was, now, is_input=True)) == []
    )


@pytest.mark.parametrize("released", released_files("schemas/*.v*.json"), ids=file_id)
def test_current_events_are_readable_with_the_released_schemas(released: Path) -> None:
    was, now = json.loads(released.read_text()), json.loads((SCHEMAS / released.name).read_text())
    assert (
        unexplained_differences(released.parents[1], released.stem, compare_json_schema(was, now, is_input=False)) == []
    )


@pytest.fixture(scope="module", params=RELEASES, ids=lambda release: release.name)
def release(request: pytest.FixtureRequest) -> Path:
    return request.param


@pytest.fixture(scope="module")
def asyncapi_documents(release: Path) -> tuple[Any, Any]:
    """The released and the current AsyncAPI document."""
    return yaml.safe_load((release / "asyncapi.yaml").read_text()), yaml.safe_load(ASYNCAPI_FILE.read_text())


def test_released_topics_are_unchanged(asyncapi_documents: tuple[Any, Any]) -> None:
    was, now = (document["channels"] for document in asyncapi_documents)
    assert {name: now.get(name) for name in was} == was


def test_kafka_records_keep_their_released_headers(release: Path, asyncapi_documents: tuple[Any, Any]) -> None:
    was, now = (
        {n: m["headers"]["allOf"] for n, m in t["components"]["messages"].items() if "headers" in m}
        for t in asyncapi_documents
    )
    comparison = SchemaComparison(SchemaDocument(asyncapi_documents[0]), SchemaDocument(asyncapi_documents[1]))
    problems = [
        problem
        for name, schemas in was.items()
        for before, today in zip(schemas, now[name], strict=True)
        for problem in comparison.compare_schemas(before, today, name, is_input=False)
    ]
    assert unexplained_differences(release, "asyncapi", problems) == []
