"""One service's events reach another service's event store over a real Kafka."""

from dataclasses import replace
from uuid import uuid4

import pytest
from aiokafka.admin import AIOKafkaAdminClient

from shared.kernel.store.event_store import START_POSITION, EventStore
from shared.transport.cluster import KafkaCluster, cluster_id, create_topics
from shared.transport.wire import encode_event
from tests.kafka.running import KafkaLink, get_comparable_fields, run_loops, wait_for_copies, wait_until
from tests.kafka.sample_events import append_sample_events, build_sample_event

CASE_EVENTS = ("ApplicationRegistered", "ExecutorAssigned", "ApplicationAdmitted")
SELECT_WATERMARK_SQL = "select at from watermarks where source = 'intake'"


class TestEventDelivery:
    @pytest.mark.exhaustive
    async def test_commission_receives_intake_events_verbatim(
        self, intake: EventStore, commission: EventStore, link: KafkaLink
    ) -> None:
        rows = [row for _ in range(20) for row in await append_sample_events(intake, *CASE_EVENTS)]
        async with run_loops(link.relay(intake), link.receive(commission)):
            received_rows = await wait_for_copies(commission, len(rows))
        assert {get_comparable_fields(row) for row in received_rows} == {get_comparable_fields(row) for row in rows}
        assert {row.origin for row in received_rows} == {"intake"}

    async def test_domain_events_are_not_relayed(
        self, intake: EventStore, commission: EventStore, link: KafkaLink
    ) -> None:
        private = build_sample_event("intake", "ExecutorAssigned", uuid4(), 1)._replace(
            subject=None, stream="application:1"
        )
        async with run_loops(link.relay(intake), link.receive(commission)):
            await intake.pool.execute(
                "insert into events(id, stream, version, type, data, meta, at) values($1, $2, 1, $3, $4, $5, $6)",
                *(private.id, private.stream, private.type, private.data, private.meta, private.at),
            )
            rows = await append_sample_events(intake, *CASE_EVENTS)
            received_rows = await wait_for_copies(commission, len(rows))
        assert {row.id for row in received_rows} == {row.id for row in rows}

    async def test_events_flow_both_ways_and_none_is_echoed(
        self, intake: EventStore, commission: EventStore, link: KafkaLink
    ) -> None:
        subject_id = uuid4()
        async with run_loops(
            link.relay(intake), link.receive(intake), link.relay(commission), link.receive(commission)
        ):
            registered = await append_sample_events(intake, *CASE_EVENTS, subject=subject_id)
            await wait_for_copies(commission, 3)
            scheduled = await append_sample_events(commission, "ApplicationScheduled", subject=subject_id)
            at_intake = await wait_for_copies(intake, 1)
            last = await append_sample_events(intake, "WithdrawalRequested", subject=subject_id, first_version=4)
            at_commission = await wait_for_copies(commission, 4)
        assert [get_comparable_fields(row) for row in at_intake] == [get_comparable_fields(row) for row in scheduled]
        assert {get_comparable_fields(row) for row in at_commission} == {
            get_comparable_fields(row) for row in registered + last
        }

    @pytest.mark.exhaustive
    async def test_duplicate_record_is_stored_once(
        self, intake: EventStore, commission: EventStore, link: KafkaLink
    ) -> None:
        rows = await append_sample_events(intake, *CASE_EVENTS)
        await link.send(*[encode_event("intake", row) for row in rows * 2])
        await link.send(*[encode_event("intake", row) for row in rows])
        async with run_loops(link.receive(commission)):
            await link.send(encode_event("intake", build_sample_event("intake", "WithdrawalRequested", uuid4(), 1)))
            received_rows = await wait_for_copies(commission, 4)
        assert [row.type for row in received_rows].count("ApplicationAdmitted") == 1
        assert len(received_rows) == 4


class TestExistingTopics:
    async def test_creating_topics_again_keeps_their_partitions(self, link: KafkaLink) -> None:
        after = replace(link, cluster=replace(link.cluster, prefix=f"after.{link.cluster.prefix}"))
        await create_topics(link.cluster, partitions=7)
        await create_topics(after.cluster, partitions=1)
        await wait_until(lambda: _is_topic_visible(after, "ApplicationScheduled"))
        assert await _count_partitions(link, "ApplicationAdmitted") == 3


class TestWatermarks:
    @pytest.mark.exhaustive
    async def test_watermark_is_saved_after_the_sources_events_arrive(
        self, intake: EventStore, commission: EventStore, link: KafkaLink
    ) -> None:
        rows = await append_sample_events(intake, *CASE_EVENTS)
        async with run_loops(link.relay(intake), link.receive(commission)):
            await wait_until(lambda: _has_watermark(commission))
            received_rows = await commission.read_events_after_position(START_POSITION, "origin is not null")
        assert len(received_rows) == len(rows)

    async def test_watermark_is_saved_only_after_all_earlier_events_are_stored(
        self, intake: EventStore, commission: EventStore, link: KafkaLink
    ) -> None:
        rows = [row for _ in range(400) for row in await append_sample_events(intake, *CASE_EVENTS)]
        async with run_loops(link.relay(intake)):
            await wait_until(lambda: _is_relay_caught_up(intake, link.cluster))
        async with run_loops(link.relay(intake), link.receive(commission)):
            await wait_until(lambda: _has_watermark(commission))
            received_rows = await commission.read_events_after_position(START_POSITION, "origin is not null", 10_000)
        assert len(received_rows) == len(rows)


async def _has_watermark(store: EventStore) -> bool:
    return await store.pool.fetchval(SELECT_WATERMARK_SQL) is not None


async def _is_relay_caught_up(store: EventStore, cluster: KafkaCluster) -> bool:
    row = await store.pool.fetchrow("select * from cursors where name = $1", f"kafka:{await cluster_id(cluster)}")
    return row is not None and row.global_position == await store.get_head_position(
        "subject is not null and origin is null"
    )


async def _is_topic_visible(link: KafkaLink, topic: str) -> bool:
    """Return True once the broker lists the topic. New topics appear with a delay, in the order of creation."""
    return await _count_partitions(link, topic) > 0


async def _count_partitions(link: KafkaLink, topic: str) -> int:
    admin = AIOKafkaAdminClient(**link.cluster.client_options)
    await admin.start()
    try:
        (described,) = await admin.describe_topics([link.cluster.prefix + topic])
    finally:
        await admin.close()
    return len(described["partitions"])
