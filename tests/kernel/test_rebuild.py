"""A rebuild in worker processes gives the same rows as in one process, and swaps nothing in if a worker dies."""

import os
from collections.abc import Sequence
from concurrent.futures.process import BrokenProcessPool
from dataclasses import replace

import pytest

from shared.contracts.personal import Keys
from shared.kernel.projections.fold import PicklableEventRow
from shared.kernel.projections.projection import ReadModelRows
from shared.kernel.projections.rebuild import rebuild_read_model
from shared.kernel.store.event_store import EventRow, EventStore
from shared.kernel.store.vault import KeyVault
from shared.kernel.subscriptions import held_events
from tests.kernel.loan_projection import (
    LOANS,
    build_projector,
    fold_loan,
    lend_to_named_person,
    read_all_loan_rows,
    store_thirty_loans,
)
from tests.kernel.samples import append_rows, build_foreign_event


def fold_recording_pid(subject: str, rows: Sequence[EventRow], keys: Keys) -> ReadModelRows:
    """Fold a loan, and store the id of the folding process in its `renewals` column."""
    return [{**row, "renewals": os.getpid()} for row in fold_loan(subject, list(rows), keys)]


def fold_crashing_in_worker(subject: str, rows: Sequence[EventRow], keys: Keys) -> ReadModelRows:
    if os.getppid() == int(os.environ["PARENT"]):
        os._exit(9)
    return fold_loan(subject, list(rows), keys)


@pytest.fixture(autouse=True)
def on_two_cores(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("os.sched_getaffinity", lambda _: {0, 1})
    monkeypatch.setattr("shared.kernel.projections.rebuild.SUBJECTS_PER_REBUILD_CHUNK", 4)
    monkeypatch.setattr("shared.kernel.projections.rebuild.MIN_ROWS_FOR_WORKER_PROCESSES", 3)
    monkeypatch.setenv("PARENT", str(os.getpid()))


def test_row_in_a_worker_process_has_every_attribute_of_a_stored_row() -> None:
    properties = {name for name, value in vars(EventRow).items() if isinstance(value, property)}
    assert "source_service" in properties
    assert properties <= set(dir(PicklableEventRow))


async def test_parallel_rebuild_gives_the_same_rows(store: EventStore, vault: KeyVault) -> None:
    await store_thirty_loans(store, vault)
    asan = await lend_to_named_person(store, vault, "zhumabaev", "Асан")
    assert await rebuild_read_model(build_projector(store, vault)) == 31
    projected_rows = await read_all_loan_rows(store)
    assert projected_rows[-1] == ("zhumabaev", 0, "Асан", asan)
    assert {renewals for _, renewals, *_ in projected_rows[:-1]} == {2}


async def test_parallel_rebuild_folds_in_worker_processes(store: EventStore, vault: KeyVault) -> None:
    await store_thirty_loans(store, vault)
    await rebuild_read_model(build_projector(store, vault, replace(LOANS, fold=fold_recording_pid)))
    folded_by = {process for _, process, *_ in await read_all_loan_rows(store)}
    assert folded_by - {os.getpid()}


async def test_parallel_rebuild_defers_subjects_with_missing_events(store: EventStore, vault: KeyVault) -> None:
    await store_thirty_loans(store, vault)
    await append_rows(store, build_foreign_event("zhumabaev", 2, "LoanRenewed", data="{}"))
    await rebuild_read_model(build_projector(store, vault))
    assert [(h.subject, h.awaits) for h in await held_events.list_dead_letter_events(store, include_deferred=True)] == [
        ("zhumabaev", ("zhumabaev",))
    ]


async def test_rebuild_raises_and_changes_nothing_if_a_worker_dies(store: EventStore, vault: KeyVault) -> None:
    await store_thirty_loans(store, vault)
    await rebuild_read_model(build_projector(store, vault))
    before = await read_all_loan_rows(store)
    await store.pool.execute("update views.loans set renewals = 99 where subject = 't1'")
    with pytest.raises(BrokenProcessPool):
        await rebuild_read_model(build_projector(store, vault, replace(LOANS, fold=fold_crashing_in_worker)))
    assert {renewals for subject, renewals, *_ in await read_all_loan_rows(store) if subject == "t1"} == {99}
    assert len(await read_all_loan_rows(store)) == len(before)
