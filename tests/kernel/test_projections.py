"""Read models always match their events, whether they are updated live or rebuilt during concurrent writes."""

import asyncio
from collections.abc import Sequence
from dataclasses import replace
from uuid import uuid4

import asyncpg
import pytest

from shared.kernel.projections.projection import Projection, ReadModelRows
from shared.kernel.projections.rebuild import ensure_read_model_built, rebuild_read_model
from shared.kernel.projections.runner import recompute_read_model_rows, run_projections
from shared.kernel.store.event_store import EventRow, EventStore
from shared.kernel.store.vault import KeyRing, KeyVault
from shared.kernel.subscriptions import held_events
from tests.kernel.loan_projection import (
    LOANS,
    TABLE_DDL,
    build_projector,
    erase_person,
    fold_loan,
    has_renewals,
    lend_to_named_person,
    read_all_loan_rows,
    read_keys,
    read_renewals,
    record_loan_opened,
    record_loan_renewed,
    store_thirty_loans,
)
from tests.kernel.samples import (
    LoanOpened,
    LoanRenewed,
    append_rows,
    build_foreign_event,
    build_row,
    is_caught_up,
)
from tests.support.stores import MARCH_2019
from tests.support.waiting import eventually, run_in_background


async def project_until_caught_up(store: EventStore, vault: KeyVault, projection: Projection = LOANS) -> None:
    async with run_in_background(run_projections([build_projector(store, vault, projection)])):
        await eventually(lambda: is_caught_up(store, projection.name))


class TestLiveProjection:
    async def test_read_model_reflects_new_events(self, store: EventStore, vault: KeyVault) -> None:
        async with run_in_background(run_projections([build_projector(store, vault)])):
            await record_loan_opened(store, vault, "abai")
            await record_loan_opened(store, vault, "auezov")
            await record_loan_renewed(store, vault, "abai")
            await eventually(lambda: has_renewals(store, {"abai": 1, "auezov": 0}))

    async def test_irrelevant_events_leave_read_model_unchanged(self, store: EventStore, vault: KeyVault) -> None:
        await append_rows(store, build_foreign_event("sitting", 1))
        await record_loan_opened(store, vault, "abai")
        await project_until_caught_up(store, vault)
        assert await read_renewals(store) == {"abai": 0}

    async def test_event_arrival_order_does_not_affect_read_model(self, store: EventStore, vault: KeyVault) -> None:
        """A renewal that arrives before its loan was opened is deferred, and is folded together with the opening."""
        data = LoanRenewed(happened_at=MARCH_2019, days=7).model_dump_json()
        await append_rows(store, build_foreign_event("abai", 2, "LoanRenewed", data=data))
        await project_until_caught_up(store, vault)
        assert await read_renewals(store) == {}
        assert [
            (h.subject, h.awaits) for h in await held_events.list_dead_letter_events(store, include_deferred=True)
        ] == [("abai", ("abai",))]
        data = LoanOpened(happened_at=MARCH_2019, title="abai").model_dump_json()
        await append_rows(store, build_foreign_event("abai", 1, "LoanOpened", data=data))
        await project_until_caught_up(store, vault)
        assert await read_renewals(store) == {"abai": 1}
        assert await held_events.list_dead_letter_events(store, include_deferred=True) == []

    async def test_two_workers_produce_a_correct_read_model(self, store: EventStore, vault: KeyVault) -> None:
        second = await EventStore(store.service, store.dsn).open()
        async with run_in_background(
            run_projections([build_projector(store, vault)]), run_projections([build_projector(second, vault)])
        ):
            for n in range(20):
                await record_loan_opened(store, vault, f"t{n}")
                await record_loan_renewed(store, vault, f"t{n}")
            await eventually(lambda: has_renewals(store, {f"t{n}": 1 for n in range(20)}))
        await second.close()


class TestFailingFold:
    async def test_failing_subject_keeps_old_rows_while_others_update(
        self, store: EventStore, vault: KeyVault, caplog: pytest.LogCaptureFixture
    ) -> None:
        await record_loan_opened(store, vault, "abai")
        await project_until_caught_up(store, vault)
        await record_loan_renewed(store, vault, "abai")
        await record_loan_opened(store, vault, "auezov")
        await project_until_caught_up(store, vault, build_failing_projection("abai"))
        assert await read_renewals(store) == {"abai": 0, "auezov": 0}
        [parked] = await held_events.list_dead_letter_events(store)
        assert (parked.subscription, parked.subject) == ("loans", "abai")
        [logged] = [record.fields for record in caplog.records if record.message == "projection-failed"]
        assert (logged["read_model"], logged["event"]) == ("loans", parked.event_id)

    async def test_retry_folds_dead_lettered_subject(self, store: EventStore, vault: KeyVault) -> None:
        await record_loan_opened(store, vault, "abai")
        await project_until_caught_up(store, vault, build_failing_projection("abai"))
        await recompute_read_model_rows(build_projector(store, vault), "abai")
        assert await read_renewals(store) == {"abai": 0}
        assert await held_events.list_dead_letter_events(store) == []

    @pytest.mark.parametrize("unstorable_text", ["a\0b", "\ud800"])
    async def test_unstorable_text_dead_letters_only_its_subject(
        self, store: EventStore, vault: KeyVault, unstorable_text: str
    ) -> None:
        def fold(subject: str, rows: list[EventRow], keys: KeyRing) -> ReadModelRows:
            name = unstorable_text if subject == "abai" else "\\u0000"  # six ordinary characters, not a NUL
            return [{"subject": subject, "renewals": 0, "borrower": name}]

        await record_loan_opened(store, vault, "abai")
        await record_loan_opened(store, vault, "auezov")
        await project_until_caught_up(store, vault, replace(LOANS, fold=fold))
        assert await read_all_loan_rows(store) == [("auezov", 0, "\\u0000", None)]
        assert [h.subject for h in await held_events.list_dead_letter_events(store)] == ["abai"]


@pytest.fixture
def small_rebuild_chunks(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("shared.kernel.projections.full_pass.MAX_EVENTS_PER_CHUNK", 22)


@pytest.mark.usefixtures("small_rebuild_chunks")
class TestRebuild:
    async def test_rebuild_gives_the_same_rows_as_live_projection(self, store: EventStore, vault: KeyVault) -> None:
        await store_thirty_loans(store, vault)
        await project_until_caught_up(store, vault)
        live = await read_all_loan_rows(store)
        assert await rebuild_read_model(build_projector(store, vault)) == 30
        assert await read_all_loan_rows(store) == live
        assert len(live) == 30

    async def test_failed_rebuild_leaves_live_table_unchanged(self, store: EventStore, vault: KeyVault) -> None:
        await store_thirty_loans(store, vault)
        await project_until_caught_up(store, vault)
        chunks: list[int] = []

        async def prepare(event_store: EventStore, keys: KeyVault, rows: Sequence[EventRow]) -> KeyRing:
            chunks.append(len(rows))
            if len(chunks) == 3:
                raise ConnectionError
            return await read_keys(event_store, keys, rows)

        await store.pool.execute("update views.loans set renewals = 99")
        failing = build_projector(store, vault, replace(LOANS, prepare=prepare))
        with pytest.raises(ConnectionError):
            await rebuild_read_model(failing)
        assert set((await read_renewals(store)).values()) == {99}
        assert await rebuild_read_model(failing) == 30
        assert set((await read_renewals(store)).values()) == {2}

    async def test_rebuild_can_be_repeated(self, store: EventStore, vault: KeyVault) -> None:
        await store_thirty_loans(store, vault)
        for _ in range(3):
            await rebuild_read_model(build_projector(store, vault))
        assert len(await read_renewals(store)) == 30

    async def test_rebuild_repairs_corrupted_rows(self, store: EventStore, vault: KeyVault) -> None:
        await store_thirty_loans(store, vault)
        await project_until_caught_up(store, vault)
        expected_rows = await read_all_loan_rows(store)
        await store.pool.execute("update views.loans set renewals = 99; delete from views.loans where subject = 't1'")
        await rebuild_read_model(build_projector(store, vault))
        assert await read_all_loan_rows(store) == expected_rows

    async def test_rebuild_loses_no_concurrent_events(self, store: EventStore, vault: KeyVault) -> None:
        """Nothing is written afterwards, so the subscription must replay the events that it handled during the
        rebuild.
        """
        await store_thirty_loans(store, vault)
        view = build_projector(store, vault)
        async with run_in_background(run_projections([view])):
            await eventually(lambda: is_caught_up(store, "loans"))
            for _ in range(3):
                writing = [record_loan_renewed(store, vault, f"t{n}") for n in range(30)]
                await asyncio.gather(
                    rebuild_read_model(view), *writing, record_loan_opened(store, vault, f"new-{uuid4()}")
                )
            await eventually(
                lambda: has_total_renewals(store, 30 * 2 + 3 * 30)
            )  # two each before, three rounds of one each
        assert len(await read_renewals(store)) == 33

    async def test_rebuild_resumes_subject_whose_dependency_arrives_meanwhile(
        self, store: EventStore, vault: KeyVault
    ) -> None:
        """The rebuild defers a subject, and the missing event arrives before the tables are swapped."""
        data = LoanRenewed(happened_at=MARCH_2019, days=7).model_dump_json()
        await append_rows(store, build_foreign_event("abai", 2, "LoanRenewed", data=data))
        slow = asyncio.Event()

        async def prepare(event_store: EventStore, keys: KeyVault, rows: Sequence[EventRow]) -> KeyRing:
            if rows and slow.is_set():
                slow.clear()
                await record_loan_opened(store, vault, "abai-other")
                data = LoanOpened(happened_at=MARCH_2019, title="abai").model_dump_json()
                await append_rows(store, build_foreign_event("abai", 1, "LoanOpened", data=data))
                await eventually(lambda: is_caught_up(store, "loans"))
            return await read_keys(event_store, keys, rows)

        async with run_in_background(run_projections([build_projector(store, vault)])):
            await eventually(lambda: is_caught_up(store, "loans"))
            slow.set()
            await rebuild_read_model(build_projector(store, vault, replace(LOANS, prepare=prepare)))
            await eventually(lambda: has_renewals(store, {"abai": 1, "abai-other": 0}))

    async def test_readers_never_see_a_half_built_read_model(self, store: EventStore, vault: KeyVault) -> None:
        await store_thirty_loans(store, vault)
        await project_until_caught_up(store, vault)
        counts: set[int] = set()
        done = asyncio.Event()

        async def read() -> None:
            while not done.is_set():
                counts.add(await store.pool.fetchval("select count(*) from views.loans"))

        reading = asyncio.create_task(read())
        for _ in range(5):
            await rebuild_read_model(build_projector(store, vault))
        done.set()
        await reading
        assert counts == {30}

    async def test_concurrent_rebuilds_take_turns(self, store: EventStore, vault: KeyVault) -> None:
        await store_thirty_loans(store, vault)
        view = build_projector(store, vault)
        first, second, _ = await asyncio.gather(
            rebuild_read_model(view), rebuild_read_model(view), ensure_read_model_built(view)
        )
        assert (first, second) == (30, 30)
        assert len(await read_renewals(store)) == 30


class TestChangedProjection:
    async def test_changed_table_definition_triggers_rebuild(self, store: EventStore, vault: KeyVault) -> None:
        await store_thirty_loans(store, vault)
        await project_until_caught_up(store, vault)
        await ensure_read_model_built(build_projector(store, vault, build_projection_with_length()))
        lengths = await store.pool.fetch("select subject, length from views.loans where subject in ('t1', 't10')")
        assert {r["subject"]: r["length"] for r in lengths} == {"t1": 2, "t10": 3}

    async def test_changed_fold_triggers_rebuild_only_with_new_fold_version(
        self, store: EventStore, vault: KeyVault
    ) -> None:
        def fold_total(subject: str, rows: list[EventRow], keys: KeyRing) -> ReadModelRows:
            return [{**row, "renewals": row["renewals"] + 100} for row in fold_loan(subject, rows, keys)]

        await record_loan_opened(store, vault, "abai")
        await project_until_caught_up(store, vault)
        await ensure_read_model_built(build_projector(store, vault, replace(LOANS, fold=fold_total)))
        assert await read_renewals(store) == {"abai": 0}
        await ensure_read_model_built(build_projector(store, vault, replace(LOANS, fold=fold_total, fold_version=2)))
        assert await read_renewals(store) == {"abai": 100}

    async def test_changed_inputs_version_triggers_rebuild(self, store: EventStore, vault: KeyVault) -> None:
        await record_loan_opened(store, vault, "abai")
        projection = replace(LOANS, inputs_version=lambda: "calendar 1")
        await ensure_read_model_built(build_projector(store, vault, projection))
        original_oid = await store.pool.fetchval("select 'views.loans'::regclass::oid")
        await ensure_read_model_built(build_projector(store, vault, projection))
        assert await store.pool.fetchval("select 'views.loans'::regclass::oid") == original_oid
        await ensure_read_model_built(
            build_projector(store, vault, replace(projection, inputs_version=lambda: "calendar 2"))
        )
        assert await store.pool.fetchval("select 'views.loans'::regclass::oid") != original_oid

    async def test_old_read_model_stays_if_new_one_cannot_be_built(self, store: EventStore, vault: KeyVault) -> None:
        await store_thirty_loans(store, vault)
        await project_until_caught_up(store, vault)
        with pytest.raises(asyncpg.UndefinedObjectError):
            await ensure_read_model_built(
                build_projector(store, vault, replace(LOANS, table_ddl="create table {table}(subject nonsense)"))
            )
        assert len(await read_renewals(store)) == 30

    async def test_unchanged_projection_is_not_rebuilt(self, store: EventStore, vault: KeyVault) -> None:
        await store_thirty_loans(store, vault)
        await project_until_caught_up(store, vault)
        before = await store.pool.fetchval("select 'views.loans'::regclass::oid")
        await ensure_read_model_built(build_projector(store, vault))
        assert await store.pool.fetchval("select 'views.loans'::regclass::oid") == before


class TestProjectionAfterErasure:
    async def test_erased_persons_rows_are_refolded_without_the_name(self, store: EventStore, vault: KeyVault) -> None:
        asan, marat = (
            await lend_to_named_person(store, vault, "abai", "Асан"),
            await lend_to_named_person(store, vault, "auezov", "Марат"),
        )
        await project_until_caught_up(store, vault)
        await erase_person(store, vault, asan)
        await project_until_caught_up(store, vault)
        assert await read_all_loan_rows(store) == [("abai", 0, None, asan), ("auezov", 0, "Марат", marat)]

    async def test_erased_persons_row_is_deleted_if_refold_fails(self, store: EventStore, vault: KeyVault) -> None:
        asan = await lend_to_named_person(store, vault, "abai", "Асан")
        await project_until_caught_up(store, vault)
        await erase_person(store, vault, asan)
        await project_until_caught_up(store, vault, build_failing_projection("abai"))
        assert await read_all_loan_rows(store) == []

    async def test_erasure_with_invalid_person_id_does_not_block_others(
        self, store: EventStore, vault: KeyVault
    ) -> None:
        asan = await lend_to_named_person(store, vault, "abai", "Асан")
        await project_until_caught_up(store, vault)
        await append_rows(store, build_row("intake:nobody", 1, "nobody", "ApplicantErased", origin="intake"))
        await erase_person(store, vault, asan)
        await project_until_caught_up(store, vault)
        assert await read_all_loan_rows(store) == [("abai", 0, None, asan)]

    async def test_erasure_during_rebuild_leaves_no_name(self, store: EventStore, vault: KeyVault) -> None:
        asan = await lend_to_named_person(store, vault, "abai", "Асан")
        pending_erasures = [asan]

        async def prepare(event_store: EventStore, keys: KeyVault, rows: Sequence[EventRow]) -> KeyRing:
            read = await read_keys(event_store, keys, rows)
            if pending_erasures:
                await erase_person(store, vault, pending_erasures.pop())
            return read

        async with run_in_background(run_projections([build_projector(store, vault)])):
            await eventually(lambda: is_caught_up(store, "loans"))
            await rebuild_read_model(build_projector(store, vault, replace(LOANS, prepare=prepare)))
            await eventually(lambda: is_caught_up(store, "loans"))
            assert await read_all_loan_rows(store) == [("abai", 0, None, asan)]

    async def test_rebuild_after_erasure_shows_no_name(self, store: EventStore, vault: KeyVault) -> None:
        asan = await lend_to_named_person(store, vault, "abai", "Асан")
        await erase_person(store, vault, asan)
        await rebuild_read_model(build_projector(store, vault))
        assert await read_all_loan_rows(store) == [("abai", 0, None, asan)]


def build_failing_projection(subject: str) -> Projection:
    def fold(folded_subject: str, rows: list[EventRow], keys: KeyRing) -> ReadModelRows:
        if folded_subject == subject:
            raise ZeroDivisionError
        return fold_loan(folded_subject, rows, keys)

    return replace(LOANS, fold=fold)


def build_projection_with_length() -> Projection:
    def fold(subject: str, rows: list[EventRow], keys: KeyRing) -> ReadModelRows:
        return [{**row, "length": len(subject)} for row in fold_loan(subject, rows, keys)]

    return replace(LOANS, table_ddl=TABLE_DDL.replace("borrower text", "borrower text, length int"), fold=fold)


async def has_total_renewals(store: EventStore, expected: int) -> bool:
    return bool(await store.pool.fetchval("select sum(renewals) from views.loans") == expected)
