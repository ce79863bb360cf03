"""A fact is validated once, and what was opened in it is shown to nobody, and soon kept nowhere, once its person is erased."""

import gc
from types import SimpleNamespace
from typing import Any
from uuid import UUID, uuid4

import pytest
from hypothesis import given
from hypothesis import strategies as st

from shared.contracts.personal import Personal
from shared.kernel import lately
from shared.kernel.bells import ring_between_processes
from shared.kernel.log import ERASED, Log
from shared.kernel.projecting import project
from shared.kernel.vault import Keys, Vault
from shared.kernel.views import Projector
from shared.kernel.work import UnitOfWork
from tests.kernel.samples import (
    MARCH_2019,
    Loan,
    LoanOpened,
    both_listen,
    caught_up,
    open_loan,
    put,
    renew_loan,
    row,
    work_on,
)
from tests.kernel.test_views import LOANS
from tests.support.waiting import beside, eventually

PERSONS = UUID(int=1), UUID(int=2)
KEYS = [{person: bytes([n]) * 32 for person in PERSONS} for n in range(2)]
"""The keys that the facts are sealed with, and those that the same persons may be given later."""


async def lent(log: Log, vault: Vault) -> tuple[UUID, str]:
    """A book lent to somebody with a name that nobody else has."""
    person, name = uuid4(), f"Асан {uuid4()}"
    await vault.create(person)
    work = work_on(log, vault)
    await work.learn_persons([person])
    await open_loan(work, "abai", Personal(person=person, text=name))
    await work.commit()
    return person, name


async def borrowers(work: UnitOfWork) -> tuple[Personal | None, Personal | None]:
    """As the private fact and as the public one name them."""
    loan = await work.load(Loan, "loan:abai")
    [opened] = await work.facts("abai")
    return loan.borrower, work.read(LoanOpened, opened).borrower


def in_memory(name: str) -> bool:
    gc.collect()
    return any(isinstance(o, Personal) and o.text == name for o in gc.get_objects())


async def test_who_reads_a_fact_again_is_given_the_same(log: Log, vault: Vault) -> None:
    await lent(log, vault)
    once, again = await borrowers(work_on(log, vault)), await borrowers(work_on(log, vault))
    assert once[0] is again[0]
    assert once[1] is again[1]


async def test_who_reads_each_fact_once_keeps_none(log: Log, vault: Vault) -> None:
    _, name = await lent(log, vault)
    lately.forget_all()
    token = lately.ONCE.set(True)
    await borrowers(work_on(log, vault))
    lately.ONCE.reset(token)
    assert not in_memory(name)


class TestWhenSomebodyIsErasedWhoseNameWasJustRead:
    async def test_nobody_reads_it_any_more(self, log: Log, vault: Vault) -> None:
        person, name = await lent(log, vault)
        assert [b and b.text for b in await borrowers(work_on(log, vault))] == [name, name]
        await vault.forget(person)
        assert [b and b.text for b in await borrowers(work_on(log, vault))] == [None, None]
        assert not in_memory(name)

    async def test_nor_from_what_the_command_left_that_wrote_it(self, log: Log, vault: Vault) -> None:
        person, _ = await lent(log, vault)
        renewing = work_on(log, vault)
        await renew_loan(renewing, "abai")
        await renewing.commit()
        await vault.forget(person)
        assert (await work_on(log, vault).load(Loan, "loan:abai")).borrower.text is None

    async def test_nor_from_a_command_that_was_under_way(self, log: Log, vault: Vault) -> None:
        person, _ = await lent(log, vault)
        renewing = work_on(log, vault)
        await renew_loan(renewing, "abai")
        await vault.forget(person)
        lately.forget_all()
        await renewing.commit()
        assert (await work_on(log, vault).load(Loan, "loan:abai")).borrower.text is None

    async def test_a_process_that_follows_the_log_forgets_it_at_once_and_tells_the_others(
        self, log: Log, vault: Vault
    ) -> None:
        person, name = await lent(log, vault)
        await borrowers(work_on(log, vault))
        async with beside(project([Projector(LOANS, log, vault)])):
            await eventually(lambda: caught_up(log, "loans"))
            await vault.forget(person)
            await put(log, row(f"intake:{person}", 1, str(person), "ApplicantErased", origin="intake"))
            await eventually(lambda: _is(not in_memory(name)))
            await eventually(lambda: _is(ERASED in log.news))

    async def test_so_does_one_that_is_told(self, log: Log, vault: Vault, beyond: Log) -> None:
        async with beside(ring_between_processes(log), ring_between_processes(beyond)):
            await eventually(lambda: both_listen(log))
            person, name = await lent(log, vault)
            await borrowers(work_on(log, vault))
            await vault.forget(person)
            beyond.news.add(ERASED)
            beyond.ring(facts=False)
            await eventually(lambda: _is(not in_memory(name)))

    async def test_it_leaves_the_memory_of_a_process_that_hears_nothing_of_it(self, log: Log, vault: Vault) -> None:
        person, name = await lent(log, vault)
        await borrowers(work_on(log, vault))
        await vault.forget(person)
        assert in_memory(name)
        lately.grow_old()
        lately.grow_old()
        assert not in_memory(name)


async def test_what_is_kept_grows_old_by_itself(log: Log, vault: Vault, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(lately, "TURN", 0.001)
    lately._growing_old.cache_clear()
    _, name = await lent(log, vault)
    await borrowers(work_on(log, vault))
    await eventually(lambda: _is(not in_memory(name)))


async def _is(so: bool) -> bool:
    return so


def sealed(borrower: UUID | None) -> Any:
    """A row as the log has it."""
    fact = LoanOpened(
        happened_at=MARCH_2019, title="abai", borrower=borrower and Personal(person=borrower, text=str(borrower))
    )
    return SimpleNamespace(id=uuid4(), data=fact.model_dump_json(context=Keys(KEYS[0])))


@given(
    st.lists(
        st.one_of(
            st.tuples(st.integers(0, 2), st.lists(st.tuples(st.sampled_from(PERSONS), st.integers(0, 1)))), st.none()
        )
    )
)
def test_whoever_read_before_everybody_reads_what_their_own_keys_open(readings: list[Any]) -> None:
    rows = [sealed(None), *map(sealed, PERSONS)]
    for reading in readings:
        if reading is None:
            lately.grow_old()
            continue
        row, held = rows[reading[0]], Keys({person: KEYS[n][person] for person, n in reading[1]})

        def validated(row: Any = row, held: Keys = held) -> LoanOpened:
            return LoanOpened.model_validate_json(row.data, context=held)

        assert lately.understood(row, held, validated) == validated()
