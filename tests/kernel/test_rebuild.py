"""Read models are rebuilt and verified in one pass, a bounded chunk at a time."""

from collections.abc import Sequence
from dataclasses import replace

import pytest

from shared.contracts.personal import Keys
from shared.kernel.checks.read_models import compare_read_models_with_events
from shared.kernel.projections import full_pass
from shared.kernel.projections.fold import PicklableEventRow
from shared.kernel.projections.rebuild import find_build_progress, rebuild_read_model
from shared.kernel.store.event_store import EventRow, EventStore
from shared.kernel.store.vault import KeyVault
from shared.kernel.subscriptions import held_events
from tests.kernel.loan_projection import (
    LOANS,
    build_projector,
    read_keys,
    store_thirty_loans,
)
from tests.kernel.samples import append_rows, build_foreign_event


def test_row_in_a_worker_process_has_every_attribute_of_a_stored_row() -> None:
    properties = {name for name, value in vars(EventRow).items() if isinstance(value, property)}
    assert "source_service" in properties
    assert properties <= set(dir(PicklableEventRow))


@pytest.mark.parametrize(("limit", "value", "largest_chunk"), [("EVENTS", 13, 12), ("BYTES", 1, 3)])
async def test_read_models_share_one_read_of_each_event(
    store: EventStore, vault: KeyVault, monkeypatch: pytest.MonkeyPatch, limit: str, value: int, largest_chunk: int
) -> None:
    monkeypatch.setattr(full_pass, f"MAX_{limit}_PER_CHUNK", value)
    monkeypatch.setattr(full_pass, "SUBJECTS_PER_PAGE", 11)
    await store_thirty_loans(store, vault)
    chunks = []

    async def prepare(store: EventStore, vault: KeyVault, rows: Sequence[EventRow]) -> Keys:
        chunks.append(len(rows))
        return await read_keys(store, vault, rows)

    both = [build_projector(store, vault, replace(LOANS, name=name, prepare=prepare)) for name in ("loans", "copies")]
    assert await rebuild_read_model(*both) == 60
    assert sum(chunks) == 90
    assert await compare_read_models_with_events(both, "", 100) == ([], None)
    assert sum(chunks) == 180
    assert max(chunks) == largest_chunk


async def test_check_names_each_read_models_own_differences(
    store: EventStore, vault: KeyVault, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("shared.kernel.checks.read_models.RECHECK_DELAY_SECONDS", 0)
    await store_thirty_loans(store, vault)
    both = [build_projector(store, vault, replace(LOANS, name=name)) for name in ("loans", "copies")]
    await rebuild_read_model(*both)
    await store.pool.execute(
        "delete from views.loans where subject = 't1'; insert into views.copies values ('a', 0), ('z', 0)"
    )
    first, after = await compare_read_models_with_events(both, "", 20)
    assert after
    rest, _ = await compare_read_models_with_events(both, after, 20)
    assert [problem.subject for problem in first + rest] == ["copies/a", "loans/t1", "copies/z"]


async def test_rebuild_defers_subjects_with_missing_events(store: EventStore, vault: KeyVault) -> None:
    await store_thirty_loans(store, vault)
    await append_rows(store, build_foreign_event("zhumabaev", 2, "LoanRenewed", data="{}"))
    await rebuild_read_model(build_projector(store, vault))
    assert [(h.subject, h.awaits) for h in await held_events.list_dead_letter_events(store, include_deferred=True)] == [
        ("zhumabaev", ("zhumabaev",))
    ]


async def test_other_sessions_see_the_progress(
    store: EventStore, vault: KeyVault, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(full_pass, "SUBJECTS_PER_PAGE", 11)
    await store_thirty_loans(store, vault)
    seen = []

    async def prepare(store: EventStore, vault: KeyVault, rows: Sequence[EventRow]) -> Keys:
        seen.append(await find_build_progress(projector))
        return await read_keys(store, vault, rows)

    projector = build_projector(store, vault, replace(LOANS, prepare=prepare))
    await rebuild_read_model(projector)
    assert seen == [(0, 0), (11, 30), (22, 30)]
