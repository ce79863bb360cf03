"""Encoding events as Kafka records, and rejecting invalid records. These tests need no broker."""

import json
from collections.abc import Callable
from datetime import UTC, datetime

import pytest
from cloudevents.core.bindings.kafka import KafkaMessage, from_binary_event
from cloudevents.core.formats.json import JSONFormat

from shared.contracts.personal import Personal
from shared.contracts.schema import EXAMPLES
from shared.contracts.topics import TOPICS, Topic
from shared.kernel.store.event_store import NewEventRow
from shared.kernel.store.size_limit import MAX_EVENT_BYTES, check_event_size
from shared.refusal import RequestBodyTooLarge
from shared.transport.wire import InvalidKafkaRecord, KafkaRecord, decode_record, encode_event
from tests.kafka.poison import HARMLESS_MUTATIONS, POISON_KINDS, SUBJECT, build_valid_record, set_body_fields
from tests.kafka.sample_events import build_sample_event

TRACEPARENT = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01"


def get_receiving_service(topic: Topic) -> str:
    return "commission" if topic.owner == "intake" else "intake"


class TestEncodeEvent:
    def test_encoded_record_matches_the_golden_example(self) -> None:
        row = build_sample_event("intake", "ApplicationAdmitted", SUBJECT, 3)._replace(
            meta=json.dumps({"traceparent": TRACEPARENT})
        )
        record = encode_event("intake", row)
        assert record.topic == "ApplicationAdmitted"
        assert record.key == b"00000000-0000-0000-0000-000000000007"
        assert record.value == (EXAMPLES / "ApplicationAdmitted.v1.json").read_bytes()
        assert dict(record.headers) == {
            "ce_specversion": b"1.0",
            "ce_id": str(row.id).encode(),
            "ce_source": b"intake",
            "ce_type": b"reglament.intake.ApplicationAdmitted.v1",
            "ce_subject": b"00000000-0000-0000-0000-000000000007",
            "ce_sequence": b"3",
            "ce_reglamentorder": b"0000000003",
            "ce_time": b"2019-09-10T10:00:03.123457Z",
            "content-type": b"application/json",
            "traceparent": TRACEPARENT.encode(),
            "reglament_meta": row.meta.encode(),
        }

    def test_order_header_sorts_records_by_version(self) -> None:
        records = [
            encode_event("intake", build_sample_event("intake", "ApplicationAdmitted", SUBJECT, version))
            for version in (13, 2, 1)
        ]
        in_order = sorted(records, key=lambda record: dict(record.headers)["ce_reglamentorder"] or b"")
        assert [dict(record.headers)["ce_sequence"] for record in in_order] == [b"1", b"2", b"13"]

    def test_cloudevents_sdk_reads_the_encoded_record(self) -> None:
        row = build_sample_event("intake", "ApplicationAdmitted", SUBJECT, 3)
        record = encode_event("intake", row)
        event = from_binary_event(
            KafkaMessage(headers={n: v or b"" for n, v in record.headers}, key=record.key, value=record.value or b""),
            JSONFormat(),
        )
        assert event.get_id() == str(row.id)
        assert event.get_source() == "intake"
        assert event.get_type() == "reglament.intake.ApplicationAdmitted.v1"
        assert event.get_subject() == str(SUBJECT)
        assert event.get_time() == datetime(2019, 9, 10, 10, 0, 3, 123457, UTC)
        assert event.get_extension("sequence") == "3"
        assert event.get_datacontenttype() == "application/json"
        assert event.get_data() == json.loads(row.data)

    @pytest.mark.parametrize("topic", TOPICS, ids=lambda t: t.name)
    def test_every_event_type_survives_encode_and_decode(self, topic: Topic) -> None:
        row = build_sample_event(topic.owner, topic.fact.name(), SUBJECT, 1)
        assert decode_record(encode_event(topic.owner, row), get_receiving_service(topic)) == row._replace(
            origin=topic.owner
        )


class TestInvalidRecord:
    @pytest.mark.parametrize(("mutate", "reason"), POISON_KINDS.values(), ids=POISON_KINDS)
    def test_invalid_record_is_rejected_with_its_reason(
        self, mutate: Callable[[KafkaRecord], KafkaRecord], reason: str
    ) -> None:
        with pytest.raises(InvalidKafkaRecord) as refused:
            decode_record(mutate(build_valid_record()), "commission")
        assert str(refused.value) == reason

    def test_record_on_unknown_topic_is_rejected(self) -> None:
        with pytest.raises(InvalidKafkaRecord, match="no event type has this topic"):
            decode_record(build_valid_record()._replace(topic="ApplicationAdmired"), "commission")

    def test_unencrypted_personal_field_is_rejected(self) -> None:
        unencrypted = set_body_fields(reasons={"person": str(SUBJECT), "text": "said in the clear"})(
            build_valid_record("ApplicationRefused")
        )
        with pytest.raises(InvalidKafkaRecord, match=r"^the body isn't ApplicationRefused"):
            decode_record(unencrypted, "commission")

    def test_a_personal_field_without_its_person_is_refused(self) -> None:
        without_person = set_body_fields(reasons={"sealed": "c2VhbGVk"})(build_valid_record("ApplicationRefused"))
        with pytest.raises(InvalidKafkaRecord, match=r"^the body isn't ApplicationRefused"):
            decode_record(without_person, "commission")


class TestUnusualRecord:
    @pytest.mark.parametrize("mutate", HARMLESS_MUTATIONS.values(), ids=HARMLESS_MUTATIONS)
    def test_unusual_but_valid_record_is_accepted(self, mutate: Callable[[KafkaRecord], KafkaRecord]) -> None:
        record = mutate(build_valid_record())
        row = decode_record(record, "commission")
        assert isinstance(row, NewEventRow)
        assert row.data.encode() == record.value
        assert row.at == datetime(2019, 9, 10, 10, 0, 1, 123457, UTC)


class TestEventSizeLimit:
    def test_event_of_maximum_size_is_accepted(self) -> None:
        check_event_size("x" * MAX_EVENT_BYTES)

    def test_event_one_byte_over_the_limit_is_refused(self) -> None:
        # The last letter takes two bytes: 262,145 in all.
        with pytest.raises(RequestBodyTooLarge):
            check_event_size("x" * (MAX_EVENT_BYTES - 1) + "ң")


def test_event_body_validates_without_encryption_keys() -> None:
    """Only the body's structure is validated.

    A service without the person's key cannot read the field but accepts the event.
    """
    example = json.loads((EXAMPLES / "ApplicationRefused.v1.json").read_text())
    assert Personal.model_validate(example["reasons"]).text is None
