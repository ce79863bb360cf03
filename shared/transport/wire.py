"""The wire format of events: CloudEvents 1.0 in binary mode. The body is sent unchanged; the metadata goes in a header.

The reason for rejecting a record never quotes its content, which may be personal data.

Why: docs/decisions/0005-send-event-metadata-in-a-kafka-header.md
"""

import re
from collections.abc import Mapping
from datetime import UTC, datetime
from typing import Any, NamedTuple
from uuid import UUID

from pydantic import ValidationError
from pydantic_core import from_json

from shared.contracts.common import PublicFact, instant
from shared.contracts.topics import BY_NAME, topic_of
from shared.kernel.store.event_store import EventRow, NewEventRow
from shared.kernel.store.size_limit import MAX_EVENT_BYTES

EVENT_METADATA_HEADER = "reglament_meta"
SORTABLE_VERSION_HEADER = "ce_reglamentorder"
"""The Kafka header that repeats the event's stream version as zero-padded text.

CloudEvents expects a sequence to sort as text; our older `ce_sequence` header does not.
"""
REQUIRED_HEADERS = (
    "ce_specversion",
    "ce_id",
    "ce_source",
    "ce_type",
    "ce_subject",
    "ce_sequence",
    "ce_time",
    "content-type",
    EVENT_METADATA_HEADER,
)
ESCAPED_NUL_PATTERN = re.compile(r"(?<!\\)(?:\\\\)*\\u0000")
STREAM_VERSION_PATTERN = re.compile(r"[1-9][0-9]{0,9}", re.ASCII)
MAX_STREAM_VERSION = 2**31 - 1


class InvalidKafkaRecord(Exception):
    """A Kafka record that cannot be stored as an event. The message says why."""


class KafkaRecord(NamedTuple):
    """A Kafka record. `topic` does not include the installation's prefix."""

    topic: str
    key: bytes | None
    value: bytes | None
    headers: tuple[tuple[str, bytes | None], ...]


def encode_event(service: str, row: EventRow | NewEventRow) -> KafkaRecord:
    """Encode one of this service's integration events as a Kafka record. Raises KeyError if its type has no topic."""
    topic, key = topic_of(service, row.type, row.meta), (row.subject or "").encode()
    headers = [
        ("ce_specversion", b"1.0"),
        ("ce_id", str(row.id).encode()),
        ("ce_source", service.encode()),
        ("ce_type", topic.ce_type.encode()),
        ("ce_subject", key),
        ("ce_sequence", str(row.version).encode()),
        (SORTABLE_VERSION_HEADER, f"{row.version:010}".encode()),
        ("ce_time", instant(row.at).encode()),
        ("content-type", b"application/json"),
        (EVENT_METADATA_HEADER, row.meta.encode()),
    ]
    if traceparent := from_json(row.meta).get("traceparent"):
        headers.append(("traceparent", traceparent.encode()))
    return KafkaRecord(topic.name, key, row.data.encode(), tuple(headers))


def decode_record(record: KafkaRecord, service: str) -> NewEventRow:
    """Validate a Kafka record and return the event row that `service` stores, unchanged. Raises InvalidKafkaRecord."""
    topic = BY_NAME.get(record.topic)
    if topic is None:
        raise InvalidKafkaRecord("no event type has this topic")
    headers = _parse_headers(record)
    source, subject = headers["ce_source"], headers["ce_subject"]
    _require_valid_record(headers["ce_specversion"] == "1.0", "ce_specversion isn't 1.0")
    _require_valid_record(headers["content-type"] == "application/json", "content-type isn't application/json")
    _require_valid_record(source == topic.owner != service, "the stream does not belong to the topic's publisher")
    _require_valid_record(headers["ce_type"] == topic.ce_type, "ce_type does not match the topic")
    _require_valid_record(subject != "" and record.key == subject.encode(), "the key isn't the subject")
    row_id, version, at = _parse_event_id(headers), _parse_stream_version(headers), _parse_event_time(headers)
    data, meta = (
        _validate_record_body(record.value, topic.fact),
        _validate_event_metadata(headers[EVENT_METADATA_HEADER]),
    )
    return NewEventRow(row_id, f"{source}:{subject}", version, subject, topic.fact.name(), data, meta, at, source)


def _require_valid_record(condition: bool, reason: str) -> None:
    if not condition:
        raise InvalidKafkaRecord(reason)


def _parse_headers(record: KafkaRecord) -> dict[str, str]:
    headers: dict[str, str] = {}
    for name, value in record.headers:
        if value is None:
            raise _build_header_error("is null", name)
        if name in headers:
            raise _build_header_error("comes twice", name)
        if b"\0" in value:
            raise _build_header_error("holds a NUL", name)
        try:
            headers[name] = value.decode()
        except UnicodeDecodeError:
            raise _build_header_error("isn't UTF-8", name) from None
    if missing := [name for name in REQUIRED_HEADERS if name not in headers]:
        raise InvalidKafkaRecord(f"headers are missing: {', '.join(missing)}")
    return headers


def _build_header_error(problem: str, name: str) -> InvalidKafkaRecord:
    return InvalidKafkaRecord(f"a header {problem}: {name if name in REQUIRED_HEADERS else 'other than ours'}")


def _parse_event_id(headers: Mapping[str, str]) -> UUID:
    try:
        return UUID(headers["ce_id"])
    except ValueError:
        raise InvalidKafkaRecord("ce_id isn't a UUID") from None


def _parse_stream_version(headers: Mapping[str, str]) -> int:
    text = headers["ce_sequence"]
    _require_valid_record(
        STREAM_VERSION_PATTERN.fullmatch(text) is not None and int(text) <= MAX_STREAM_VERSION,
        "ce_sequence isn't a version",
    )
    return int(text)


def _parse_event_time(headers: Mapping[str, str]) -> datetime:
    try:
        at = datetime.fromisoformat(headers["ce_time"])
        _require_valid_record(at.tzinfo is not None, "ce_time has no offset")
        return at.astimezone(UTC)
    except ValueError, OverflowError:
        raise InvalidKafkaRecord("ce_time isn't an instant") from None


def _validate_record_body(value: bytes | None, event_class: type[PublicFact]) -> str:
    if value is None:
        raise InvalidKafkaRecord("there is no body")
    _require_valid_record(len(value) <= MAX_EVENT_BYTES, f"the body is over {MAX_EVENT_BYTES // 1024} KB")
    text = _decode_record_body(value)
    _parse_strict_json(text, "the body")
    try:
        event_class.model_validate_json(text)
    except ValidationError as error:
        invalid_fields = (f"{'.'.join(map(str, e['loc']))} ({e['type']})" for e in error.errors(include_input=False))
        raise InvalidKafkaRecord(f"the body isn't {event_class.name()}: {', '.join(invalid_fields)}"[:500]) from None
    except KeyError, ValueError, TypeError:
        raise InvalidKafkaRecord(f"the body isn't {event_class.name()}: a personal field") from None
    return text


def _validate_event_metadata(text: str) -> str:
    _require_valid_record(
        isinstance(_parse_strict_json(text, EVENT_METADATA_HEADER), dict),
        f"{EVENT_METADATA_HEADER} isn't a JSON object",
    )
    return text


def _decode_record_body(value: bytes) -> str:
    try:
        return value.decode()
    except UnicodeDecodeError:
        raise InvalidKafkaRecord("the body isn't UTF-8") from None


def _parse_strict_json(text: str, label: str) -> Any:
    """Parse JSON strictly: reject NaN, lone surrogates, deep nesting and NUL, which PostgreSQL's jsonb cannot store."""
    if r"\u0000" in text:  # cheap check first: the regex that counts backslashes is slow
        _require_valid_record(ESCAPED_NUL_PATTERN.search(text) is None, rf"{label} holds \u0000")
    try:
        return from_json(text, allow_inf_nan=False)
    except ValueError:
        raise InvalidKafkaRecord(f"{label} isn't JSON") from None
