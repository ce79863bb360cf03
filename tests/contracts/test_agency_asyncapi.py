"""Tests of the AsyncAPI document that describes the agencies' feed."""

from typing import Any

import pytest
from faststream.specification.asyncapi.v3_0_0.schema import ApplicationSchema
from jsonschema import Draft7Validator

from shared.contracts.agency_events import EVENT_DATA_CLASSES, AgencyEventData
from shared.contracts.agency_events_asyncapi import AGENCY_ASYNCAPI_FILE
from shared.identity.agencies import AgencyRight
from shared.texts.bundled_yaml import load_bundled_yaml


@pytest.fixture(scope="module")
def document() -> dict[str, Any]:
    parsed: dict[str, Any] = load_bundled_yaml(AGENCY_ASYNCAPI_FILE)
    return parsed


def test_document_is_valid_asyncapi_3_with_three_ways_of_delivery(document: dict[str, Any]) -> None:
    assert ApplicationSchema.model_validate(document).asyncapi == "3.0.0"
    assert list(document["channels"]) == list(document["operations"]) == ["paging", "webhook", "kafka"]


@pytest.mark.parametrize("data", EVENT_DATA_CLASSES, ids=lambda data: data.name)
def test_every_event_has_an_example_that_fits_its_schema(data: type[AgencyEventData], document: dict[str, Any]) -> None:
    message = document["components"]["messages"][data.name]
    example, validator = message["examples"][0]["payload"], Draft7Validator(message["payload"])
    validator.validate(example)
    assert not validator.is_valid(example | {"data": {}})
    assert data.model_validate(example["data"]).model_dump(mode="json", exclude_unset=True) == example["data"]
    assert set(message["x-rights"]) <= set(AgencyRight)
    assert all(data.name in channel["messages"] for channel in document["channels"].values())
