"""Tests of the AsyncAPI document that describes the Kafka topics."""

from typing import Any

import pytest
from faststream.specification.asyncapi.v3_0_0.schema import ApplicationSchema

from reglament.published import ASYNCAPI_FILE
from shared.contracts.schema import HERE
from shared.contracts.topics import TOPICS, Topic
from shared.texts.bundled_yaml import load_bundled_yaml


@pytest.fixture(scope="module")
def document() -> dict[str, Any]:
    parsed: dict[str, Any] = load_bundled_yaml(ASYNCAPI_FILE)
    return parsed


def test_document_is_valid_asyncapi_3(document: dict[str, Any]) -> None:
    assert ApplicationSchema.model_validate(document).asyncapi == "3.0.0"


def test_document_has_the_required_topics(document: dict[str, Any]) -> None:
    prescribed = {"ApplicationRegistered", "ProtocolApproved", "ContractSigned", "ApplicationWithdrawn.intake"}
    assert prescribed <= set(document["channels"])


@pytest.mark.parametrize("topic", TOPICS, ids=lambda t: t.name)
def test_every_topic_references_its_schema_file(topic: Topic, document: dict[str, Any]) -> None:
    operation = document["operations"][f"publish.{topic.name}"]
    channel = _resolve_reference(document, operation["channel"]["$ref"])
    message = _resolve_reference(document, channel["messages"][topic.fact.name()]["$ref"])
    assert channel["address"] == topic.name
    topic_headers = message["headers"]["allOf"][1]["properties"]
    assert topic_headers["ce_type"]["const"] == topic.ce_type
    assert topic_headers["ce_source"]["const"] == topic.owner
    assert (HERE / message["payload"]["schema"]["$ref"]).is_file()


def test_every_service_has_a_watermark_topic(document: dict[str, Any]) -> None:
    watermark_channels = {name for name in document["channels"] if name.startswith("watermark.")}
    assert watermark_channels == {
        "watermark.intake",
        "watermark.expertise",
        "watermark.commission",
        "watermark.notification",
        "watermark.scoring",
    }


def _resolve_reference(document: Any, reference: str) -> Any:
    for key in reference.removeprefix("#/").split("/"):
        document = document[key]
    return document
