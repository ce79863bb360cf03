"""Builds the AsyncAPI 3 document that describes all Kafka topics to subscribers.

The generated document is committed as `asyncapi.yaml`.
"""

from typing import Any

from shared.contracts.common import Contract
from shared.contracts.schema import file_name
from shared.contracts.topics import TOPICS, Topic
from shared.contracts.watermark import WATERMARKS, Watermark

SCHEMA_FORMAT = "application/schema+json;version=2020-12"
TEXT = {"type": "string"}
"""The JSON Schema of a string header."""
HEADERS = {
    "ce_specversion": {**TEXT, "const": "1.0"},
    "ce_id": {**TEXT, "format": "uuid", "description": "The event's id. A redelivered event has the same id."},
    "ce_subject": {**TEXT, "description": "The id of the event's subject. It is also the Kafka record key."},
    "ce_sequence": {
        **TEXT,
        "pattern": "^[1-9][0-9]*$",
        "description": "The event's number among its publisher's events about this subject. Compare it as an integer.",
    },
    "ce_reglamentorder": {
        **TEXT,
        "pattern": "^[0-9]{10}$",
        "description": "The same number as `ce_sequence`, with leading zeros, so that it can be sorted as text. "
        "Records published before this header was introduced do not have it.",
    },
    "ce_time": {**TEXT, "format": "date-time", "description": "When the event was recorded, in system time."},
    "content-type": {**TEXT, "const": "application/json"},
    "traceparent": {**TEXT, "description": "W3C trace context, if the event has one."},
    "reglament_meta": {**TEXT, "description": "JSON with the actor, the cause, and the event's hash in its stream."},
}
"""The JSON Schemas of the Kafka message headers, by header name."""


def asyncapi() -> dict[str, Any]:
    """Build the AsyncAPI document, with one channel, message and operation per event topic or watermark topic."""
    messages = {t.name: _build_event_message(t) for t in TOPICS} | {
        name: _build_watermark_message() for name in WATERMARKS
    }
    owners = {t.name: t.owner for t in TOPICS} | WATERMARKS
    required = sorted(HEADERS.keys() - {"traceparent", "ce_reglamentorder"})
    return {
        "asyncapi": "3.0.0",
        "info": {
            "title": "Reglament: integration events",
            "version": "1.0.0",
            "description": "Events about applications. They may arrive in any order and more than once. "
            "Sort them by publisher and sequence number to get the full history. Personal fields are encrypted.",
        },
        "defaultContentType": "application/json",
        "channels": {
            topic: _build_asyncapi_channel(topic, messages[topic]["name"], owner) for topic, owner in owners.items()
        },
        "operations": {f"publish.{topic}": _build_asyncapi_operation(topic, owner) for topic, owner in owners.items()},
        "components": {
            "messages": messages,
            "schemas": {"Headers": {"type": "object", "required": required, "properties": HEADERS}},
        },
    }


def _build_asyncapi_channel(topic: str, message: str, owner: str) -> dict[str, Any]:
    messages = {message: {"$ref": f"#/components/messages/{topic}"}}
    return {"address": topic, "messages": messages, "tags": [{"name": owner}]}


def _build_asyncapi_operation(topic: str, owner: str) -> dict[str, Any]:
    return {"action": "send", "channel": {"$ref": f"#/channels/{topic}"}, "summary": f"Published by {owner}."}


def _build_event_message(topic: Topic) -> dict[str, Any]:
    topic_headers = {"ce_source": {**TEXT, "const": topic.owner}, "ce_type": {**TEXT, "const": topic.ce_type}}
    return {
        "name": topic.fact.name(),
        "summary": _summary_from_docstring(topic.fact),
        "headers": {
            "allOf": [
                {"$ref": "#/components/schemas/Headers"},
                {"type": "object", "required": sorted(topic_headers), "properties": topic_headers},
            ]
        },
        "payload": {"schemaFormat": SCHEMA_FORMAT, "schema": {"$ref": f"schemas/{file_name(topic.fact)}"}},
    }


def _build_watermark_message() -> dict[str, Any]:
    payload = {"schemaFormat": SCHEMA_FORMAT, "schema": Watermark.model_json_schema(mode="validation")}
    return {"name": Watermark.__name__, "summary": _summary_from_docstring(Watermark), "payload": payload}


def _summary_from_docstring(contract: type[Contract]) -> str:
    return " ".join((contract.__doc__ or "").split())
