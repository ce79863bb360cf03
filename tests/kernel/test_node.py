"""A running service executes each command once per idempotency key, and restarts loops that fail."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import suppress
from itertools import count
from math import inf
from typing import Any
from uuid import uuid4

import asyncpg
import pytest

from deploy.postgres.embedded import EmbeddedPostgres
from reglament.distributed.processes import find_readiness_problems
from shared.kernel import node as nodes
from shared.kernel.commands import idempotency
from shared.kernel.commands.idempotency import IdempotencyKey
from shared.kernel.commands.unit_of_work import SYSTEM_ACTOR, ExistingEventsNotReadBeforeWrite, UnitOfWork
from shared.kernel.node import ServiceNode
from shared.kernel.store.event_store import (
    ALL_EVENTS_FILTER,
    POLL_EVENTS_SQL,
    START_POSITION,
    EventAppendBatch,
    EventRow,
    EventStore,
    OutcomeUnknown,
)
from shared.kernel.store.read_sql import build_read_query
from shared.kernel.store.restore_guard import IncompleteRestoreGuard, RestoredBehind
from shared.kernel.store.vault import KeyVault
from shared.kernel.subscriptions import held_events
from shared.kernel.subscriptions.held_events import EventHoldBackRequest
from shared.kernel.subscriptions.subscription import EventDependencyMissing
from shared.refusal import DatabaseUnavailable, IdempotencyKeyReused, NotFound, ProcedureStepNotOpenYet
from tests.kernel.loan_projection import LOANS
from tests.kernel.samples import (
    MARCH_2019,
    LoanOpened,
    append_rows,
    build_foreign_event,
    build_loan_service,
    open_loan,
    read_all_events,
    renew_loan,
    when_noted_then_open_loan,
)
from tests.support.stores import FixedClock, ScratchDatabase
from tests.support.waiting import TEST_TIMEOUT_SECONDS, eventually

INSERT_MANY_SQL = {
    "answers": "insert into answers select 'account', n, 'body', 200, '{}' from generate_series($1::int, $2::int) n",
    "events": "insert into events(id, stream, version, type, data, meta, at)"
    " select gen_random_uuid(), n, 1, 'loan.opened', '{}', '{}', now() from generate_series($1::int, $2::int) n",
}


@pytest.fixture
async def node(store: EventStore, vault: KeyVault) -> AsyncIterator[ServiceNode]:
    node = ServiceNode(build_loan_service(), store, vault, FixedClock())
    yield node
    await node.stop()


def build_key(name: str = "k", body: str = "body", scope: str = "account POST /loans") -> IdempotencyKey:
    return IdempotencyKey(scope, name, body)


async def open_unique_loan(work: UnitOfWork) -> str:
    """Open a loan with a random title, so that every execution gives a different result."""
    return await open_loan(work, f"book-{uuid4()}")


async def renew(work: UnitOfWork) -> str:
    return await renew_loan(work, "abai")


async def count_loans(store: EventStore) -> int:
    return len([r for r in await read_all_events(store) if r.type == "loan.opened"])


async def test_recording_without_reading_raises_instead_of_retrying(node: ServiceNode) -> None:
    """Retrying the command forty times would give the same result."""
    run_count = 0

    async def record_without_reading(work: UnitOfWork) -> str:
        nonlocal run_count
        run_count += 1
        work.record_integration_event("abai", LoanOpened(happened_at=MARCH_2019, title="abai"))
        return "abai"

    await node.execute_command(lambda work: open_loan(work, "abai"), SYSTEM_ACTOR)
    with pytest.raises(ExistingEventsNotReadBeforeWrite):
        await node.execute_command(record_without_reading, SYSTEM_ACTOR)
    assert run_count == 2


class TestIdempotentCommand:
    async def test_repeated_command_returns_same_result_and_writes_nothing(self, node: ServiceNode) -> None:
        first = await node.execute_command(open_unique_loan, SYSTEM_ACTOR, build_key())
        assert await node.execute_command(open_unique_loan, SYSTEM_ACTOR, build_key()) == first
        assert first.token == f"archive:{first.result}@1"
        assert await count_loans(node.store) == 1

    async def test_repeated_command_stops_at_its_first_read(self, node: ServiceNode) -> None:
        run_count = 0

        async def renew_and_count(work: UnitOfWork) -> str:
            nonlocal run_count
            await renew_loan(work, "abai")
            run_count += 1
            return "abai"

        await node.execute_command(lambda work: open_loan(work, "abai"), SYSTEM_ACTOR)
        assert await node.execute_command(renew_and_count, SYSTEM_ACTOR, build_key()) == await node.execute_command(
            renew_and_count, SYSTEM_ACTOR, build_key()
        )
        assert run_count == 1

    async def test_repeated_command_returns_its_result_even_if_now_refusable(self, node: ServiceNode) -> None:
        refusing = False

        async def open_unless_refusing(work: UnitOfWork) -> str:
            if refusing:
                raise NotFound
            return await open_unique_loan(work)

        first = await node.execute_command(open_unless_refusing, SYSTEM_ACTOR, build_key())
        refusing = True
        assert await node.execute_command(open_unless_refusing, SYSTEM_ACTOR, build_key()) == first

    async def test_same_key_with_different_body_is_refused(self, node: ServiceNode) -> None:
        await node.execute_command(open_unique_loan, SYSTEM_ACTOR, build_key())
        with pytest.raises(IdempotencyKeyReused):
            await node.execute_command(open_unique_loan, SYSTEM_ACTOR, build_key(body="another"))

    async def test_same_key_in_another_scope_is_a_new_command(self, node: ServiceNode) -> None:
        await node.execute_command(open_unique_loan, SYSTEM_ACTOR, build_key())
        await node.execute_command(open_unique_loan, SYSTEM_ACTOR, build_key(scope="somebody else POST /loans"))
        assert await count_loans(node.store) == 2

    async def test_parallel_duplicates_run_once(self, node: ServiceNode) -> None:
        run_count = 0

        async def open_slowly(work: UnitOfWork) -> str:
            nonlocal run_count
            run_count += 1
            await asyncio.sleep(0.01)
            return await open_unique_loan(work)

        results = await asyncio.gather(
            *(node.execute_command(open_slowly, SYSTEM_ACTOR, build_key()) for _ in range(10))
        )
        assert len(set(results)) == 1
        assert run_count == 1
        assert await count_loans(node.store) == 1

    async def test_duplicate_sent_to_two_processes_takes_effect_once(self, node: ServiceNode, vault: KeyVault) -> None:
        second = ServiceNode(
            build_loan_service(), await EventStore("archive", node.store.dsn).open(), vault, FixedClock()
        )
        run_count, both = 0, asyncio.Event()

        async def open_when_both_started(work: UnitOfWork) -> str:
            nonlocal run_count
            run_count += 1
            if run_count == 2:
                both.set()
            await asyncio.wait_for(both.wait(), TEST_TIMEOUT_SECONDS)
            return await open_unique_loan(work)

        results = await asyncio.gather(
            *(n.execute_command(open_when_both_started, SYSTEM_ACTOR, build_key()) for n in (node, second))
        )
        await second.store.close()
        assert len(set(results)) == 1
        assert await count_loans(node.store) == 1

    async def test_refused_command_can_be_sent_again_with_same_key(self, node: ServiceNode) -> None:
        with pytest.raises(NotFound):
            await node.execute_command(renew, SYSTEM_ACTOR, build_key())
        await node.execute_command(lambda work: open_loan(work, "abai"), SYSTEM_ACTOR, build_key("other"))
        assert (await node.execute_command(renew, SYSTEM_ACTOR, build_key())).result == "abai"

    async def test_command_without_events_still_repeats_its_result(self, node: ServiceNode) -> None:
        async def write_nothing(_: UnitOfWork) -> str:
            return str(uuid4())

        assert await node.execute_command(write_nothing, SYSTEM_ACTOR, build_key()) == await node.execute_command(
            write_nothing, SYSTEM_ACTOR, build_key()
        )

    async def test_idempotency_locks_are_released(self, node: ServiceNode) -> None:
        await asyncio.gather(
            *(node.execute_command(open_unique_loan, SYSTEM_ACTOR, build_key(str(n % 3))) for n in range(9))
        )
        assert len(node._locks) == 0


@pytest.mark.parametrize(
    ("table", "query"),
    [
        ("answers", (idempotency.SELECT_IDEMPOTENCY_RECORD_SQL, "account", "0")),
        ("answers", build_read_query([], {}, [("account", "0")])),
        ("answers", build_read_query(["abai"], {"0": 1}, [("account", "0")])),
        ("events", build_read_query(["abai"], {"0": 1}, [("account", "0")])),
        ("events", (POLL_EVENTS_SQL % ALL_EVENTS_FILTER, *START_POSITION, 1)),
    ],
)
async def test_plan_cached_for_small_table_does_not_scan_large_table(
    table: str, query: tuple[Any, ...], scratch_databases: tuple[ScratchDatabase, ScratchDatabase], store: EventStore
) -> None:
    owner = await asyncpg.connect(scratch_databases[0].owner_dsn)
    await owner.execute(INSERT_MANY_SQL[table], 0, 0)
    await owner.execute(f"analyze {table}")
    async with store.pool.acquire() as connection:
        for _ in range(10):  # PostgreSQL caches a generic plan from the sixth execution on
            assert await connection.fetchrow(*query)
        await owner.execute(INSERT_MANY_SQL[table], 1, 1000)
        async with connection.transaction():
            assert await connection.fetchrow(*query)
            assert await connection.fetchval("select pg_stat_get_xact_numscans($1::regclass)", table) == 0
    await owner.close()


async def test_polling_at_the_end_of_a_large_table_reuses_its_plan(scratch_databases, store: EventStore) -> None:
    owner = await asyncpg.connect(scratch_databases[0].owner_dsn)
    for first in range(0, 20_000, 200):
        await owner.execute(INSERT_MANY_SQL["events"], first, first + 199)
    await owner.execute("analyze events")
    end = await owner.fetchrow("select max(tx), max(position) from events")
    await owner.close()
    sql = POLL_EVENTS_SQL % "version >= 0"  # No other test has prepared this statement.
    async with store.pool.acquire() as connection:
        for _ in range(10):
            await connection.fetch(sql, *end, 500)
        assert (
            await connection.fetchval("select generic_plans from pg_prepared_statements where statement = $1", sql) > 0
        )


class TestConnectionLostDuringCommit:
    @pytest.mark.parametrize("when", ["before", "after"])
    async def test_a_command_with_a_key_takes_effect_once(
        self, node: ServiceNode, when: str, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        lose_connection_on_first_commit(node.store, when, monkeypatch)
        result = await node.execute_command(open_unique_loan, SYSTEM_ACTOR, build_key())
        assert await count_loans(node.store) == 1
        assert [r.subject for r in await read_all_events(node.store) if r.subject] == [result.result]

    @pytest.mark.parametrize(("when", "expected_loans"), [("before", 0), ("after", 1)])
    async def test_command_without_key_is_not_retried_after_connection_loss(
        self, node: ServiceNode, when: str, expected_loans: int, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        lose_connection_on_first_commit(node.store, when, monkeypatch)
        with pytest.raises(DatabaseUnavailable):
            await node.execute_command(open_unique_loan, SYSTEM_ACTOR)
        assert await count_loans(node.store) == expected_loans

    async def test_commands_take_effect_once_despite_repeated_connection_loss(
        self, node: ServiceNode, postgres: EmbeddedPostgres
    ) -> None:
        """Database sessions are terminated repeatedly while eight clients send commands."""
        done = asyncio.Event()
        name = node.store.dsn.split("/")[3].split("?")[0]

        async def send(name: str) -> str:
            """Retry until the command succeeds, as a client does when it gets no response."""
            while True:
                with suppress(DatabaseUnavailable):
                    return (await node.execute_command(open_unique_loan, SYSTEM_ACTOR, build_key(name))).result

        async def client(number: int) -> list[str]:
            return [await send(f"{number}-{n}") async for n in until_done()]

        async def until_done() -> AsyncIterator[int]:
            for n in count():
                if done.is_set():
                    return
                yield n

        async def kill() -> None:
            admin = await asyncpg.connect(postgres.build_database_dsn("postgres"))
            for _ in range(8):
                await admin.execute("select pg_terminate_backend(pid) from pg_stat_activity where datname = $1", name)
                await asyncio.sleep(0.1)
            await admin.close()
            done.set()

        killing = asyncio.create_task(kill())
        results = [r for some in await asyncio.gather(*(client(n) for n in range(8))) for r in some]
        await killing
        stored = await asyncpg.connect(node.store.dsn)
        titles = [r["subject"] for r in await stored.fetch("select subject from events where subject is not null")]
        await stored.close()
        assert sorted(titles) == sorted(results)


class TestVersionConflict:
    async def test_command_is_retried_after_version_conflict(self, node: ServiceNode) -> None:
        await node.execute_command(lambda work: open_loan(work, "abai"), SYSTEM_ACTOR)
        await asyncio.gather(*(node.execute_command(renew, SYSTEM_ACTOR) for _ in range(10)))
        assert len([r for r in await read_all_events(node.store) if r.type == "loan.renewed"]) == 10

    async def test_command_that_always_conflicts_raises_unavailable(
        self, node: ServiceNode, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        monkeypatch.setattr(nodes, "MAX_ATTEMPTS_ON_VERSION_CONFLICT", 3)
        await node.execute_command(lambda work: open_loan(work, "abai"), SYSTEM_ACTOR)

        async def renew_with_conflict(work: UnitOfWork) -> str:
            result = await renew(work)
            await node.execute_command(renew, SYSTEM_ACTOR)
            return result

        with pytest.raises(DatabaseUnavailable):
            await node.execute_command(renew_with_conflict, SYSTEM_ACTOR)


class TestMissingDependency:
    async def test_missing_dependency_is_refused_with_retry_after(self, node: ServiceNode) -> None:
        async def wait_for_edition(_: UnitOfWork) -> str:
            raise EventDependencyMissing("edition")

        with pytest.raises(ProcedureStepNotOpenYet) as refused:
            await node.execute_command(wait_for_edition, SYSTEM_ACTOR)
        assert refused.value.retry_after == 1


class TestStartedNode:
    async def test_node_runs_its_reactions_and_projections(self, store: EventStore, vault: KeyVault) -> None:
        node = ServiceNode(
            build_loan_service(), store, vault, FixedClock(), {"Noted": when_noted_then_open_loan}, (LOANS,)
        )
        await node.start()
        await append_rows(store, build_foreign_event("abai", 1))
        await eventually(lambda: is_projected(store, "abai-1"))
        assert await node.check_readiness() == {}
        await node.stop()

    async def test_discarding_dead_letter_processes_the_events_behind_it(
        self, store: EventStore, vault: KeyVault
    ) -> None:
        async def fail(work: UnitOfWork, event: EventRow) -> None:
            raise ZeroDivisionError

        bad = build_foreign_event("abai", 1)
        node = ServiceNode(build_loan_service(), store, vault, FixedClock(), {"Noted": fail})
        await node.start()
        await append_rows(store, bad, build_foreign_event("abai", 2))
        await eventually(lambda: has_dead_letter_count(store, 1))
        await node.stop()
        fixed_node = ServiceNode(build_loan_service(), store, vault, FixedClock(), {"Noted": when_noted_then_open_loan})
        await fixed_node.retry_held_back_events("archive-reactions", "abai", discard_event_id=bad.id)
        assert [r.stream for r in await read_all_events(store) if r.type == "loan.opened"] == ["loan:abai-2"]
        assert await has_dead_letter_count(store, 0)

    async def test_failed_loop_is_reported_until_its_restart(
        self, node: ServiceNode, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        async def fail() -> None:
            raise ZeroDivisionError

        monkeypatch.setattr("shared.kernel.node.RESTART_BACKOFF_SECONDS", (3600, 3600))
        node.loops["relay"] = fail
        await node.start()
        await eventually(lambda: is_failing(node))
        assert await node.check_readiness() == {"relay": "ZeroDivisionError"}

    async def test_failed_loop_is_restarted(self, node: ServiceNode) -> None:
        runs = 0
        restarted = asyncio.Event()

        async def fails_once() -> None:
            nonlocal runs
            runs += 1
            if runs == 1:
                raise ZeroDivisionError
            restarted.set()
            await asyncio.sleep(3600)

        node.loops["relay"] = fails_once
        await node.start()
        await asyncio.wait_for(restarted.wait(), TEST_TIMEOUT_SECONDS)
        assert await node.check_readiness() == {}

    async def test_idempotency_records_expire_after_a_day(self, node: ServiceNode) -> None:
        await node.execute_command(open_unique_loan, SYSTEM_ACTOR, build_key("old"))
        await node.execute_command(open_unique_loan, SYSTEM_ACTOR, build_key("new"))
        await node.store.pool.execute("update answers set at = now() - interval '25 hours' where key = 'old'")
        await node.start()
        await eventually(lambda: has_idempotency_keys(node.store, ["new"]))

    async def test_node_is_not_ready_while_database_is_unavailable(self, node: ServiceNode) -> None:
        await node.store.close()
        assert list(await node.check_readiness()) == ["store"]


class TestReadOnlyDatabase:
    """The database is read-only, as when the server has become a standby or its disk is full."""

    async def test_read_only_database_is_reported_and_commands_are_unavailable(
        self, store: EventStore, vault: KeyVault, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        monkeypatch.setattr(nodes, "MAX_ATTEMPTS_ON_VERSION_CONFLICT", 2)
        node = ServiceNode(
            build_loan_service(),
            await EventStore("archive", store.dsn).open(default_transaction_read_only="on"),
            vault,
            FixedClock(),
        )
        assert await node.check_readiness() == {"store": "ReadOnly"}
        with pytest.raises(DatabaseUnavailable):
            await node.execute_command(open_unique_loan, SYSTEM_ACTOR)
        await node.store.close()


class TestRestoredNodeWithMissingEvents:
    async def test_restored_node_repeats_old_results_but_refuses_new_commands(self, node: ServiceNode) -> None:
        first = await node.execute_command(open_unique_loan, SYSTEM_ACTOR, build_key())
        node.restore_guard = IncompleteRestoreGuard(node.store, missing_count=2, _checked_at=inf)
        assert await node.execute_command(open_unique_loan, SYSTEM_ACTOR, build_key()) == first
        with pytest.raises(RestoredBehind):
            await node.execute_command(open_unique_loan, SYSTEM_ACTOR, build_key(scope="somebody else POST /loans"))
        node.restore_guard = IncompleteRestoreGuard(node.store)

    async def test_restored_node_reports_missing_events_but_still_gets_traffic(
        self, store: EventStore, vault: KeyVault
    ) -> None:
        node = ServiceNode(build_loan_service(), store, vault, FixedClock(), projections=(LOANS,))
        node.restore_guard = IncompleteRestoreGuard(store, missing_count=2, _checked_at=inf)
        assert await node.check_readiness() == {"view:loans": "NotBuilt", "log": "RestoredBehind"}
        assert await find_readiness_problems(node) == {"view:loans": "NotBuilt"}


def lose_connection_on_first_commit(store: EventStore, when: str, monkeypatch: pytest.MonkeyPatch) -> None:
    """Simulate a lost connection on the first commit, just before or just after it takes effect."""
    commit, lost = store._commit, False

    async def commit_losing_first(batches: list[EventAppendBatch]) -> Exception | None:
        nonlocal lost
        if lost:
            return await commit(batches)
        lost = True
        if when == "after":
            assert await commit(batches) is None
        return OutcomeUnknown("ConnectionResetError")

    monkeypatch.setattr(store, "_commit", commit_losing_first)


async def has_dead_letter_count(store: EventStore, count: int) -> bool:
    return len(await held_events.list_dead_letter_events(store)) == count


async def is_failing(node: ServiceNode) -> bool:
    return bool(node.failing_loops)


async def has_idempotency_keys(store: EventStore, expected: list[str]) -> bool:
    return [r["key"] for r in await store.pool.fetch("select key from answers")] == expected


async def is_projected(store: EventStore, subject: str) -> Any:
    return await store.pool.fetchval("select exists(select from views.loans where subject = $1)", subject)


class TestRetryHeldEvents:
    """Both the reactor and a projection have dead-lettered the same event."""

    @pytest.fixture
    async def held_event(self, store: EventStore) -> EventRow:
        await append_rows(store, build_foreign_event("abai", 1))
        [event] = await read_all_events(store)
        async with store.pool.acquire() as connection:
            for subscription in ("archive-reactions", "loans"):
                await held_events.save_held_back_events(
                    connection,
                    subscription,
                    [EventHoldBackRequest("abai", event.global_position, event.id, error="KeyError")],
                )
        return event

    @pytest.mark.parametrize(
        ("subscription", "subject"), [("nobody", "abai"), ("archive-reactions", "auezov"), ("loans", "auezov")]
    )
    async def test_retry_of_unknown_subscription_or_subject_raises_not_found(
        self, store: EventStore, vault: KeyVault, held_event: EventRow, subscription: str, subject: str
    ) -> None:
        with pytest.raises(NotFound):
            await build_node_with_subscriptions(store, vault).retry_held_back_events(subscription, subject)
        assert await has_dead_letter_count(store, 2)

    async def test_discarding_an_event_that_is_not_held_raises_not_found(
        self, store: EventStore, vault: KeyVault, held_event: EventRow
    ) -> None:
        with pytest.raises(NotFound):
            await build_node_with_subscriptions(store, vault).retry_held_back_events(
                "archive-reactions", "abai", discard_event_id=uuid4()
            )
        assert await has_dead_letter_count(store, 2)

    async def test_projection_cannot_discard_an_event(
        self, store: EventStore, vault: KeyVault, held_event: EventRow
    ) -> None:
        with pytest.raises(NotFound):
            await build_node_with_subscriptions(store, vault).retry_held_back_events(
                "loans", "abai", discard_event_id=held_event.id
            )
        assert await has_dead_letter_count(store, 2)


def build_node_with_subscriptions(store: EventStore, vault: KeyVault) -> ServiceNode:
    return ServiceNode(build_loan_service(), store, vault, FixedClock(), {"Noted": when_noted_then_open_loan}, (LOANS,))
