"""A stream that a command depends on, but does not write, cannot change before the command commits."""

import asyncio
from typing import Any

import pytest
from eventsourcing.domain import event

from shared.kernel.commands.aggregate import Aggregate
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import Conflict, EventStore
from shared.kernel.store.stream_locks import StreamLock, lock_streams_and_check_versions
from shared.kernel.store.vault import KeyVault
from tests.kernel.samples import EVENT_CLASSES_BY_STORED_NAME, Loan
from tests.support.stores import MARCH_2019, build_minimal_service, publish_nothing
from tests.support.waiting import TEST_TIMEOUT_SECONDS


class Shelf(Aggregate):
    """A shelf that lends books until it is shut."""

    is_lockable = True

    class Put(Aggregate.Created):
        name: str

    class Shut(Aggregate.Event):
        pass

    @staticmethod
    def create_id(name: str) -> str:
        return f"shelf:{name}"

    @event(Put)
    def __init__(self, name: str) -> None:
        self.open = True

    def shut(self) -> None:
        self._shut()

    @event(Shut)
    def _shut(self) -> None:
        self.open = False


def begin_shelf_work(store: EventStore, vault: KeyVault) -> UnitOfWork:
    stored: dict[str, type[Any]] = {**EVENT_CLASSES_BY_STORED_NAME, "shelf.put": Shelf.Put, "shelf.shut": Shelf.Shut}
    return UnitOfWork(store, build_minimal_service(store.service, stored, publish_nothing), vault, MARCH_2019)


async def create_shelf(store: EventStore, vault: KeyVault) -> None:
    shelf_work = begin_shelf_work(store, vault)
    shelf_work.save_aggregate(Shelf("poems"))
    await shelf_work.commit()


async def prepare_loan(store: EventStore, vault: KeyVault, title: str) -> UnitOfWork:
    """Return an uncommitted unit of work that opens a loan and depends on the shelf being open."""
    shelf_work = begin_shelf_work(store, vault)
    shelf = await shelf_work.load_aggregate(Shelf, "shelf:poems")
    assert shelf.open
    shelf_work.require_aggregate_unchanged_at_commit(shelf)
    shelf_work.save_aggregate(Loan(title))
    return shelf_work


async def prepare_shutting(store: EventStore, vault: KeyVault) -> UnitOfWork:
    shelf_work = begin_shelf_work(store, vault)
    shelf = await shelf_work.load_aggregate(Shelf, "shelf:poems")
    shelf.shut()
    shelf_work.save_aggregate(shelf)
    return shelf_work


class TestStreamLock:
    async def test_command_commits_if_locked_stream_is_unchanged(self, store: EventStore, vault: KeyVault) -> None:
        await create_shelf(store, vault)
        for title in ("abai", "auezov"):
            await (await prepare_loan(store, vault, title)).commit()
        assert [len(await store.read_stream(f"loan:{title}")) for title in ("abai", "auezov")] == [1, 1]

    async def test_command_conflicts_if_locked_stream_has_changed(self, store: EventStore, vault: KeyVault) -> None:
        await create_shelf(store, vault)
        loan = await prepare_loan(store, vault, "abai")
        await (await prepare_shutting(store, vault)).commit()
        with pytest.raises(Conflict):
            await loan.commit()
        assert await store.read_stream("loan:abai") == []

    async def test_many_commands_can_lock_the_same_stream(self, store: EventStore, vault: KeyVault) -> None:
        await create_shelf(store, vault)
        loans = [await prepare_loan(store, vault, f"t{n}") for n in range(20)]
        await asyncio.gather(*(loan.commit() for loan in loans))
        assert [len(await store.read_stream(f"loan:t{n}")) for n in range(20)] == [1] * 20

    async def test_writer_waits_for_commands_that_hold_the_stream_lock(
        self, store: EventStore, vault: KeyVault
    ) -> None:
        await create_shelf(store, vault)
        shut = await prepare_shutting(store, vault)
        async with store.pool.acquire() as other:
            async with other.transaction():
                assert await lock_streams_and_check_versions(other, [StreamLock("shelf:poems", 1)])
                writing = asyncio.create_task(shut.commit())
                count_waiting_sql = "select count(*) from pg_locks where locktype = 'advisory' and not granted"
                async with asyncio.timeout(TEST_TIMEOUT_SECONDS):
                    while not await store.pool.fetchval(count_waiting_sql):
                        await asyncio.sleep(0.005)
                assert not writing.done()
            await writing
        assert len(await store.read_stream("shelf:poems")) == 2

    async def test_command_that_waited_for_a_writer_gets_conflict(self, store: EventStore, vault: KeyVault) -> None:
        await create_shelf(store, vault)
        loan = await prepare_loan(store, vault, "abai")
        async with store.pool.acquire() as other:
            async with other.transaction():
                assert await lock_streams_and_check_versions(other, [StreamLock("shelf:poems", None)])
                lent = asyncio.create_task(loan.commit())
                count_waiting_sql = "select count(*) from pg_locks where locktype = 'advisory' and not granted"
                async with asyncio.timeout(TEST_TIMEOUT_SECONDS):
                    while not await store.pool.fetchval(count_waiting_sql):
                        await asyncio.sleep(0.005)
                await other.execute(
                    "insert into events(id, stream, version, type, data, meta, at)"
                    " values(gen_random_uuid(), 'shelf:poems', 2, 'shelf.shut', '{}', '{}', now())"
                )
            with pytest.raises(Conflict):
                await lent

    async def test_concurrent_loans_commit_or_conflict_while_shelf_is_shut(
        self, store: EventStore, vault: KeyVault
    ) -> None:
        """A loan either commits before the shelf is shut, or gets a conflict."""
        await create_shelf(store, vault)
        second = await EventStore(store.service, store.dsn).open()
        loans = [await prepare_loan(store if n % 2 else second, vault, f"t{n}") for n in range(20)]
        shut = await prepare_shutting(second, vault)
        outcomes = await asyncio.gather(
            *(pending.commit() for pending in [*loans[:10], shut, *loans[10:]]), return_exceptions=True
        )
        assert {type(o) for o in outcomes} <= {type(None), Conflict}
        assert outcomes[10] is None
        shutting = (await store.read_stream("shelf:poems"))[-1]
        for n, outcome in enumerate(outcomes[:10] + outcomes[11:]):
            assert len(await store.read_stream(f"loan:t{n}")) == (1 if outcome is None else 0)
        last_loan = await store.pool.fetchval("select max(position) from events where stream like 'loan:%'")
        assert (last_loan or 0) < shutting.position
        with pytest.raises(AssertionError):
            await prepare_loan(store, vault, "late")
        await second.close()
