"""Invalid records are dead-lettered with a reason while others continue.

They can be retried once the cause is fixed.
"""

from uuid import UUID, uuid4

import asyncpg
import pytest
from cryptography.exceptions import InvalidTag

from shared.contracts.topics import BY_NAME
from shared.kernel.store.event_store import EventAppendBatch, EventStore
from shared.refusal import NotFound
from shared.transport.cluster import cluster_id
from shared.transport.copying import copy_events_forever
from shared.transport.dead_letters import (
    DeadLetter,
    DeadLetterCipher,
    discard_dead_letter,
    list_dead_letters,
    load_dead_letter,
    retry_dead_letter,
)
from shared.transport.wire import InvalidKafkaRecord, KafkaRecord, encode_event
from tests.kafka.poison import POISON_KINDS, build_valid_record, send_undecodable
from tests.kafka.running import KafkaLink, get_comparable_fields, run_loops, wait_for_copies, wait_for_dead_letters
from tests.kafka.sample_events import append_sample_events, build_sample_event

TOPIC = "ApplicationAdmitted"


def get_reasons_by_offset(dead_letter_list: list[DeadLetter]) -> dict[int, str]:
    return {p.location.offset: p.reason for p in dead_letter_list}


class TestPoisonRecords:
    async def test_valid_records_pass_and_each_invalid_one_has_a_reason(
        self, commission: EventStore, link: KafkaLink
    ) -> None:
        records: list[KafkaRecord] = []
        for mutate, _ in POISON_KINDS.values():
            records += [mutate(build_valid_record()), build_valid_record(subject=uuid4())]
        await link.send(*records, partition=0)
        async with run_loops(link.receive(commission)):
            dead_letter_list = await wait_for_dead_letters(commission, len(POISON_KINDS))
            received_rows = await wait_for_copies(commission, len(POISON_KINDS))
        # Invalid and valid records alternate on one partition, so the invalid ones have even offsets.
        assert get_reasons_by_offset(dead_letter_list) == {
            2 * n: reason for n, (_, reason) in enumerate(POISON_KINDS.values())
        }
        assert {row.subject for row in received_rows} == {(r.key or b"").decode() for r in records[1::2]}

    async def test_dead_letter_keeps_the_record_as_received(self, commission: EventStore, link: KafkaLink) -> None:
        bad = POISON_KINDS["header not UTF-8"][0](build_valid_record())
        await link.send(bad, partition=2)
        async with run_loops(link.receive(commission)):
            (dead_letter,) = await wait_for_dead_letters(commission, 1)
        assert dead_letter.location == (await cluster_id(link.cluster), TOPIC, 2, 0)
        assert await load_dead_letter(commission, dead_letter.location, link.cipher) == bad

    async def test_dead_letter_is_unreadable_without_the_secret(self, commission: EventStore, link: KafkaLink) -> None:
        await link.send(POISON_KINDS["body not JSON"][0](build_valid_record())._replace(value=b"Name: A. B."))
        async with run_loops(link.receive(commission)):
            (dead_letter,) = await wait_for_dead_letters(commission, 1)
        assert b"Name" not in await commission.pool.fetchval("select raw from parked_records")
        with pytest.raises(InvalidTag):
            await load_dead_letter(commission, dead_letter.location, DeadLetterCipher(b"another secret"))


class TestUndecodableRecord:
    async def test_undecodable_record_is_dead_lettered_and_no_other_is_lost(
        self, commission: EventStore, link: KafkaLink
    ) -> None:
        for partition in range(3):
            await link.send(*[build_valid_record(subject=uuid4()) for _ in range(5)], partition=partition)
        await send_undecodable(link.cluster, TOPIC, partition=1)
        await link.send(*[build_valid_record(subject=uuid4()) for _ in range(5)], partition=1)
        async with run_loops(link.receive(commission)):
            (dead_letter,) = await wait_for_dead_letters(commission, 1)
            received_rows = await wait_for_copies(commission, 20)
        assert dead_letter.location[1:] == (TOPIC, 1, 5)
        assert len(received_rows) == 20
        assert dead_letter.has_content is False
        assert await load_dead_letter(commission, dead_letter.location, link.cipher) is None
        with pytest.raises(InvalidKafkaRecord, match="the record could not be read"):
            await retry_dead_letter(commission, dead_letter.location, link.cipher)


class TestConflictingEvent:
    async def test_second_event_at_same_version_is_dead_lettered_alone(
        self, commission: EventStore, link: KafkaLink
    ) -> None:
        first, forked = build_valid_record(version=2), build_valid_record(version=2)
        await link.send(first, forked, build_valid_record(version=3), partition=0)
        async with run_loops(link.receive(commission)):
            (dead_letter,) = await wait_for_dead_letters(commission, 1)
            received_rows = await wait_for_copies(commission, 2)
        assert dead_letter.reason == f"another event has the same stream version or id: intake:{UUID(int=7)}@2"
        assert [row.version for row in received_rows] == [2, 3]
        assert str(received_rows[0].id).encode() == dict(first.headers)["ce_id"]

    async def test_second_event_with_same_id_is_dead_lettered(self, commission: EventStore, link: KafkaLink) -> None:
        first = build_valid_record(version=1)
        same_id_record = build_valid_record(version=2)
        same_id_record = same_id_record._replace(headers=first.headers[:2] + same_id_record.headers[2:])
        await link.send(first, same_id_record, build_valid_record(version=3), partition=0)
        async with run_loops(link.receive(commission)):
            (dead_letter,) = await wait_for_dead_letters(commission, 1)
            received_rows = await wait_for_copies(commission, 2)
        assert dead_letter.reason == f"another event has the same stream version or id: intake:{UUID(int=7)}@2"
        assert [row.version for row in received_rows] == [1, 3]

    async def test_in_process_copy_dead_letters_conflicting_event(
        self, intake: EventStore, commission: EventStore, cipher: DeadLetterCipher
    ) -> None:
        subject_id = uuid4()
        (other,) = await append_sample_events(intake, TOPIC, subject=subject_id)
        forked = build_sample_event("intake", TOPIC, subject_id, 1)._replace(origin="intake")
        await commission.append(EventAppendBatch((forked,)))
        async with run_loops(copy_events_forever(intake, commission, cipher)):
            (dead_letter,) = await wait_for_dead_letters(commission, 1)
            rows = await append_sample_events(intake, TOPIC)
            received_rows = await wait_for_copies(commission, 2)
        assert dead_letter.reason == f"another event has the same stream version or id: intake:{subject_id}@1"
        assert await load_dead_letter(commission, dead_letter.location, cipher) == encode_event("intake", other)
        assert get_comparable_fields(received_rows[1]) == get_comparable_fields(rows[0])


class TestRetryDeadLetter:
    async def test_event_unknown_to_older_code_is_stored_on_retry(
        self, commission: EventStore, link: KafkaLink, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        with monkeypatch.context() as older:
            older.delitem(BY_NAME, TOPIC)
            record = build_valid_record()
            await link.send(record)
            async with run_loops(link.receive(commission)):
                (dead_letter,) = await wait_for_dead_letters(commission, 1)
        assert dead_letter.reason == "no event type has this topic"
        await retry_dead_letter(commission, dead_letter.location, link.cipher)
        (row,) = await wait_for_copies(commission, 1)
        assert encode_event("intake", row) == record
        assert await list_dead_letters(commission) == []

    async def test_conflicting_record_is_stored_on_retry_once_conflict_is_removed(
        self, intake: EventStore, commission: EventStore, cipher: DeadLetterCipher
    ) -> None:
        subject_id = uuid4()
        (other,) = await append_sample_events(intake, TOPIC, subject=subject_id)
        await commission.append(
            EventAppendBatch((build_sample_event("intake", TOPIC, subject_id, 1)._replace(origin="intake"),))
        )
        async with run_loops(copy_events_forever(intake, commission, cipher)):
            (dead_letter,) = await wait_for_dead_letters(commission, 1)
        with pytest.raises(InvalidKafkaRecord, match="another event has the same stream version or id"):
            await retry_dead_letter(commission, dead_letter.location, cipher)
        await _delete_conflicting_event(commission)
        await retry_dead_letter(commission, dead_letter.location, cipher)
        assert [get_comparable_fields(row) for row in await wait_for_copies(commission, 1)] == [
            get_comparable_fields(other)
        ]
        assert await list_dead_letters(commission) == []

    async def test_discarded_dead_letter_is_gone(self, commission: EventStore, link: KafkaLink) -> None:
        await link.send(POISON_KINDS["body empty"][0](build_valid_record()))
        async with run_loops(link.receive(commission)):
            (dead_letter,) = await wait_for_dead_letters(commission, 1)
        await discard_dead_letter(commission, dead_letter.location)
        assert await list_dead_letters(commission) == []
        with pytest.raises(NotFound):
            await retry_dead_letter(commission, dead_letter.location, link.cipher)
        with pytest.raises(NotFound):
            await discard_dead_letter(commission, dead_letter.location)


async def _delete_conflicting_event(store: EventStore) -> None:
    """Delete the conflicting event. Only the database's owner may do that."""
    name = await store.pool.fetchval("select current_user")
    connection = await asyncpg.connect(store.dsn.replace(f"//{name}@", f"//{name}_owner@"))
    try:
        await connection.execute("delete from events")
    finally:
        await connection.close()
