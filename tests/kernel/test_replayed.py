"""An aggregate that is kept between commands is always what its log says."""

from dataclasses import dataclass, field
from uuid import uuid4

import asyncpg
import pytest

from shared.kernel import lately
from shared.kernel.log import Conflict
from shared.kernel.replayed import Replayed
from shared.kernel.vault import Keys
from tests.kernel.samples import Loan, open_loan, renew_loan, work_on


async def do(log, vault, command, *given):
    work = work_on(log, vault)
    await command(work, "abai", *given)
    await work.commit()


async def days(log, vault):
    return (await work_on(log, vault).load(Loan, "loan:abai")).days


@pytest.fixture
async def renewed(log, vault):
    """14 + 7 days, and read since."""
    await do(log, vault, open_loan)
    await do(log, vault, renew_loan)
    assert await days(log, vault) == 21


@pytest.mark.usefixtures("renewed")
class TestALoanThatWasJustRead:
    async def test_is_read_from_its_last_fact_on(self, log, vault, monkeypatch):
        await do(log, vault, renew_loan, 1)
        versions, together = [], log.together

        async def noted(asked):
            rows, answer = await together(asked)
            versions.extend(row.version for row in rows.get("loan:abai", ()))
            return rows, answer

        monkeypatch.setattr(log, "together", noted)
        assert await days(log, vault) == 22
        assert versions == [3]

    async def test_goes_on_with_what_another_process_wrote(self, log, vault):
        kept = lately.replayed("loan:abai")
        await do(log, vault, renew_loan, 1)
        lately._keep("loan:abai", kept)
        assert await days(log, vault) == 22

    async def test_shows_nothing_of_a_command_that_was_overtaken(self, log, vault):
        slow = work_on(log, vault)
        await renew_loan(slow, "abai", 100)
        await do(log, vault, renew_loan, 1)
        with pytest.raises(Conflict):
            await slow.commit()
        assert await days(log, vault) == 22

    async def test_shows_nothing_that_was_done_to_it_after_it_was_saved(self, log, vault):
        work = work_on(log, vault)
        await renew_loan(work, "abai", 1)
        (await work.load(Loan, "loan:abai")).renew(100)
        await work.commit()
        assert await days(log, vault) == 22

    async def test_shows_nothing_of_what_was_decided_and_not_committed(self, log, vault):
        await renew_loan(work_on(log, vault), "abai", 100)
        assert await days(log, vault) == 21

    async def test_stays_as_it_was_read_for_who_is_overtaken(self, log, vault):
        slow = work_on(log, vault)
        await slow.expect((), ["loan:abai"])
        await do(log, vault, renew_loan, 1)
        assert await days(log, vault) == 22
        assert (await slow.load(Loan, "loan:abai")).days == 21
        assert await days(log, vault) == 22

    @pytest.mark.parametrize(
        ("change", "expected"),
        [("delete from events", 14), ("""update events set id = gen_random_uuid(), data = '{"days": 3}'""", 17)],
        ids=["lacks the renewal", "has another"],
    )
    async def test_follows_a_store_that_was_brought_back(self, log, vault, postgres, change, expected):
        admin = await asyncpg.connect(postgres.dsn(await log.pool.fetchval("select current_database()")))
        await admin.execute(f"{change} where stream = 'loan:abai' and version = 2")
        await admin.close()
        assert await days(log, vault) == expected


@dataclass(slots=True)
class Shelf:
    readers: dict = field(default_factory=dict)


def test_a_copy_can_be_changed_at_any_depth():
    loan = Loan("abai")
    loan.rooms = {"hall": [Shelf({"today": {"Асан"}})]}
    twin = Replayed(loan, uuid4(), set(), Keys({})).copy()
    assert twin.rooms == loan.rooms
    twin.rooms["hall"][0].readers["today"].add("Үсен")
    assert loan.rooms == {"hall": [Shelf({"today": {"Асан"}})]}
