"""An aggregate that is cached between commands always matches its stored events."""

from dataclasses import dataclass, field
from uuid import uuid4

import asyncpg
import pytest

from shared.kernel.commands import cache
from shared.kernel.commands.snapshot import AggregateSnapshot
from shared.kernel.store.event_store import Conflict
from shared.kernel.store.vault import KeyRing
from tests.kernel.samples import Loan, begin_loan_work, open_loan, renew_loan


async def run_command(log, vault, command, *arguments):
    work = begin_loan_work(log, vault)
    await command(work, "abai", *arguments)
    await work.commit()


async def load_loan_days(log, vault):
    return (await begin_loan_work(log, vault).load_aggregate(Loan, "loan:abai")).days


@pytest.fixture
async def cached_loan(store, vault):
    """Store a loan of 14 + 7 days, and read it so that it is cached."""
    await run_command(store, vault, open_loan)
    await run_command(store, vault, renew_loan)
    assert await load_loan_days(store, vault) == 21


@pytest.mark.usefixtures("cached_loan")
class TestCachedAggregate:
    async def test_cached_aggregate_is_read_from_its_last_event_on(self, store, vault, monkeypatch):
        await run_command(store, vault, renew_loan, 1)
        versions, real_read = [], store.read_events_for_command

        async def read_and_record(read_request):
            rows, idempotency_record = await real_read(read_request)
            versions.extend(row.version for row in rows.get("loan:abai", ()))
            return rows, idempotency_record

        monkeypatch.setattr(store, "read_events_for_command", read_and_record)
        assert await load_loan_days(store, vault) == 22
        assert versions == [3]

    async def test_cached_aggregate_includes_events_from_another_process(self, store, vault):
        snapshot = cache.get_cached_snapshot("loan:abai")
        await run_command(store, vault, renew_loan, 1)
        cache._put_cache_entry("loan:abai", snapshot)
        assert await load_loan_days(store, vault) == 22

    async def test_cache_ignores_command_that_had_a_conflict(self, store, vault):
        slow = begin_loan_work(store, vault)
        await renew_loan(slow, "abai", 100)
        await run_command(store, vault, renew_loan, 1)
        with pytest.raises(Conflict):
            await slow.commit()
        assert await load_loan_days(store, vault) == 22

    async def test_cache_ignores_changes_made_after_save(self, store, vault):
        work = begin_loan_work(store, vault)
        await renew_loan(work, "abai", 1)
        (await work.load_aggregate(Loan, "loan:abai")).renew(100)
        await work.commit()
        assert await load_loan_days(store, vault) == 22

    async def test_cache_ignores_uncommitted_changes(self, store, vault):
        await renew_loan(begin_loan_work(store, vault), "abai", 100)
        assert await load_loan_days(store, vault) == 21

    async def test_prefetched_aggregate_is_unaffected_by_later_commit(self, store, vault):
        slow = begin_loan_work(store, vault)
        await slow.prefetch_events((), ["loan:abai"])
        await run_command(store, vault, renew_loan, 1)
        assert await load_loan_days(store, vault) == 22
        assert (await slow.load_aggregate(Loan, "loan:abai")).days == 21
        assert await load_loan_days(store, vault) == 22

    @pytest.mark.parametrize(
        ("change", "expected"),
        [("delete from events", 14), ("""update events set id = gen_random_uuid(), data = '{"days": 3}'""", 17)],
        ids=["lacks the renewal", "has another"],
    )
    async def test_cached_aggregate_follows_a_restored_store(self, store, vault, postgres, change, expected):
        admin = await asyncpg.connect(
            postgres.build_database_dsn(await store.pool.fetchval("select current_database()"))
        )
        await admin.execute(f"{change} where stream = 'loan:abai' and version = 2")
        await admin.close()
        assert await load_loan_days(store, vault) == expected


@dataclass(slots=True)
class Shelf:
    readers: dict = field(default_factory=dict)


def test_changing_a_copy_at_any_depth_leaves_the_snapshot_intact():
    loan = Loan("abai")
    loan.rooms = {"hall": [Shelf({"today": {"Асан"}})]}
    clone = AggregateSnapshot(loan, uuid4(), set(), KeyRing({})).copy()
    assert clone.rooms == loan.rooms
    clone.rooms["hall"][0].readers["today"].add("Үсен")
    assert loan.rooms == {"hall": [Shelf({"today": {"Асан"}})]}
