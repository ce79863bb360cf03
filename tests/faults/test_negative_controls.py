"""Negative controls: remove each safeguard in turn, and confirm that the chaos tests' checks detect the damage."""

import os
import signal
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, suppress
from dataclasses import dataclass
from pathlib import Path
from uuid import UUID, uuid4

import asyncpg
import pytest
from aiokafka import AIOKafkaConsumer

from deploy.postgres.embedded import EmbeddedPostgres
from shared.kernel.commands.idempotency import IdempotencyKey
from shared.kernel.commands.unit_of_work import SYSTEM_ACTOR
from shared.kernel.node import ServiceNode
from shared.kernel.store.event_store import (
    CONNECTION_ERRORS,
    INTEGRATION_EVENTS_FILTER,
    OWN_INTEGRATION_EVENTS_FILTER,
    START_POSITION,
    EventStore,
)
from shared.kernel.store.vault import KeyVault
from shared.kernel.subscriptions.subscription import MOVE_CHECKPOINT_SQL, get_or_create_checkpoint
from shared.telemetry.correlation import use_correlation_id
from shared.transport.cluster import KafkaCluster, create_topics
from shared.transport.copying import copy_events_forever
from tests.faults import damage
from tests.faults.journal import SentCommand
from tests.faults.recording import CIPHER, build_admit_command, when_admitted_then_note
from tests.kafka.running import KafkaLink, run_loops, wait_for_copies
from tests.support.stores import (
    FixedClock,
    build_minimal_service,
    exclude_from_reuse,
    open_empty_store,
    open_empty_vault,
)
from tests.support.waiting import eventually


@dataclass
class ServicePair:
    """Intake, the commission's store that receives its events, and the responses that the commands got."""

    intake: ServiceNode
    commission: EventStore
    commands: list[SentCommand]

    async def admit(self, key: str | None = None) -> None:
        """Run a command that writes one more event about an application each time it takes effect."""
        command_key = key or str(uuid4())
        with use_correlation_id(UUID(command_key)):
            command_result = await self.intake.execute_command(
                build_admit_command(command_key), SYSTEM_ACTOR, IdempotencyKey("clerk", command_key, "body")
            )
        self.commands.append(
            SentCommand(command_key, "POST /admission", "body", command_result.result, command_result.token)
        )

    async def copy_until(self, event_count: int) -> None:
        """Run the real copy loop until the commission has `event_count` events."""
        async with run_loops(copy_events_forever(self.intake.store, self.commission, CIPHER)):
            await wait_for_copies(self.commission, event_count)

    async def find_damage(self) -> list[str]:
        return await damage.find_damage({"intake": self.intake.store, "commission": self.commission}, self.commands)


@pytest.fixture
async def pair(postgres: EmbeddedPostgres) -> AsyncIterator[ServicePair]:
    async with open_service_pair(postgres) as services:
        yield services


@asynccontextmanager
async def open_service_pair(postgres: EmbeddedPostgres) -> AsyncIterator[ServicePair]:
    intake, commission = await open_empty_store(postgres, "intake"), await open_empty_store(postgres, "commission")
    vault = await open_empty_vault(postgres)
    yield ServicePair(build_node(intake, vault), commission, [])
    for pool in (intake.pool, commission.pool, vault.pool):
        await pool.close()


def build_node(store: EventStore, vault: KeyVault) -> ServiceNode:
    return ServiceNode(
        build_minimal_service(store.service),
        store,
        vault,
        FixedClock(),
        {"ApplicationAdmitted": when_admitted_then_note},
    )


async def set_server_settings(postgres: EmbeddedPostgres, *settings: str) -> None:
    """Change the server's settings, with immediate effect for all sessions."""
    connection = await asyncpg.connect(postgres.build_database_dsn("postgres"))
    try:
        for setting in settings:
            await connection.execute(f"alter system set {setting}")
        await connection.execute("select pg_reload_conf()")
        await connection.execute("checkpoint")
    finally:
        await connection.close()


async def execute_as_owner(store: EventStore, *statements: str) -> None:
    """Run statements as the database's owner, because the service's own role may not."""
    name = await store.pool.fetchval("select current_user")
    connection = await asyncpg.connect(store.dsn.replace(f"//{name}@", f"//{name}_owner@"))
    try:
        for statement in statements:
            await connection.execute(statement)
    finally:
        await connection.close()


class TestAllSafeguardsActive:
    async def test_no_damage_is_found_with_all_safeguards(self, pair: ServicePair) -> None:
        await pair.admit()
        await pair.admit(pair.commands[0].key)  # a duplicate: it gets the first result
        await pair.admit()
        await pair.copy_until(2)
        await pair.commission.pool.execute("delete from cursors")
        await pair.copy_until(2)
        assert await pair.find_damage() == []


class TestCheckpointSavedBeforeEffect:
    async def test_checkpoint_saved_before_effect_loses_events(self, pair: ServicePair) -> None:
        await pair.admit()
        await pair.admit()
        (_, last) = await pair.intake.store.read_events_after_position(START_POSITION, OWN_INTEGRATION_EVENTS_FILTER)
        await get_or_create_checkpoint(pair.commission, "copy:intake")
        await pair.commission.pool.execute(
            MOVE_CHECKPOINT_SQL, "copy:intake", *START_POSITION, *last.global_position
        )  # and here the process is killed
        await pair.admit()
        await pair.copy_until(1)
        lost = [t.after for t in pair.commands[:2]]
        assert len(lost) == len(await pair.find_damage()) == 2
        assert all(line.startswith("commission lacks intake's fact") for line in await pair.find_damage())


class TestCheckpointSavedAfterEffect:
    async def test_checkpoint_saved_separately_duplicates_a_reaction(self, pair: ServicePair) -> None:
        await pair.admit()
        effect = await pair.intake.event_handler_runner.handle_events(
            await pair.intake.store.read_events_after_position(START_POSITION, INTEGRATION_EVENTS_FILTER)
        )
        assert effect
        async with pair.intake.store.pool.acquire() as connection, connection.transaction():
            await effect(connection)  # the process is killed here, before the checkpoint is saved
        async with run_loops(pair.intake.event_handler_runner.run()):
            await eventually(lambda: _has_event_count(pair.intake.store, 3))
        await pair.copy_until(3)
        (line,) = await pair.find_damage()
        assert line.startswith("intake: reaction to")
        assert line.endswith("took effect 2 times")


class TestRecordAcknowledgedBeforeAppend:
    @pytest.mark.exhaustive
    async def test_acknowledging_kafka_record_before_append_loses_events(self, pair: ServicePair, kafka: str) -> None:
        link = KafkaLink(KafkaCluster(kafka, prefix=f"{uuid4().hex[:8]}."), CIPHER)
        await create_topics(link.cluster)
        await pair.admit()
        await pair.admit()
        async with run_loops(link.relay(pair.intake.store)):
            await _acknowledge(link, 2)  # and here, before the append, the process is killed
            await pair.admit()
            async with run_loops(link.receive(pair.commission)):
                await wait_for_copies(pair.commission, 1)
        assert len(await pair.find_damage()) == 2
        assert all(line.startswith("commission lacks intake's fact") for line in await pair.find_damage())


class TestWithoutUniqueConstraints:
    async def test_without_unique_constraints_resent_events_are_duplicated(self, pair: ServicePair) -> None:
        await execute_as_owner(
            exclude_from_reuse(pair.commission),
            "alter table events drop constraint events_pkey",
            "drop index events_id",
        )
        await pair.admit()
        await pair.copy_until(1)
        await pair.commission.pool.execute("delete from cursors")  # everything is sent again
        await pair.copy_until(2)
        doubled = [line for line in await pair.find_damage() if line.endswith("2 times")]
        assert [line.split()[1] for line in doubled] == [f"{pair.commands[0].after}", "fact"]


class TestWithoutIdempotencyRecord:
    async def test_without_idempotency_record_repeated_command_runs_twice(self, pair: ServicePair) -> None:
        await pair.admit()
        await pair.intake.store.pool.execute("delete from answers")
        await pair.admit(pair.commands[0].key)
        await pair.copy_until(2)
        assert await pair.find_damage() == [f"intake: command {pair.commands[0].key} took effect 2 times"]


class TestAcknowledgedBeforeCommit:
    async def test_acknowledging_before_commit_loses_the_event(self, pair: ServicePair) -> None:
        work = await pair.intake.begin_unit_of_work()
        result = await build_admit_command("abai")(work)
        pair.commands.append(
            SentCommand("key", "POST /admission", "body", result, work.build_consistency_token())
        )  # and the process is killed
        assert await pair.find_damage() == ["POST /admission was acknowledged with intake:abai@1, which is lost"]


@asynccontextmanager
async def freeze_log_writers(postgres: EmbeddedPostgres) -> AsyncIterator[None]:
    """Stop the processes that write the write-ahead log in the background, and kill them after the block."""
    connection = await asyncpg.connect(postgres.build_database_dsn("postgres"))
    writers = await connection.fetch("select pid from pg_stat_activity where backend_type like '%writer'")
    await connection.close()
    for writer in writers:
        os.kill(writer["pid"], signal.SIGSTOP)
    try:
        yield
    finally:
        for writer in writers:
            os.kill(writer["pid"], signal.SIGKILL)


@pytest.mark.server
class TestNonDurableCommit:
    async def test_asynchronous_commit_loses_acknowledged_event_on_kill(self, tmp_path: Path) -> None:
        with EmbeddedPostgres(tmp_path / "home") as weak:
            async with open_service_pair(weak) as pair:
                await pair.admit()
                await set_server_settings(weak, "synchronous_commit = off", "autovacuum = off")
                async with freeze_log_writers(weak):
                    await pair.admit()
                    weak.kill()
                weak.start()
                for store in (pair.intake.store, pair.commission):
                    with suppress(*CONNECTION_ERRORS):  # the first query finds that all connections are gone
                        await store.pool.execute("select")
                await pair.copy_until(1)
                assert await pair.find_damage() == [
                    f"POST /admission was acknowledged with {pair.commands[1].after}, which is lost"
                ]


class TestTamperedEvents:
    async def test_altered_event_matches_neither_its_hash_nor_its_copy(self, pair: ServicePair) -> None:
        await pair.admit()
        await pair.copy_until(1)
        await execute_as_owner(pair.intake.store, "update events set data = replace(data, '{', '{ ')")
        stream, changed = pair.commands[0].after.partition("@")[0], await pair.find_damage()
        assert changed[0] == f"intake: {stream}@1: the event does not match its hash"
        assert changed[1].startswith("commission has intake's fact")

    async def test_deleted_event_leaves_a_version_gap(self, pair: ServicePair) -> None:
        await pair.admit()
        await pair.intake.store.pool.execute("delete from answers")
        await pair.admit(pair.commands[0].key)
        await execute_as_owner(pair.intake.store, "delete from events where version = 1")
        stream = pair.commands[0].after.partition("@")[0]
        assert f"intake: {stream}@2: versions are missing after version 0" in await pair.find_damage()


async def _has_event_count(store: EventStore, number: int) -> bool:
    return len(await store.read_events_after_position(START_POSITION, INTEGRATION_EVENTS_FILTER)) >= number


async def _acknowledge(link: KafkaLink, records: int) -> None:
    """Consume this many records in the commission's group and commit their offsets to Kafka."""
    topic, group = link.cluster.prefix + "ApplicationAdmitted", link.cluster.prefix + "commission"
    consumer = AIOKafkaConsumer(
        topic, **link.cluster.client_options, group_id=group, auto_offset_reset="earliest", enable_auto_commit=False
    )
    async with consumer:
        for _ in range(records):
            await consumer.getone()
        await consumer.commit()
