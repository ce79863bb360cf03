"""Tests that responses and events are described as open to later additions, and requests as strict."""

import json
from collections.abc import Iterator
from typing import Any

import pytest

from shared.contracts.open_schemas import CLOSED_LISTS, KNOWN_VALUES_KEY, open_schema
from shared.contracts.schema import SCHEMAS
from tests.support.api_description import compile_schema, get_description, get_openapi_documents

Json = dict[str, Any]

CLOSED_FIELDS = {
    "Applicant.kind",
    *("Count.outcome", "ResultShown.outcome", "ReportCorrected.outcome", "VerdictResponse.outcome", "Choice"),
    *("RankingRowResponse.outcome", "StandingResponse.outcome"),
    *("CommandShown.method", "FieldProblem.in", "Indicator-Output.better", "ProviderHours.week", "Way.answer"),
    "DiagramEdge.answer",
}
"""The fields of responses and events whose lists of values are closed, apart from languages. Clients may rely on it."""


def walk(part: Any, place: str, root: Json, seen: set[str]) -> Iterator[tuple[str, Json]]:
    """Yield every object in a part of a document and in what it refers to, with the name of its schema and field."""
    if isinstance(part, list):
        for item in part:
            yield from walk(item, place, root, seen)
    elif isinstance(part, dict):
        yield place, part
        if (reference := part.get("$ref", "")) and reference not in seen and "/headers/" not in reference:
            seen.add(reference)
            name = reference.rpartition("/")[2]
            yield from walk((root.get("$defs") or root["components"]["schemas"])[name], name, root, seen)
        for name, field in part.get("properties", {}).items():
            yield from walk(field, f"{place}.{name}", root, seen)
        for key in part.keys() - {"properties", "$defs", "examples", "default"}:
            yield from walk(part[key], place, root, seen)


def walk_operations(*keys: str) -> Iterator[tuple[str, Json]]:
    for document in get_openapi_documents().values():
        operations = [operation for methods in document["paths"].values() for operation in methods.values()]
        yield from walk([operation.get(key) for operation in operations for key in keys], "", document, set())


@pytest.fixture(scope="module")
def output_schemas() -> list[tuple[str, Json]]:
    events = [json.loads(path.read_text()) for path in SCHEMAS.iterdir()]
    return [*walk_operations("responses"), *(one for e in events for one in walk(e, e["title"], e, set()))]


def test_only_the_chosen_fields_have_closed_lists(output_schemas: list[tuple[str, Json]]) -> None:
    closed = {place: frozenset(schema["enum"]) for place, schema in output_schemas if "enum" in schema}
    fields = {place for place, values in closed.items() if values != {"kk", "ru", "en"}}
    assert fields == CLOSED_FIELDS, "A closed list can never gain a value. See CLOSED_LISTS."
    assert set(closed.values()) == CLOSED_LISTS


def test_only_the_tags_of_unions_are_constant(output_schemas: list[tuple[str, Json]]) -> None:
    constants = {place for place, schema in output_schemas if "const" in schema}
    events = get_description("agencies").document["components"]["schemas"]["KnownAgencyEvent"]["oneOf"]
    event_tags = {f"{event['$ref'].rpartition('/')[2]}.type" for event in events}
    assert {place.partition(".")[2] for place in constants - event_tags} == {"fact"}


def test_responses_and_events_may_gain_fields(output_schemas: list[tuple[str, Json]]) -> None:
    assert [place for place, schema in output_schemas if schema.get("additionalProperties") is False] == []


def test_request_bodies_have_no_open_lists() -> None:
    """The exception is a filter by the state of a case, because a region's procedures may add states."""
    assert [place for place, schema in walk_operations("requestBody") if KNOWN_VALUES_KEY in schema] == ["Search.state"]


@pytest.mark.parametrize("grant", [{"role": "ombudsman"}, {"role": "head", "until": "2030-01-01"}])
def test_model_of_both_requests_and_responses_is_open_only_in_responses(grant: Json) -> None:
    components = get_description("intake").document["components"]
    request, response = (
        compile_schema({"$ref": f"#/components/schemas/{name}", "components": components})
        for name in ("Grant", "Grant-Output")
    )
    assert (request.is_valid(grant), response.is_valid(grant)) == (False, True)


def test_fields_and_examples_that_look_like_keywords_are_left_alone() -> None:
    schema = {"properties": {"enum": {"type": "string"}, "const": {"enum": [1, 2]}}, "examples": [{"enum": ["a"]}]}
    assert open_schema(schema) == schema
