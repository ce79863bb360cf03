"""Under load a commit waits for the commands that are about to come; otherwise for nobody."""

import asyncio
from itertools import count

import pytest

from shared.kernel import group_commit
from shared.kernel.group_commit import BUSY, MOST, GroupCommit
from shared.kernel.log import Conflict
from shared.kernel.node import TRIES, Node
from shared.kernel.work import SYSTEM
from shared.refusal import NotFound
from tests.kernel.samples import open_loan, put, renew_loan, row, service, whole
from tests.support.stores import FixedClock
from tests.support.waiting import PATIENCE


class Store:
    def __init__(self, under_way):
        self.groups, self.commits = [], GroupCommit(self.commit)
        for command in range(under_way):
            self.commits.expect(command)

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
    monkeypatch.setattr(group_commit, "QUICK", 2 * PATIENCE)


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

    async def test_slow_commands_are_not_waited_for(self, monkeypatch):
        monkeypatch.setattr(group_commit, "QUICK", 0)
        assert await Store(under_way=100).one_after_another("a") == [None]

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


async def test_nobody_waits_longer_than_ten_milliseconds(monkeypatch):
    looks = count()
    monkeypatch.setattr(group_commit, "monotonic", lambda: 0)
    store = Store(under_way=100)
    monkeypatch.setattr(group_commit, "monotonic", lambda: next(looks) / 1000)
    await store.commits.write("a")
    assert next(looks) == 11


async def test_more_than_fit_into_one_commit_go_into_the_next():
    store = Store(under_way=0)
    async with asyncio.timeout(PATIENCE):
        await asyncio.gather(*map(store.commits.write, range(MOST + 1)))
    assert [len(group) for group in store.groups] == [MOST, 1]


async def test_however_many_rivals_for_one_stream_take_turns(log, vault):
    node = Node(service(), log, vault, FixedClock())
    await node.perform(lambda work: open_loan(work, "abai"), SYSTEM)
    rivals, decided = TRIES + 20, count()

    async def renew(work):
        next(decided)
        return await renew_loan(work, "abai", 1)

    await asyncio.gather(*(node.perform(renew, SYSTEM) for _ in range(rivals)))
    assert len(await log.stream("loan:abai")) == 1 + rivals
    assert next(decided) <= 3 * rivals  # twice each, and once more whom a late first attempt overtook


async def test_rivals_in_one_commit_dont_part_the_others(log):
    rows = [row("loan:abai", 1), row("loan:auezov", 1), row("loan:abai", 1), row("loan:zhambyl", 1)]
    told = await asyncio.gather(*(put(log, one) for one in rows), return_exceptions=True)
    assert [isinstance(one, Conflict) for one in told] == [False, False, True, False]
    assert len({kept.tx for kept in await whole(log)}) == 1


async def test_what_nobody_waits_for_any_more_is_committed_before_the_end():
    store = Store(BUSY)
    store.commits.write("a").cancel()
    await store.commits.finish()
    assert store.groups == [["a"]]
