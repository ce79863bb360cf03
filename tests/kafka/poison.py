"""Invalid Kafka records. Each is a valid record with one defect, listed with the reason that the operator sees."""

import json
from collections.abc import Callable
from uuid import UUID

from aiokafka import AIOKafkaProducer
from aiokafka.record.default_records import _DefaultRecordBatchBuilderPy

from shared.kernel.store.size_limit import MAX_EVENT_BYTES
from shared.transport.cluster import KafkaCluster
from shared.transport.wire import KafkaRecord, encode_event
from tests.kafka.sample_events import build_sample_event

SUBJECT = UUID(int=7)
RecordMutation = Callable[[KafkaRecord], KafkaRecord]


def build_valid_record(name: str = "ApplicationAdmitted", subject: UUID = SUBJECT, version: int = 1) -> KafkaRecord:
    return encode_event("intake", build_sample_event("intake", name, subject, version))


def set_header(name: str, value: bytes | None) -> RecordMutation:
    return lambda r: r._replace(headers=tuple((n, value if n == name else v) for n, v in r.headers))


def remove_header(name: str) -> RecordMutation:
    return lambda r: r._replace(headers=tuple((n, v) for n, v in r.headers if n != name))


def add_header(name: str, value: bytes | None) -> RecordMutation:
    return lambda r: r._replace(headers=(*r.headers, (name, value)))


def set_body(text: bytes | None) -> RecordMutation:
    return lambda r: r._replace(value=text)


def set_body_fields(**fields: object) -> RecordMutation:
    """Return a mutation that changes these fields of the JSON body."""
    return lambda r: r._replace(value=json.dumps({**json.loads(r.value or b""), **fields}).encode())


def add_raw_body_field(extra: bytes) -> RecordMutation:
    """Return a mutation that adds one field to the body, with these raw bytes as its value."""
    return lambda r: r._replace(value=(r.value or b"").replace(b"{", b'{"more": ' + extra + b", ", 1))


POISON_KINDS: dict[str, tuple[RecordMutation, str]] = {
    "header not UTF-8": (set_header("ce_id", b"\xff\xfe"), "a header isn't UTF-8: ce_id"),
    "foreign header not UTF-8": (add_header("x-note", b"\xff"), "a header isn't UTF-8: other than ours"),
    "header null": (set_header("ce_time", None), "a header is null: ce_time"),
    "header missing": (remove_header("ce_type"), "headers are missing: ce_type"),
    "no headers": (
        lambda r: r._replace(headers=()),
        "headers are missing: ce_specversion, ce_id, ce_source, ce_type, ce_subject, ce_sequence, ce_time,"
        " content-type, reglament_meta",
    ),
    "header twice": (add_header("ce_id", b"5f0c7c1e-2d4a-4b57-9a60-000000000001"), "a header comes twice: ce_id"),
    "header with a NUL": (set_header("ce_source", b"in\x00take"), "a header holds a NUL: ce_source"),
    "other specification": (set_header("ce_specversion", b"0.3"), "ce_specversion isn't 1.0"),
    "other content": (set_header("content-type", b"application/avro"), "content-type isn't application/json"),
    "type unknown on the topic": (
        set_header("ce_type", b"reglament.intake.ApplicationRefused.v1"),
        "ce_type does not match the topic",
    ),
    "newer version on the old topic": (
        set_header("ce_type", b"reglament.intake.ApplicationAdmitted.v2"),
        "ce_type does not match the topic",
    ),
    "stream of another owner": (
        set_header("ce_source", b"notification"),
        "the stream does not belong to the topic's publisher",
    ),
    "stream of the receiver": (
        set_header("ce_source", b"commission"),
        "the stream does not belong to the topic's publisher",
    ),
    "key not the subject": (lambda r: r._replace(key=b"other"), "the key isn't the subject"),
    "key null": (lambda r: r._replace(key=None), "the key isn't the subject"),
    "id not a UUID": (set_header("ce_id", b"17"), "ce_id isn't a UUID"),
    "version zero": (set_header("ce_sequence", b"0"), "ce_sequence isn't a version"),
    "version with a sign": (set_header("ce_sequence", b"+1"), "ce_sequence isn't a version"),
    "version too high": (set_header("ce_sequence", b"2147483648"), "ce_sequence isn't a version"),
    "time not a time": (set_header("ce_time", b"yesterday"), "ce_time isn't an instant"),
    "time without offset": (set_header("ce_time", b"2019-09-10T10:00:00"), "ce_time has no offset"),
    "time before the calendar": (set_header("ce_time", b"0001-01-01T00:00:00+14:00"), "ce_time isn't an instant"),
    "meta not JSON": (set_header("reglament_meta", b"{"), "reglament_meta isn't JSON"),
    "meta not an object": (set_header("reglament_meta", b"[]"), "reglament_meta isn't a JSON object"),
    "no body": (set_body(None), "there is no body"),
    "body not UTF-8": (set_body(b'"\xff"'), "the body isn't UTF-8"),
    "body not JSON": (set_body(b"{'a': 1}"), "the body isn't JSON"),
    "body empty": (set_body(b""), "the body isn't JSON"),
    "body with NaN": (add_raw_body_field(b"NaN"), "the body isn't JSON"),
    "body with a NUL": (add_raw_body_field(rb'"\u0000"'), r"the body holds \u0000"),
    "body with half a character": (add_raw_body_field(rb'"\ud83d"'), "the body isn't JSON"),
    "body too deep": (add_raw_body_field(b"[" * 100_000 + b"]" * 100_000), "the body isn't JSON"),
    "body without a field": (
        set_body(b'{"moments": {}}'),
        "the body isn't ApplicationAdmitted: happened_at (missing)",
    ),
    "body with a wrong field": (
        set_body_fields(happened_at="Иванов"),
        "the body isn't ApplicationAdmitted: happened_at (datetime_from_date_parsing)",
    ),
    "body too large": (add_raw_body_field(b'"' + b"x" * MAX_EVENT_BYTES + b'"'), "the body is over 256 KB"),
}
"""Each way to break intake's ApplicationAdmitted record, and the reason with which commission rejects it."""


class _NotUtf8(str):
    """A header name that encodes to invalid UTF-8, as another program might write it."""

    __slots__ = ()

    def encode(self, *_: object) -> bytes:
        return b"\xff\xfe"


async def send_undecodable(cluster: KafkaCluster, topic: str, partition: int) -> None:
    """Send a record whose header name is not UTF-8. aiokafka's pure-Python batch builder can be made to write one."""
    async with AIOKafkaProducer(**cluster.client_options) as producer:
        batch = producer.create_batch()
        batch._builder = _DefaultRecordBatchBuilderPy(2, 0, 0, -1, -1, 0, 16384)
        batch.append(timestamp=None, key=b"k", value=b"{}", headers=[(_NotUtf8("x"), b"1")])
        await (await producer.send_batch(batch, cluster.prefix + topic, partition=partition))


HARMLESS_MUTATIONS: dict[str, RecordMutation] = {
    "a field that the reader doesn't know": set_body_fields(since_a_later_version=True),
    "a whole emoji": add_raw_body_field(rb'"\ud83d\ude00"'),
    "a backslash before u0000": add_raw_body_field(rb'"\\u0000"'),
    "a header of somebody between": add_header("x-hop", b"1"),
    "an offset other than UTC": set_header("ce_time", b"2019-09-10T16:00:01.123457+06:00"),
}
