"""Under load a commit waits for the commands that are about to come; otherwise for nobody."""

import asyncio

import pytest

from shared.kernel import group_commit
from shared.kernel.group_commit import BUSY, GroupCommit
from shared.kernel.node import Node
from shared.kernel.work import SYSTEM
from shared.refusal import NotFound
from tests.kernel.samples import open_loan, renew_loan, service, whole
from tests.support.stores import FixedClock
from tests.support.waiting import PATIENCE


class Store:
    def __init__(self, under_way):
        self.groups, self.commits = [], GroupCommit(self.commit)
        self.commits.under_way = under_way

    async def commit(self, group):
        self.groups.append(group)
        return [ValueError(one) if one == "wrong" else None for one in group]

    async def one_after_another(self, *written):
        waited_for = []
        for one in written:
            waited_for.append(self.commits.write(one))
            await asyncio.sleep(0.002)
        async with asyncio.timeout(PATIENCE):
            return await asyncio.gather(*waited_for, return_exceptions=True)


@pytest.fixture
def patient(monkeypatch):
    """Whoever waits, waits however slow the machine is."""
    monkeypatch.setattr(group_commit, "PATIENCE", 2 * PATIENCE)


@pytest.mark.usefixtures("patient")
class TestHoweverLongACommitMayWait:
    async def test_with_few_under_way_each_is_committed_at_once(self):
        store = Store(BUSY - 1)
        await store.one_after_another("a", "b")
        assert store.groups == [["a"], ["b"]]

    async def test_with_many_all_are_committed_together_and_each_told_their_own(self):
        store = Store(BUSY)
        told = await store.one_after_another("a", "wrong", "c", "d")
        assert store.groups == [["a", "wrong", "c", "d"]]
        assert [type(one) for one in told] == [type(None), ValueError, type(None), type(None)]

    async def test_a_command_that_is_refused_is_waited_for_no_longer(self, log, vault):
        node, begun = Node(service(), log, vault, FixedClock()), asyncio.Barrier(BUSY + 1)

        async def command(act, title, pause):
            async def slowly(work):
                await begun.wait()
                await asyncio.sleep(pause)
                return await act(work, title)

            return await node.perform(slowly, SYSTEM)

        opening = [command(open_loan, f"book {n}", n / 100) for n in range(BUSY)]
        async with asyncio.timeout(PATIENCE):
            *_, refused = await asyncio.gather(*opening, command(renew_loan, "none", 0.1), return_exceptions=True)
        assert isinstance(refused, NotFound)
        assert len({row.tx for row in await whole(log)}) == 1
        assert log.commits.under_way == 0


async def test_slow_commands_hold_nobody_up_for_long():
    store = Store(under_way=100)
    assert await store.one_after_another("a") == [None]


async def test_what_nobody_waits_for_any_more_is_committed_before_the_end():
    store = Store(BUSY)
    store.commits.write("a").cancel()
    await store.commits.finish()
    assert store.groups == [["a"]]
