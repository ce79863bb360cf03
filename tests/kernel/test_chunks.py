"""Work on many subjects holds only a few in memory, and keeps every guarantee."""

import asyncio
from collections.abc import Sequence
from dataclasses import replace
from typing import Any
from weakref import ref

import pytest

from shared.kernel.commands import chunks
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.projections.rebuild import ensure_read_model_built
from shared.kernel.projections.runner import run_projections
from shared.kernel.store.event_store import Conflict, EventRow, EventStore
from shared.kernel.store.read_your_writes import has_reached_stream_version
from shared.kernel.store.vault import KeyVault
from shared.kernel.subscriptions.reactions import EventHandlerRunner
from shared.kernel.subscriptions.subscription import EventDependencyMissing
from tests.kernel.loan_projection import LOANS, build_projector, has_renewals, read_renewals, record_loan_renewed
from tests.kernel.samples import (
    Loan,
    append_rows,
    begin_loan_work,
    build_foreign_event,
    is_caught_up,
    open_loan,
    renew_loan,
)
from tests.support.waiting import eventually, run_in_background

TITLES = "abcde"


@pytest.fixture(autouse=True)
def use_small_chunks(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(chunks, "MAX_CASES_IN_MEMORY", 2)
    monkeypatch.setattr(Loan, "is_cached", False)


async def open_loans(store: EventStore, vault: KeyVault) -> None:
    work = begin_loan_work(store, vault)
    for title in TITLES:
        await open_loan(work, title)
    await work.commit()


async def renew_in_chunks(work: UnitOfWork, titles: str) -> int:
    """Return the most loans that were in memory at once."""
    loans = []
    peak = 0
    async for chunk in chunks.iter_releasing_chunks(work, titles):
        for title in chunk:
            await renew_loan(work, title)
            loans.append(ref(await work.load_aggregate(Loan, f"loan:{title}")))
        peak = max(peak, sum(loan() is not None for loan in loans))
    return peak


async def read_days(work: UnitOfWork) -> list[int]:
    return [(await work.load_aggregate(Loan, f"loan:{title}")).days for title in TITLES]


class TestUnitOfWork:
    @pytest.fixture
    async def work(self, store: EventStore, vault: KeyVault) -> UnitOfWork:
        await open_loans(store, vault)
        return begin_loan_work(store, vault)

    async def test_one_chunk_is_in_memory(self, work: UnitOfWork) -> None:
        assert await renew_in_chunks(work, TITLES) == 2

    async def test_released_aggregate_returns_with_its_queued_events(self, work: UnitOfWork) -> None:
        await renew_in_chunks(work, "abca")
        assert await read_days(work.begin_rehearsal()) == await read_days(work) == [28, 21, 21, 14, 14]
        await work.commit()
        assert await read_days(begin_loan_work(work.store, work.vault)) == [28, 21, 21, 14, 14]

    async def test_change_to_a_released_aggregate_fails_the_whole_commit(self, work: UnitOfWork) -> None:
        async for _ in chunks.iter_releasing_chunks(work, "a"):
            await work.load_aggregate(Loan, "loan:a")
        rival = begin_loan_work(work.store, work.vault)
        await renew_loan(rival, "a", 1)
        await rival.commit()
        await renew_in_chunks(work, TITLES)
        assert await read_days(work) == [21] * 5
        with pytest.raises(Conflict):
            await work.commit()
        assert await read_days(begin_loan_work(work.store, work.vault)) == [15, 14, 14, 14, 14]

    async def test_released_object_cannot_be_saved(self, work: UnitOfWork) -> None:
        [loan] = [await work.load_aggregate(Loan, "loan:a") async for _ in chunks.iter_releasing_chunks(work, "a")]
        loan.renew(1)
        with pytest.raises(AssertionError, match="released"):
            work.save_aggregate(loan)


class TestSubscription:
    async def test_reader_waits_for_all_parts_of_its_commit(self, store: EventStore, vault: KeyVault) -> None:
        may_go_on = asyncio.Event()

        async def prepare(store: EventStore, vault: KeyVault, rows: Sequence[EventRow]) -> Any:
            if any(row.subject == "c" for row in rows):
                await may_go_on.wait()
            return await LOANS.prepare(store, vault, rows)

        projector = build_projector(store, vault, replace(LOANS, prepare=prepare))
        await ensure_read_model_built(projector)
        await open_loans(store, vault)
        async with run_in_background(run_projections([projector])):
            await eventually(lambda: has_renewals(store, {"a": 0, "b": 0}))
            assert not await has_reached_stream_version(store, "loans", "archive:a", 1)
            may_go_on.set()
            await eventually(lambda: has_reached_stream_version(store, "loans", "archive:a", 1))
            assert await read_renewals(store) == dict.fromkeys(TITLES, 0)

    async def test_event_queues_behind_one_held_in_an_earlier_part(self, store: EventStore, vault: KeyVault) -> None:
        handled = []

        async def begin_work() -> UnitOfWork:
            return begin_loan_work(store, vault)

        async def react(_: UnitOfWork, row: EventRow) -> None:
            if (row.subject, row.version) == ("a", 1):
                raise EventDependencyMissing("z")
            handled.append(row.subject)

        projector = build_projector(store, vault)
        await ensure_read_model_built(projector)
        await append_rows(store, *(build_foreign_event(title, 1) for title in "abc"))
        await append_rows(store, build_foreign_event("a", 2))
        reactor = EventHandlerRunner("archive-reactions", store, begin_work, {"Noted": react})
        async with run_in_background(run_projections([projector], reactor)):
            await eventually(lambda: is_caught_up(store, reactor.name))
        assert handled == ["b", "c"]

    async def test_released_events_are_handled_in_chunks(
        self, store: EventStore, vault: KeyVault, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        monkeypatch.setattr(
            "shared.kernel.store.prefetch.MAX_ENTRIES_PER_PREFETCH_HINT", 0
        )  # Long work leaves no hint.
        held = []

        async def begin_work() -> UnitOfWork:
            return begin_loan_work(store, vault)

        async def react(work: UnitOfWork, row: EventRow) -> None:
            await renew_loan(work, row.subject)
            held.append(sum(name.startswith("loan:") for name in work.list_loaded_names()))

        await open_loans(store, vault)
        rows = await store.read_integration_events_for_subjects(TITLES)
        await EventHandlerRunner("archive-reactions", store, begin_work, {rows[0].type: react}).handle_events(rows)
        assert held == [1, 2, 1, 2, 1]

    async def test_ignored_event_only_moves_the_checkpoint(self, store: EventStore, vault: KeyVault) -> None:
        projector = build_projector(store, vault, replace(LOANS, ignores=lambda row: row.type == "LoanRenewed"))
        await open_loans(store, vault)
        async with run_in_background(run_projections([projector])):
            await eventually(lambda: has_reached_stream_version(store, "loans", "archive:a", 1))
            await record_loan_renewed(store, vault, "a")
            await eventually(lambda: has_reached_stream_version(store, "loans", "archive:a", 2))
        assert await read_renewals(store) == dict.fromkeys(TITLES, 0)


async def test_other_work_runs_between_the_loads_of_a_chunk(store: EventStore, vault: KeyVault) -> None:
    await open_loans(store, vault)
    work = begin_loan_work(store, vault)
    async for streams in chunks.iter_releasing_chunks(work, ["loan:a", "loan:b"]):
        await work.prefetch_events((), streams)
        for stream in streams:
            asyncio.get_running_loop().call_soon((has_run := asyncio.Event()).set)
            await work.load_aggregate(Loan, stream)
            assert has_run.is_set()
