"""Bulk work starts from a stored snapshot, but never from one that an erasure, a restore or an upgrade has outdated."""

from dataclasses import replace
from unittest.mock import Mock
from uuid import uuid4

import pytest

from shared.case.erasure import when_a_person_is_erased_then_remove_their_documents
from shared.contracts.personal import Personal
from shared.kernel.checks.snapshots import compare_snapshots_with_events
from shared.kernel.commands.chunks import iter_releasing_chunks
from shared.kernel.commands.stored_snapshots import AggregateState, SnapshotSchema, SnapshotStore
from shared.kernel.node import ServiceNode
from tests.kernel.samples import Loan, begin_loan_work, build_loan_service, open_loan, renew_loan
from tests.support.stores import FixedClock


class LoanState(AggregateState):
    title: str
    borrower: Personal | None
    days: int


SNAPSHOTS = SnapshotStore({"loan": SnapshotSchema("loan", Loan, LoanState)}, "this release")
WRONG_DAYS = 999


@pytest.fixture
async def person(store, vault, monkeypatch):
    """Lend a book for 14 + 7 days, and let bulk work take its snapshot."""
    monkeypatch.setattr(Loan, "is_cached", False)
    person = uuid4()
    work = begin_loan_work(store, vault)
    await work.create_person_key(person)
    await open_loan(work, "abai", Personal(person=person, text="Айгүл"))
    await renew_loan(work, "abai")
    await work.commit()
    await load_in_bulk(store, vault)
    return person


async def load_in_bulk(store, vault, snapshots=SNAPSHOTS):
    work = begin_loan_work(store, vault)
    work.service = replace(work.service, snapshots=snapshots)
    [loan] = [await work.load_aggregate(Loan, stream) async for [stream] in iter_releasing_chunks(work, ["loan:abai"])]
    return loan


async def falsify_snapshot(store, vault, person):
    """A load that returns the wrong days has used the snapshot."""
    keys, [stored] = await vault.load_keys([person]), await SNAPSHOTS.fetch(store.pool, ["loan:abai"])
    loan = SNAPSHOTS.unseal(stored, keys).aggregate
    loan.days = WRONG_DAYS
    await SNAPSHOTS.save(store.pool, [SNAPSHOTS.seal(loan, stored.event, {person}, keys)])


async def test_later_events_are_replayed_on_the_snapshot(store, vault, person):
    await falsify_snapshot(store, vault, person)
    work = begin_loan_work(store, vault)
    await renew_loan(work, "abai", 1)
    await work.commit()
    loan = await load_in_bulk(store, vault)
    assert (loan.days, loan.version, loan.borrower.text) == (WRONG_DAYS + 1, 3, "Айгүл")
    assert (await begin_loan_work(store, vault).load_aggregate(Loan, "loan:abai")).days == 22


@pytest.mark.parametrize(
    "statement",
    [
        "delete from snapshots",
        "update snapshots set code_digest = 'an earlier release'",
        "update snapshots set event = gen_random_uuid()",  # A restore took this event back.
        "update snapshots set sealed = substr(sealed, 5)",
        "update snapshots set sealed = '?'",
    ],
)
async def test_missing_outdated_or_damaged_snapshot_changes_nothing(store, vault, person, statement):
    await falsify_snapshot(store, vault, person)
    await store.pool.execute(statement)
    assert (await load_in_bulk(store, vault)).days == 21


def test_other_source_code_has_another_digest(tmp_path, monkeypatch):
    monkeypatch.syspath_prepend(tmp_path)
    for package, days in (("old_library", 14), ("same_library", 14), ("new_library", 21)):
        (tmp_path / package / "loans").mkdir(parents=True)
        (tmp_path / package / "loans" / "domain.py").write_text(f"DAYS = {days}")
    old, same, new = (SnapshotStore.for_package(f"{age}_library").code_digest for age in ("old", "same", "new"))
    assert old == same != new


async def test_snapshot_is_unreadable_after_an_erasure(store, vault, person):
    await falsify_snapshot(store, vault, person)
    assert "Айгүл" not in await store.pool.fetchval("select snapshots::text from snapshots")
    await vault.delete_key(person)
    loan = await load_in_bulk(store, vault)
    assert (loan.days, loan.borrower.text) == (21, None)
    await when_a_person_is_erased_then_remove_their_documents(begin_loan_work(store, vault), Mock(subject=str(person)))
    assert await store.pool.fetchval("select count(*) from snapshots") == 0


async def test_aggregate_with_two_peoples_data_gets_no_snapshot(store, vault, person):
    other = uuid4()
    keys = (await vault.create_key(other)).merge(await vault.load_keys([person]))
    assert SNAPSHOTS.seal(await load_in_bulk(store, vault), uuid4(), {person, other}, keys) is None


async def test_schema_must_name_every_attribute(store, vault, person):
    class ShortState(AggregateState):
        title: str
        borrower: Personal | None

    with pytest.raises(ValueError, match="differ in days"):
        SnapshotSchema("loan", Loan, ShortState).serialize(await load_in_bulk(store, vault))


async def test_verify_finds_a_wrong_snapshot(store, vault, person):
    node = ServiceNode(replace(build_loan_service(), snapshots=SNAPSHOTS), store, vault, FixedClock())
    assert await compare_snapshots_with_events(node, "", 10) == ([], None)
    await falsify_snapshot(store, vault, person)
    [problem], _ = await compare_snapshots_with_events(node, "", 10)
    assert problem.subject == "snapshots/loan:abai"
