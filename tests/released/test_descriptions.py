"""Programs written for the released interfaces, facts and formats of data go on working."""

import json
import re
from pathlib import Path
from typing import Any

import pytest
import yaml

from reglament.own_app import PREFIX, own_app
from reglament.published import ASYNCAPI, texts
from reglament.service_apps import BUILD, apps
from reglament.storage.home import Home
from shared.calendar.clock import SystemClock
from shared.contracts.schema import SCHEMAS
from shared.contracts.schema_names import PINNED_NAMES
from shared.contracts.topics import SERVICES
from shared.kernel.demonstration_clock import DemonstrationClock
from shared.kernel.log import Log
from shared.kernel.vault import NoVault
from tests.released.answers import uncorrected
from tests.released.narrowing import Comparison, Document, form, interface
from tests.released.releases import RELEASES, file_id, released_files

TODAY = {path.name: path for path in texts()}
LOST_BEFORE_PINNING = {
    "d7efafa": {
        *("Call", "FactShown", "Opening", "Page_Opening_", "PaperShown"),
        *("Procedure", "SignatureShown", "State", "StepShown"),
    }
}
"""Schema names that dd443b40 had already changed in some documents, before a test checked them. Do not add to this."""


@pytest.fixture(scope="module")
def described(tmp_path_factory: pytest.TempPathFactory) -> dict[str, Any]:
    """Today's OpenAPI documents by the name in their path; to be described a service needs no store."""
    home = Home.open(tmp_path_factory.mktemp("home"))
    nodes = [BUILD[service](Log(service, ""), NoVault(), SystemClock()) for service in SERVICES]
    found: dict[str, Any] = {prefix: app for node in nodes for prefix, app in apps(node, home).items()}
    found[PREFIX] = own_app(DemonstrationClock(None), home, nodes[0].readiness, home.operator_token)
    return {prefix.split("/")[2]: app.openapi() for prefix, app in found.items()}


@pytest.mark.parametrize("released", released_files("openapi/*.json"), ids=file_id)
def test_an_interface_takes_and_answers_what_it_did(released: Path, described: dict[str, Any]) -> None:
    found = interface(json.loads(released.read_text()), described[released.stem])
    assert uncorrected(released.parents[1], released.stem, found) == []


@pytest.mark.parametrize("released", released_files("openapi/*.json"), ids=file_id)
def test_released_schema_names_still_exist(released: Path, described: dict[str, Any]) -> None:
    """Generated clients name their classes after the schemas."""
    documents = json.loads(released.read_text()), described[released.stem]
    before, current = (set(document["components"]["schemas"]) for document in documents)
    assert before - current - LOST_BEFORE_PINNING.get(released.parents[1].name, set()) == set()


def operation_ids(document: dict[str, Any]) -> dict[str, str]:
    return {
        f"{method.upper()} {path}": operation["operationId"]
        for path, operations in document["paths"].items()
        for method, operation in operations.items()
    }


@pytest.mark.parametrize("released", released_files("openapi/*.json"), ids=file_id)
def test_released_operations_keep_their_ids(released: Path, described: dict[str, Any]) -> None:
    """Generated clients name their methods after the operation ids."""
    before, current = operation_ids(json.loads(released.read_text())), operation_ids(described[released.stem])
    assert {operation: current.get(operation) for operation in before} == before


def test_no_schema_name_depends_on_a_module_path(described: dict[str, Any]) -> None:
    names = {name for document in described.values() for name in document["components"]["schemas"]}
    with_module_path = {word for name in names for word in re.findall(r"\w*(?:services|shared)__\w+", name)}
    assert with_module_path <= set(PINNED_NAMES.values()), "Give the model a unique class name, or use @published_as"


@pytest.mark.parametrize("released", released_files("schemas/*.json"), ids=file_id)
def test_documents_of_before_are_still_taken(released: Path) -> None:
    """Facts that are stored and sent, and the data of regulations."""
    was, now = json.loads(released.read_text()), json.loads(TODAY[released.name].read_text())
    assert uncorrected(released.parents[1], released.stem, form(was, now, taken=True)) == []


@pytest.mark.parametrize("released", released_files("schemas/*.v*.json"), ids=file_id)
def test_other_agencies_still_read_the_facts(released: Path) -> None:
    was, now = json.loads(released.read_text()), json.loads((SCHEMAS / released.name).read_text())
    assert uncorrected(released.parents[1], released.stem, form(was, now, taken=False)) == []


@pytest.fixture(scope="module", params=RELEASES, ids=lambda release: release.name)
def release(request: pytest.FixtureRequest) -> Path:
    return request.param


@pytest.fixture(scope="module")
def topics(release: Path) -> tuple[Any, Any]:
    """The description of all topics, released and today's."""
    return yaml.safe_load((release / "asyncapi.yaml").read_text()), yaml.safe_load(ASYNCAPI.read_text())


def test_facts_come_on_the_same_topics(topics: tuple[Any, Any]) -> None:
    was, now = (document["channels"] for document in topics)
    assert {name: now.get(name) for name in was} == was


def test_records_have_the_headers_that_they_had(release: Path, topics: tuple[Any, Any]) -> None:
    was, now = (
        {n: m["headers"]["allOf"] for n, m in t["components"]["messages"].items() if "headers" in m} for t in topics
    )
    comparison = Comparison(Document(topics[0]), Document(topics[1]))
    found = [
        said
        for name, schemas in was.items()
        for before, today in zip(schemas, now[name], strict=True)
        for said in comparison.values(before, today, name, taken=False)
    ]
    assert uncorrected(release, "asyncapi", found) == []
