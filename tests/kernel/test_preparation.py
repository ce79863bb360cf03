"""A new release's read models are built beside the live ones, and swapped in by its first start."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import UTC, date, datetime
from unittest.mock import AsyncMock, patch
from uuid import UUID

import pytest

from shared.calendar.amendments import Amendment, Amendments, assume_amendments
from shared.kernel.migrate import INVALIDATE_READ_MODELS_SQL
from shared.kernel.projections.preparation import adopt_prepared_read_models, is_catching_up, prepare_read_models
from shared.kernel.projections.projection import Projection, Projector
from shared.kernel.projections.rebuild import is_read_model_built, rebuild_read_model
from shared.kernel.store.event_store import EventRow, EventStore
from shared.kernel.store.vault import KeyRing, KeyVault
from shared.kernel.subscriptions.held_events import list_dead_letter_events
from shared.transport.watermark import save_event_delivery_watermarks
from tests.kernel.loan_projection import (
    LOANS,
    erase_person,
    lend_to_named_person,
    read_all_loan_rows,
    read_keys,
    read_renewals,
    record_loan_opened,
    record_loan_renewed,
)
from tests.kernel.samples import append_rows, build_foreign_event

NEW_LOANS = replace(LOANS, fold_version=2, inputs_version=lambda: "calendar")
COUNT_PREPARED_SQL = "select count(*) from pg_class where relnamespace = 'views'::regnamespace and relname ~ '^prepar'"
PREPARED_NAMES_SQL = "select array(select borrower from views.prepared_loans order by 1)"


@pytest.fixture(autouse=True)
async def asan(store: EventStore, vault: KeyVault) -> UUID:
    """Let the old release build its read model of two loans."""
    person = await lend_to_named_person(store, vault, "abai", "Асан")
    await lend_to_named_person(store, vault, "auezov", "Үсен")
    await rebuild_read_model(Projector(LOANS, store, vault))
    return person


async def prepare(store: EventStore, vault: KeyVault, projection: Projection = NEW_LOANS) -> bool:
    return bool(await prepare_read_models(store, [Projector(projection, store, vault)]))


async def adopt(store: EventStore, vault: KeyVault, projection: Projection = NEW_LOANS) -> bool:
    projector = Projector(projection, store, vault)
    await adopt_prepared_read_models(store, [projector])
    assert await store.pool.fetchval(COUNT_PREPARED_SQL) == 0
    return await is_read_model_built(projector)


async def test_start_computes_only_what_has_changed(store: EventStore, vault: KeyVault) -> None:
    await prepare(store, vault)
    await store.pool.execute("update views.prepared_loans set renewals = 99")
    await record_loan_renewed(store, vault, "abai")
    await record_loan_opened(store, vault, "zhumabaev")
    assert await adopt(store, vault)
    assert await read_renewals(store) == {"abai": 1, "auezov": 99, "zhumabaev": 0}


async def test_start_after_an_interrupted_one_still_catches_up(store: EventStore, vault: KeyVault) -> None:
    await prepare(store, vault)
    await record_loan_renewed(store, vault, "abai")
    failing = patch("shared.kernel.projections.preparation.run_projections", AsyncMock(side_effect=ConnectionError))
    with failing, pytest.raises(ConnectionError):
        await adopt(store, vault)
    assert await is_catching_up(store)
    assert await adopt(store, vault)
    assert (await read_renewals(store))["abai"] == 1
    assert not await is_catching_up(store)


async def test_old_release_may_restart_and_rebuild(store: EventStore, vault: KeyVault) -> None:
    old = Projector(LOANS, store, vault)
    await prepare(store, vault)
    assert await is_read_model_built(old)
    await adopt_prepared_read_models(store, [old])
    await rebuild_read_model(old)
    assert await adopt(store, vault)


async def test_erasure_reaches_the_prepared_table_at_once(store: EventStore, vault: KeyVault, asan: UUID) -> None:
    await prepare(store, vault)
    await erase_person(store, vault, asan)
    assert await store.pool.fetchval(PREPARED_NAMES_SQL) == ["Үсен"]
    assert await adopt(store, vault)
    assert (await read_all_loan_rows(store))[0] == ("abai", 0, None, asan)


async def test_erasure_during_the_preparation_leaves_no_name(store: EventStore, vault: KeyVault, asan: UUID) -> None:
    async def erase_after_reading(store: EventStore, vault: KeyVault, rows: Sequence[EventRow]) -> KeyRing:
        keys = await read_keys(store, vault, rows)
        if keys.has_key(asan):
            await erase_person(store, vault, asan)
        return keys

    await prepare(store, vault, replace(NEW_LOANS, prepare=erase_after_reading))
    assert await store.pool.fetchval(PREPARED_NAMES_SQL) == ["Үсен"]


async def test_damaged_preparation_does_not_stop_an_erasure(store: EventStore, vault: KeyVault, asan: UUID) -> None:
    await prepare(store, vault)
    await store.pool.execute("drop table views.preparation_pending")
    await erase_person(store, vault, asan)
    assert await store.read_stream(f"intake:{asan}")


@pytest.mark.parametrize(("hours", "is_kept"), [(47, True), (49, False)])
async def test_preparation_expires(store: EventStore, vault: KeyVault, hours: int, is_kept: bool) -> None:
    await prepare(store, vault)
    await store.pool.execute(f"update views.preparation set expires_at = expires_at - interval '{hours} hours'")
    await save_event_delivery_watermarks(store.pool, {"intake": datetime.now(UTC)})
    assert bool(await store.pool.fetchval(COUNT_PREPARED_SQL)) == is_kept
    assert await adopt(store, vault) == is_kept


async def test_only_the_new_release_sees_its_deferred_subjects(store: EventStore, vault: KeyVault) -> None:
    await append_rows(store, build_foreign_event("zhumabaev", 2, "LoanRenewed", data="{}"))
    await prepare(store, vault)
    assert await list_dead_letter_events(store, include_deferred=True) == []
    assert await adopt(store, vault)
    [held] = await list_dead_letter_events(store, include_deferred=True)
    assert (held.subscription, held.subject) == ("loans", "zhumabaev")


async def test_another_definition_is_not_adopted(store: EventStore, vault: KeyVault) -> None:
    await prepare(store, vault)
    assert not await adopt(store, vault, replace(NEW_LOANS, fold_version=3))


async def test_restore_or_migration_invalidates_the_preparation(store: EventStore, vault: KeyVault) -> None:
    await prepare(store, vault)
    await store.pool.execute(INVALIDATE_READ_MODELS_SQL)
    assert not await adopt(store, vault)


@pytest.mark.parametrize("has_deadlines", [True, False])
async def test_amendment_outdates_prepared_deadlines(store: EventStore, vault: KeyVault, has_deadlines: bool) -> None:
    projection = NEW_LOANS if has_deadlines else replace(NEW_LOANS, inputs_version=None)
    await prepare(store, vault, projection)
    with assume_amendments(Amendments((Amendment("kz-2015", (date(2019, 3, 5),), (), None, "a decree"),))):
        assert await adopt(store, vault, projection) != has_deadlines


@pytest.mark.parametrize("is_repeated", [True, False])
async def test_unfinished_preparation_must_be_repeated(store: EventStore, vault: KeyVault, is_repeated: bool) -> None:
    async def fail(*_: object) -> None:
        raise ConnectionError

    await prepare(store, vault)
    with pytest.raises(ConnectionError):
        await prepare(store, vault, replace(NEW_LOANS, prepare=fail))
    if is_repeated:
        await prepare(store, vault)
    assert await adopt(store, vault) == is_repeated


async def test_read_model_that_needs_a_migration_is_left_out(store: EventStore, vault: KeyVault) -> None:
    assert not await prepare(store, vault, replace(NEW_LOANS, prepare=lambda *_: store.pool.fetch("table added_later")))
    later = replace(NEW_LOANS, name="later", table_ddl="create table {table}(subject text default added_later())")
    both = [Projector(projection, store, vault) for projection in (later, NEW_LOANS)]
    assert await prepare_read_models(store, both) == both[1:]
