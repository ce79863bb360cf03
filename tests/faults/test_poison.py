"""Invalid Kafka records in a running system are dead-lettered with a reason.

The operator can view, retry or discard them.
"""

import json
from base64 import b64decode
from uuid import UUID, uuid4

import pytest
from aiokafka import AIOKafkaProducer

from reglament.client.client import Answered
from shared.transport.wire import KafkaRecord, encode_event
from tests.faults.in_process import InProcessSystem
from tests.kafka.poison import POISON_KINDS
from tests.kafka.sample_events import build_sample_event
from tests.support.waiting import eventually

TESTED_POISON_KINDS = ("body not JSON", "header not UTF-8", "type unknown on the topic", "stream of another owner")
PARKED_RECORDS_URL = "/api/commission/v1/records/parked"


def build_stray_record(subject: UUID | None = None) -> KafkaRecord:
    """Build a valid intake record about a case that no service knows."""
    return encode_event("intake", build_sample_event("intake", "ApplicationAdmitted", subject or uuid4(), 1))


async def send(system: InProcessSystem, *records: KafkaRecord) -> None:
    cluster = system.system.cluster
    assert cluster
    async with AIOKafkaProducer(**cluster.client_options) as producer:
        for topic, key, value, headers in records:
            await producer.send_and_wait(cluster.prefix + topic, value, key=key, headers=list(headers))


async def wait_for_parked_records(system: InProcessSystem, count: int) -> list[dict[str, object]]:
    async def has_enough() -> bool:
        return len(await system.list_parked_records("commission")) >= count

    await eventually(has_enough)
    return await system.list_parked_records("commission")


class TestPoisonInRunningSystem:
    async def test_poison_records_are_dead_lettered_while_the_case_continues(self, over_kafka: InProcessSystem) -> None:
        case = await over_kafka.play_acts("register")
        await send(over_kafka, *(POISON_KINDS[kind][0](build_stray_record()) for kind in TESTED_POISON_KINDS))
        await over_kafka.play_acts("check", "convene", driver=case)
        parked_records = await wait_for_parked_records(over_kafka, len(TESTED_POISON_KINDS))
        assert {p["reason"] for p in parked_records} == {POISON_KINDS[kind][1] for kind in TESTED_POISON_KINDS}
        assert {p["topic"] for p in parked_records} == {"ApplicationAdmitted"}
        assert case.sitting

        for record in parked_records:
            await over_kafka.operator.command(f"{PARKED_RECORDS_URL}/{record['record']}", method="DELETE")
        assert await over_kafka.list_parked_records("commission") == []

    async def test_operator_sees_raw_record_and_premature_retry_gives_the_reason(
        self, over_kafka: InProcessSystem
    ) -> None:
        await send(over_kafka, POISON_KINDS["body not JSON"][0](build_stray_record()))
        (dead_letter,) = await wait_for_parked_records(over_kafka, 1)
        record = f"{PARKED_RECORDS_URL}/{dead_letter['record']}"
        raw_record = await over_kafka.operator.get(record)
        assert b64decode(raw_record["value"]) == b"{'a': 1}"
        with pytest.raises(Answered) as answered:
            await over_kafka.operator.command(f"{record}/retry")
        assert answered.value.problem["code"] == "still-unfit"
        assert "the body isn't JSON" in json.dumps(answered.value.problem)
        assert len(await over_kafka.list_parked_records("commission")) == 1
        await over_kafka.operator.command(record, method="DELETE")

    async def test_retry_stores_the_record_after_the_fix(
        self, over_kafka: InProcessSystem, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        """The fix is code that knows the record's topic, which the older code did not."""
        store = over_kafka.system.nodes["commission"].store
        record = build_stray_record()
        with monkeypatch.context() as older:
            older.setattr("shared.transport.wire.BY_NAME", {})
            await send(over_kafka, record)
            (dead_letter,) = await wait_for_parked_records(over_kafka, 1)
        assert dead_letter["reason"] == "no event type has this topic"
        await over_kafka.operator.command(f"{PARKED_RECORDS_URL}/{dead_letter['record']}/retry")
        assert await over_kafka.list_parked_records("commission") == []
        (row,) = await store.read_integration_events_for_subjects([(record.key or b"").decode()])
        assert (row.data.encode(), row.type, row.origin) == (record.value, "ApplicationAdmitted", "intake")
