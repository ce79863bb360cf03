"""What the agencies' OpenAPI description says about OAuth, the events and the webhook."""

from typing import Any

import pytest
from fastapi.openapi.models import OpenAPI

from shared.contracts.agency_events import CLOUD_EVENT_MEDIA_TYPE
from shared.contracts.agency_events_asyncapi import AGENCY_ASYNCAPI_FILE
from shared.texts.bundled_yaml import load_bundled_yaml
from tests.support.api_description import compile_schema, get_description


@pytest.fixture(scope="module")
def document() -> dict[str, Any]:
    return get_description("agencies").document


def test_protected_routes_offer_the_client_credentials_flow(document: dict[str, Any]) -> None:
    OpenAPI.model_validate(document)
    token_url = document["components"]["securitySchemes"]["OAuth2"]["flows"]["clientCredentials"]["tokenUrl"]
    assert document["paths"][token_url]["post"]["security"] == []
    assert {"OAuth2": []} in document["paths"]["/api/agencies/v1/events"]["get"]["security"]


def test_type_of_an_event_decides_its_data_unless_it_is_a_later_one(document: dict[str, Any]) -> None:
    body = document["webhooks"]["event"]["post"]["requestBody"]["content"][CLOUD_EVENT_MEDIA_TYPE]["schema"]
    validator = compile_schema(body | {"components": document["components"]})
    for message in load_bundled_yaml(AGENCY_ASYNCAPI_FILE)["components"]["messages"].values():
        example = message["examples"][0]["payload"]
        validator.validate(example)
        validator.validate(example | {"data": example["data"] | {"later": 1}})
        validator.validate(example | {"type": f"{example['type']}0", "data": {}})
        assert not validator.is_valid(example | {"data": {}})
