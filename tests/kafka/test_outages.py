"""No event is lost or duplicated when a broker freezes, dies or comes back empty, or when the database is
unavailable.
"""

import asyncio
import logging
import os
import shutil
import signal
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any
from uuid import UUID, uuid4

import asyncpg
import pytest
from aiokafka import AIOKafkaConsumer
from aiokafka.admin import AIOKafkaAdminClient
from aiokafka.errors import KafkaError

from deploy.kafka.broker import LocalKafkaBroker
from deploy.kafka.cluster import BrokerCluster
from deploy.kafka.jars import KafkaUnavailable
from deploy.postgres.embedded import EmbeddedPostgres
from shared.contracts.topics import BY_NAME
from shared.kernel.store.event_store import EventStore, NewEventRow
from shared.transport.cluster import KafkaCluster, cluster_id, create_topics
from shared.transport.dead_letters import DeadLetterCipher, list_dead_letters, retry_dead_letter
from tests.kafka.running import (
    KafkaLink,
    get_comparable_fields,
    run_loops,
    wait_for_copies,
    wait_for_dead_letters,
    wait_until,
)
from tests.kafka.sample_events import append_sample_events
from tests.support.variations import exhaustive_case

pytestmark = pytest.mark.server

CASE_EVENTS = ("ApplicationRegistered", "ExecutorAssigned", "ApplicationAdmitted")


@pytest.fixture(scope="module")
def broker(tmp_path_factory: pytest.TempPathFactory) -> Iterator[LocalKafkaBroker]:
    """Start a separate broker for this module, because its tests freeze, kill and wipe it."""
    with_data = LocalKafkaBroker(tmp_path_factory.mktemp("trouble"))
    try:
        with_data.start()
    except KafkaUnavailable as reason:
        pytest.fail(f"No broker to ill-treat: {reason}")
    yield with_data
    with_data.kill()


@pytest.fixture
async def own_link(
    broker: LocalKafkaBroker, cipher: DeadLetterCipher, quick_kafka_polling: None, sample_topics: None
) -> KafkaLink:
    if not broker.is_running:  # a failed test left it stopped
        broker.start()
    link = KafkaLink(KafkaCluster(broker.bootstrap_servers, prefix=f"{uuid4().hex[:8]}."), cipher)
    await create_topics(link.cluster, partitions=1)
    return link


async def assert_all_received(store: EventStore, rows: list[NewEventRow]) -> None:
    received_rows = await wait_for_copies(store, len(rows))
    assert sorted(get_comparable_fields(row) for row in received_rows) == sorted(
        get_comparable_fields(row) for row in rows
    )
    assert await list_dead_letters(store) == []


class TestFrozenBroker:
    async def test_relay_restarts_after_broker_freeze_and_delivers_once(
        self,
        intake: EventStore,
        commission: EventStore,
        own_link: KafkaLink,
        broker: LocalKafkaBroker,
        caplog: pytest.LogCaptureFixture,
    ) -> None:
        async def has_relay_failed() -> bool:
            return any(record.message == "relay-failed" for record in caplog.records)

        with caplog.at_level(logging.INFO, "reglament"):
            async with run_loops(own_link.relay(intake, ack_timeout_seconds=0.5), own_link.receive(commission)):
                rows = await append_sample_events(intake, *CASE_EVENTS)
                await wait_for_copies(commission, 3)
                os.kill(broker.pid, signal.SIGSTOP)
                rows += [row for _ in range(50) for row in await append_sample_events(intake, *CASE_EVENTS)]
                await wait_until(has_relay_failed)
                os.kill(broker.pid, signal.SIGCONT)
                await assert_all_received(commission, rows)


class TestBrokerOutage:
    @pytest.mark.parametrize("seconds", [0.5, exhaustive_case(5)])
    async def test_all_events_arrive_after_broker_outage(
        self, seconds: float, intake: EventStore, commission: EventStore, own_link: KafkaLink, broker: LocalKafkaBroker
    ) -> None:
        async with run_loops(own_link.relay(intake), own_link.receive(commission)):
            rows = await append_sample_events(intake, *CASE_EVENTS)
            # a receiver that has not started yet would fail, expecting its node to restart it
            await wait_for_copies(commission, 3)
            rows += [row for _ in range(20) for row in await append_sample_events(intake, *CASE_EVENTS)]
            broker.kill()
            rows += [row for _ in range(20) for row in await append_sample_events(intake, *CASE_EVENTS)]
            await asyncio.sleep(seconds)
            rows += [row for _ in range(20) for row in await append_sample_events(intake, *CASE_EVENTS)]
            broker.start()
            await assert_all_received(commission, rows)


class TestWipedBroker:
    @pytest.mark.exhaustive
    async def test_all_events_are_resent_to_wiped_broker_without_duplicates(
        self, intake: EventStore, commission: EventStore, own_link: KafkaLink, broker: LocalKafkaBroker
    ) -> None:
        async with run_loops(own_link.relay(intake), own_link.receive(commission)):
            rows = await append_sample_events(intake, *CASE_EVENTS)
            before = await wait_for_copies(commission, 3)
        broker.kill()
        shutil.rmtree(broker.root / "data")
        broker.start()
        await create_topics(own_link.cluster, partitions=1)
        async with run_loops(own_link.relay(intake), own_link.receive(commission)):
            rows += await append_sample_events(intake, "WithdrawalRequested")
            await assert_all_received(commission, rows)
        # There is one checkpoint per cluster id. The first three events kept their positions.
        assert await intake.pool.fetchval("select count(*) from cursors where name like 'kafka:%'") == 2
        assert [row.global_position for row in (await wait_for_copies(commission, 4))[:3]] == [
            row.global_position for row in before
        ]

    async def test_running_relay_resends_events_lost_with_the_broker(
        self, intake: EventStore, commission: EventStore, own_link: KafkaLink, broker: LocalKafkaBroker
    ) -> None:
        async def has_relayed() -> bool:
            return bool(await intake.pool.fetchval("select max(position) from cursors where name like 'kafka:%'"))

        async with run_loops(own_link.relay(intake)):
            rows = await append_sample_events(intake, *CASE_EVENTS)
            await wait_until(has_relayed)
            broker.kill()
            shutil.rmtree(broker.root / "data")
            broker.start()
            await create_topics(own_link.cluster, partitions=1)
            async with run_loops(own_link.receive(commission)):
                rows += await append_sample_events(intake, "WithdrawalRequested")
                await assert_all_received(commission, rows)


class TestMoveToAnotherCluster:
    async def test_dead_letters_can_be_retried_after_moving_clusters(
        self,
        intake: EventStore,
        commission: EventStore,
        own_link: KafkaLink,
        link: KafkaLink,
        monkeypatch: pytest.MonkeyPatch,
    ) -> None:
        with monkeypatch.context() as older:
            older.delitem(BY_NAME, "ApplicationAdmitted")
            async with run_loops(own_link.relay(intake), own_link.receive(commission)):
                rows = await append_sample_events(intake, *CASE_EVENTS)
                (old,) = await wait_for_dead_letters(commission, 1)
                await wait_for_copies(commission, 2)
            async with run_loops(link.relay(intake), link.receive(commission)):
                rows += await append_sample_events(intake, "WithdrawalRequested")
                (_, new) = await wait_for_dead_letters(commission, 2)
                await wait_for_copies(commission, 3)
        assert old.location.cluster != new.location.cluster == await cluster_id(link.cluster)
        for location in (old.location, new.location):  # the second retry changes nothing: the event is already stored
            await retry_dead_letter(commission, location, own_link.cipher)
        await assert_all_received(commission, rows)

    @pytest.mark.exhaustive
    async def test_dead_lettered_event_is_stored_when_new_cluster_redelivers_it(
        self,
        intake: EventStore,
        commission: EventStore,
        own_link: KafkaLink,
        link: KafkaLink,
        monkeypatch: pytest.MonkeyPatch,
    ) -> None:
        with monkeypatch.context() as older:
            older.delitem(BY_NAME, "ApplicationAdmitted")
            async with run_loops(own_link.relay(intake), own_link.receive(commission)):
                rows = await append_sample_events(intake, *CASE_EVENTS)
                (old,) = await wait_for_dead_letters(commission, 1)
        async with run_loops(link.relay(intake), link.receive(commission)):
            rows += await append_sample_events(intake, "WithdrawalRequested")
            await wait_for_copies(commission, 4)
        await retry_dead_letter(commission, old.location, own_link.cipher)
        await assert_all_received(commission, rows)


@pytest.fixture(scope="module")
def three_brokers(tmp_path_factory: pytest.TempPathFactory) -> Iterator[BrokerCluster]:
    with BrokerCluster(tmp_path_factory.mktemp("three"), 3, "password") as brokers:
        yield brokers
        for broker in range(3):  # a clean stop of three brokers is slow
            brokers.kill(broker)


async def count_brokers(cluster: KafkaCluster) -> int:
    """Return the number of brokers in the cluster's metadata, or 0 if no broker responds."""
    return len((await fetch_metadata(cluster, [])).get("brokers", []))


async def get_replica_counts(cluster: KafkaCluster) -> set[tuple[int, int]]:
    """Return the (assigned, in-sync) replica counts of our partitions, or an empty set if no broker responds."""
    topics = (await fetch_metadata(cluster, [cluster.prefix + name for name in BY_NAME])).get("topics", [])
    return {(len(p["replicas"]), len(p["isr"])) for topic in topics for p in topic["partitions"]}


async def fetch_metadata(cluster: KafkaCluster, topics: list[str]) -> dict[str, Any]:
    """Return the cluster's metadata, or an empty dict if the client picked the broker that is down."""
    admin = AIOKafkaAdminClient(**cluster.client_options)
    try:
        await admin.start()
        return dict((await admin._get_cluster_metadata(topics=topics)).to_object())
    except KafkaError:
        return {}
    finally:
        await admin.close()


@pytest.mark.exhaustive
class TestOneOfThreeBrokersDown:
    async def test_topics_get_three_replicas_and_dead_broker_catches_up_later(
        self, three_brokers: BrokerCluster
    ) -> None:
        async def has_two_brokers() -> bool:
            return await count_brokers(cluster) == 2

        async def has_two_replicas_in_sync() -> bool:
            return await get_replica_counts(cluster) == {(3, 2)}

        async def has_three_replicas_in_sync() -> bool:
            return await get_replica_counts(cluster) == {(3, 3)}

        cluster = KafkaCluster(three_brokers.bootstrap_servers, "admin", "password")
        three_brokers.kill(2)
        try:
            await wait_until(has_two_brokers)
            await create_topics(cluster, replication=3)
            await wait_until(has_two_replicas_in_sync)
        finally:
            three_brokers.restart_broker(2)
        await wait_until(has_three_replicas_in_sync)

    async def test_topic_creation_retries_if_the_dead_broker_is_asked(
        self, three_brokers: BrokerCluster, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        original_send, sent_requests = AIOKafkaAdminClient._send_to_controller, list[object]()

        async def send_first_to_dead_broker(admin: AIOKafkaAdminClient, request: object) -> object:
            sent_requests.append(request)
            return await (
                original_send(admin, request) if len(sent_requests) > 1 else admin._send_request_to_node(3, request)
            )

        monkeypatch.setattr(AIOKafkaAdminClient, "_send_to_controller", send_first_to_dead_broker)
        three_brokers.kill(2)  # the third broker, whose node id is 3
        try:
            await create_topics(
                KafkaCluster(three_brokers.bootstrap_servers, "admin", "password", prefix="asked."), partitions=1
            )
        finally:
            three_brokers.restart_broker(2)
        assert len(sent_requests) > 1


@pytest.mark.exhaustive
class TestLeaderKilled:
    async def test_all_events_arrive_in_order_when_leader_is_killed(
        self, intake: EventStore, commission: EventStore, cipher: DeadLetterCipher, three_brokers: BrokerCluster
    ) -> None:
        subject_id = uuid4()
        link = KafkaLink(KafkaCluster(three_brokers.bootstrap_servers, "admin", "password", prefix="led."), cipher)
        await create_topics(link.cluster, partitions=1, replication=3)
        async with run_loops(link.relay(intake), link.receive(commission)):
            rows: list[NewEventRow] = []
            for killed in range(3):  # one of them is the leader
                rows += await append_sample_events(
                    intake, *["ExecutorAssigned"] * 30, subject=subject_id, first_version=30 * killed + 1
                )
                three_brokers.kill(killed)
                rows += await append_sample_events(intake, *CASE_EVENTS)
                await wait_for_copies(commission, len(rows))
                three_brokers.launch_broker(killed)
            await assert_all_received(commission, rows)
        versions = [
            row.version for row in await wait_for_copies(commission, len(rows)) if row.subject == str(subject_id)
        ]
        assert versions == [*range(1, 91)]


@dataclass(frozen=True)
class Standby:
    """A copy of a store's state at one moment. Failing over to it loses everything that came later."""

    postgres: EmbeddedPostgres
    store: EventStore
    events: list[UUID]
    cursors: list[tuple[str, int]]

    @classmethod
    async def capture(cls, postgres: EmbeddedPostgres, store: EventStore) -> Standby:
        events = [row["id"] for row in await store.pool.fetch("select id from events")]
        cursors = await store.pool.fetch("select name, position from cursors")
        return cls(postgres, store, events, [tuple(row) for row in cursors])

    async def take_over(self) -> None:
        admin = await asyncpg.connect(
            self.postgres.build_database_dsn(await self.store.pool.fetchval("select current_database()"))
        )
        async with admin.transaction():
            await admin.execute("delete from events where id <> all($1)", self.events)
            await admin.execute("delete from cursors")
            await admin.executemany("insert into cursors(name, position) values($1, $2)", self.cursors)
        await admin.close()


class TestReceiverFailover:
    async def test_restarted_receiver_consumes_events_lost_in_failover(
        self, intake: EventStore, commission: EventStore, own_link: KafkaLink, postgres: EmbeddedPostgres
    ) -> None:
        async with run_loops(own_link.relay(intake)):
            async with run_loops(own_link.receive(commission)):
                rows = await append_sample_events(intake, *CASE_EVENTS)
                await wait_for_copies(commission, 3)
            standby = await Standby.capture(postgres, commission)
            async with run_loops(own_link.receive(commission)):
                rows += await append_sample_events(intake, *CASE_EVENTS)
                await wait_for_copies(commission, 6)
            await standby.take_over()
            async with run_loops(own_link.receive(commission)):
                await assert_all_received(commission, rows)

    async def test_running_receiver_detects_failover_and_consumes_again(
        self, intake: EventStore, commission: EventStore, own_link: KafkaLink, postgres: EmbeddedPostgres
    ) -> None:
        async with run_loops(own_link.relay(intake), own_link.receive(commission)):
            rows = await append_sample_events(intake, *CASE_EVENTS)
            await wait_for_copies(commission, 3)
            standby = await Standby.capture(postgres, commission)
            rows += await append_sample_events(intake, *CASE_EVENTS)
            await wait_for_copies(commission, 6)
            await standby.take_over()
            await assert_all_received(commission, rows)


class TestOffsetsCommittedByEarlierRelease:
    async def test_receiver_resumes_from_offsets_committed_to_kafka(
        self, intake: EventStore, commission: EventStore, own_link: KafkaLink
    ) -> None:
        topic = f"{own_link.cluster.prefix}ExecutorAssigned"
        async with run_loops(own_link.relay(intake)):
            await append_sample_events(intake, *["ExecutorAssigned"] * 2)
            group = f"{own_link.cluster.prefix}commission"
            async with AIOKafkaConsumer(
                topic, **own_link.cluster.client_options, group_id=group, auto_offset_reset="earliest"
            ) as old:
                await old.getone()
                await old.getone()
                await old.commit()
            async with run_loops(own_link.receive(commission)):
                rows = await append_sample_events(intake, "ExecutorAssigned")
                await assert_all_received(commission, rows)


class TestReceiverDatabaseOutage:
    async def test_all_events_arrive_after_database_outage(
        self,
        intake: EventStore,
        commission: EventStore,
        own_link: KafkaLink,
        postgres: EmbeddedPostgres,
        caplog: pytest.LogCaptureFixture,
    ) -> None:
        async def has_failed_twice() -> bool:
            return [record.message for record in caplog.records].count("receiving-failed") >= 2

        role = await commission.pool.fetchval("select current_user")
        admin = await asyncpg.connect(postgres.build_database_dsn("postgres"))
        with caplog.at_level(logging.INFO, "reglament"):
            async with run_loops(own_link.relay(intake), own_link.receive(commission)):
                rows = await append_sample_events(intake, *CASE_EVENTS)
                await wait_for_copies(commission, 3)
                await admin.execute(f"alter role {role} nologin")
                await admin.execute("select pg_terminate_backend(pid) from pg_stat_activity where usename = $1", role)
                rows += [row for _ in range(20) for row in await append_sample_events(intake, *CASE_EVENTS)]
                await wait_until(has_failed_twice)
                await admin.execute(f"alter role {role} login")
                await assert_all_received(commission, rows)
        await admin.close()
