"""A read model's totals follow its rows through changes and rebuilds."""

from dataclasses import replace

from shared.kernel.checks.read_models import compare_read_models_with_events
from shared.kernel.projections.rebuild import ensure_read_model_built, is_read_model_built, rebuild_read_model
from shared.kernel.projections.runner import recompute_read_model_rows
from shared.kernel.projections.totals import Totals
from shared.kernel.store.event_store import EventStore
from shared.kernel.store.vault import KeyVault
from tests.kernel.loan_projection import LOANS, build_projector, record_loan_opened, record_loan_renewed

TOTALS = Totals("{rows}", {"renewals": "nullif(renewals, 0)"}, {"loans": "1", "letters": "length(subject)"})
COUNTED_LOANS = replace(LOANS, totals=TOTALS)


async def read_totals(store: EventStore) -> set[tuple[int | None, int, int]]:
    return {tuple(row) for row in await store.pool.fetch("select * from views.loans_totals")}


async def test_totals_follow_the_rows(store: EventStore, vault: KeyVault) -> None:
    projector = build_projector(store, vault, COUNTED_LOANS)
    await record_loan_opened(store, vault, "abai")
    await ensure_read_model_built(projector)
    await record_loan_opened(store, vault, "auezov")
    await recompute_read_model_rows(projector, "auezov")
    assert await read_totals(store) == {(None, 2, 10)}
    await record_loan_renewed(store, vault, "abai")
    await recompute_read_model_rows(projector, "abai")
    assert await read_totals(store) == {(None, 1, 6), (1, 1, 4)}
    await store.pool.execute("update views.loans set renewals = 1")
    assert await read_totals(store) == {(1, 2, 10)}
    await rebuild_read_model(projector)
    await store.pool.execute("delete from views.loans where subject = 'abai'")
    assert await read_totals(store) == {(None, 1, 6)}


async def test_new_definition_of_totals_needs_a_rebuild(store: EventStore, vault: KeyVault) -> None:
    await ensure_read_model_built(build_projector(store, vault, COUNTED_LOANS))
    changed = replace(LOANS, totals=replace(TOTALS, sums={"loans": "1"}))
    assert not await is_read_model_built(build_projector(store, vault, changed))


async def test_check_finds_wrong_totals(store: EventStore, vault: KeyVault) -> None:
    projector = build_projector(store, vault, COUNTED_LOANS)
    await record_loan_opened(store, vault, "abai")
    await ensure_read_model_built(projector)
    assert await compare_read_models_with_events([projector], "", 10) == ([], None)
    await store.pool.execute("update views.loans_totals set letters = 5")
    [problem], _ = await compare_read_models_with_events([projector], "", 10)
    assert "loans/totals" in str(problem)
