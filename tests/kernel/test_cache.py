"""An event is validated only once. After an erasure, its decrypted data is never returned and soon leaves memory."""

import gc
from functools import partial
from types import SimpleNamespace
from typing import Any
from uuid import UUID, uuid4

import pytest
from hypothesis import given
from hypothesis import strategies as st

from shared.contracts.personal import Personal
from shared.kernel.commands import cache
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.projections.projection import Projector
from shared.kernel.projections.runner import run_projections
from shared.kernel.store.event_store import PERSON_ERASED_NOTIFY_PAYLOAD, EventStore
from shared.kernel.store.vault import KeyRing, KeyVault
from tests.kernel.loan_projection import LOANS
from tests.kernel.processes import connect_processes
from tests.kernel.samples import (
    MARCH_2019,
    Loan,
    LoanOpened,
    append_rows,
    begin_loan_work,
    build_row,
    is_caught_up,
    open_loan,
    renew_loan,
)
from tests.support.waiting import eventually, run_in_background

PERSONS = UUID(int=1), UUID(int=2)
KEYS = [{person: bytes([n]) * 32 for person in PERSONS} for n in range(2)]
"""Two key sets: the one that encrypts the events, and one that the same persons might get later."""


async def lend_to_new_person(store: EventStore, vault: KeyVault) -> tuple[UUID, str]:
    """Lend a book to a new person with a unique name. Return the person's id and name."""
    person, name = uuid4(), f"Асан {uuid4()}"
    await vault.create_key(person)
    work = begin_loan_work(store, vault)
    await work.load_person_keys([person])
    await open_loan(work, "abai", Personal(person=person, text=name))
    await work.commit()
    return person, name


async def read_borrowers(work: UnitOfWork) -> tuple[Personal | None, Personal | None]:
    """Return the borrower as read from the domain event and from the integration event."""
    loan = await work.load_aggregate(Loan, "loan:abai")
    [opened] = await work.load_events("abai")
    return loan.borrower, work.parse_event(LoanOpened, opened).borrower


@pytest.fixture(scope="module", autouse=True)
def hide_older_objects() -> None:
    """Spare `is_in_memory` the millions of objects that earlier tests have left."""
    gc.collect()
    gc.freeze()


def is_in_memory(name: str) -> bool:
    gc.collect()
    return any(isinstance(o, Personal) and o.text == name for o in gc.get_objects())


async def test_second_read_returns_the_cached_event(store: EventStore, vault: KeyVault) -> None:
    await lend_to_new_person(store, vault)
    once, again = (
        await read_borrowers(begin_loan_work(store, vault)),
        await read_borrowers(begin_loan_work(store, vault)),
    )
    assert once[0] is again[0]
    assert once[1] is again[1]


async def test_bypassing_the_cache_stores_nothing(store: EventStore, vault: KeyVault) -> None:
    _, name = await lend_to_new_person(store, vault)
    cache.clear_cache()
    token = cache.BYPASS_CACHE.set(True)
    await read_borrowers(begin_loan_work(store, vault))
    cache.BYPASS_CACHE.reset(token)
    assert not is_in_memory(name)


class TestCacheAfterErasure:
    async def test_erased_name_is_not_served_from_cache(self, store: EventStore, vault: KeyVault) -> None:
        person, name = await lend_to_new_person(store, vault)
        assert [b and b.text for b in await read_borrowers(begin_loan_work(store, vault))] == [name, name]
        await vault.delete_key(person)
        assert [b and b.text for b in await read_borrowers(begin_loan_work(store, vault))] == [None, None]
        assert not is_in_memory(name)

    async def test_erased_name_is_not_served_from_cached_aggregate(self, store: EventStore, vault: KeyVault) -> None:
        person, _ = await lend_to_new_person(store, vault)
        renewing = begin_loan_work(store, vault)
        await renew_loan(renewing, "abai")
        await renewing.commit()
        await vault.delete_key(person)
        assert (await begin_loan_work(store, vault).load_aggregate(Loan, "loan:abai")).borrower.text is None

    async def test_erased_name_is_not_served_after_in_flight_command_commits(
        self, store: EventStore, vault: KeyVault
    ) -> None:
        person, _ = await lend_to_new_person(store, vault)
        renewing = begin_loan_work(store, vault)
        await renew_loan(renewing, "abai")
        await vault.delete_key(person)
        cache.clear_cache()
        await renewing.commit()
        assert (await begin_loan_work(store, vault).load_aggregate(Loan, "loan:abai")).borrower.text is None

    async def test_erasure_event_clears_cache_and_notifies_other_processes(
        self, store: EventStore, vault: KeyVault
    ) -> None:
        person, name = await lend_to_new_person(store, vault)
        await read_borrowers(begin_loan_work(store, vault))
        async with run_in_background(run_projections([Projector(LOANS, store, vault)])):
            await eventually(lambda: is_caught_up(store, "loans"))
            await vault.delete_key(person)
            await append_rows(store, build_row(f"intake:{person}", 1, str(person), "ApplicantErased", origin="intake"))
            await eventually(lambda: _as_awaitable(not is_in_memory(name)))
            await eventually(lambda: _as_awaitable(PERSON_ERASED_NOTIFY_PAYLOAD in store.pending_notifications))

    async def test_erasure_notification_clears_cache(
        self, store: EventStore, vault: KeyVault, second_process_store: EventStore
    ) -> None:
        async with connect_processes(store, second_process_store):
            person, name = await lend_to_new_person(store, vault)
            await read_borrowers(begin_loan_work(store, vault))
            await vault.delete_key(person)
            second_process_store.pending_notifications.add(PERSON_ERASED_NOTIFY_PAYLOAD)
            second_process_store.notify_commit(has_new_events=False)
            await eventually(lambda: _as_awaitable(not is_in_memory(name)))

    async def test_erased_name_expires_from_cache_without_notification(
        self, store: EventStore, vault: KeyVault
    ) -> None:
        person, name = await lend_to_new_person(store, vault)
        await read_borrowers(begin_loan_work(store, vault))
        await vault.delete_key(person)
        assert is_in_memory(name)
        cache.rotate_cache_generations()
        cache.rotate_cache_generations()
        assert not is_in_memory(name)


async def test_cache_entries_expire_automatically(
    store: EventStore, vault: KeyVault, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(cache, "CACHE_ROTATION_INTERVAL_SECONDS", 0.001)
    cache._start_cache_rotation_thread.cache_clear()
    _, name = await lend_to_new_person(store, vault)
    await read_borrowers(begin_loan_work(store, vault))
    await eventually(lambda: _as_awaitable(not is_in_memory(name)))


async def _as_awaitable(value: bool) -> bool:
    return value


def build_encrypted_row(borrower: UUID | None) -> Any:
    """Build a stand-in for a stored event row, with the borrower's name encrypted."""
    event = LoanOpened(
        happened_at=MARCH_2019, title="abai", borrower=borrower and Personal(person=borrower, text=str(borrower))
    )
    return SimpleNamespace(id=uuid4(), data=event.model_dump_json(context=KeyRing(KEYS[0])))


@given(
    st.lists(
        st.one_of(
            st.tuples(st.integers(0, 2), st.lists(st.tuples(st.sampled_from(PERSONS), st.integers(0, 1)))), st.none()
        )
    )
)
def test_cache_returns_only_what_the_callers_keys_decrypt(readings: list[Any]) -> None:
    rows = [build_encrypted_row(None), *map(build_encrypted_row, PERSONS)]
    for reading in readings:
        if reading is None:
            cache.rotate_cache_generations()
            continue
        row, caller_keys = rows[reading[0]], KeyRing({person: KEYS[n][person] for person, n in reading[1]})

        def validate(row: Any = row, caller_keys: KeyRing = caller_keys) -> LoanOpened:
            return LoanOpened.model_validate_json(row.data, context=caller_keys)

        assert cache.get_cached_or_parse_event(row, caller_keys, validate) == validate()


def build_from_rows(cache_key: str, rows: list[Any], keys: KeyRing) -> list[LoanOpened]:
    events = {
        row.id: cache.get_cached_or_parse_event(
            row, keys, partial(LoanOpened.model_validate_json, row.data, context=keys)
        )
        for row in rows
    }
    return cache.get_cached_or_build(cache_key, events, lambda: list(events.values()))


def test_what_was_built_is_reused_only_for_the_same_events() -> None:
    cache_key, keys, rows = str(uuid4()), KeyRing(KEYS[0]), [build_encrypted_row(person) for person in PERSONS]
    assert build_from_rows(cache_key, rows[:1], keys) is build_from_rows(cache_key, rows[:1], keys)
    for others in (rows, rows[:1], rows[1:]):
        built = build_from_rows(cache_key, others, keys)
        assert [event.borrower.text for event in built] == [str(PERSONS[rows.index(row)]) for row in others]


def test_what_was_built_is_dropped_with_the_key() -> None:
    cache_key, rows = str(uuid4()), [build_encrypted_row(PERSONS[0])]
    assert build_from_rows(cache_key, rows, KeyRing(KEYS[0]))[0].borrower.text == str(PERSONS[0])
    assert build_from_rows(cache_key, rows, KeyRing({}))[0].borrower.text is None
    assert cache._get_cache_entry(cache_key) is None


@pytest.mark.parametrize(("count", "is_cached"), [(2, True), (100, False)])
def test_batch_of_a_list_is_not_cached(count: int, is_cached: bool) -> None:
    keys = KeyRing({uuid4(): bytes(32) for _ in range(count)})
    names = [Personal(person=person, text="Асан").model_dump_json(context=keys) for person in keys.person_ids]
    row: Any = SimpleNamespace(id=uuid4(), data=f"[{','.join(names)}]")
    first, second = (cache.get_cached_or_parse_event(row, keys, object) for _ in range(2))
    assert (first is second) == is_cached
