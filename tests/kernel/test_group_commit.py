"""Under load, a commit waits for commands that are about to write. Otherwise it does not wait."""

import asyncio
from itertools import count

import pytest

from shared.kernel.commands.unit_of_work import SYSTEM_ACTOR
from shared.kernel.node import MAX_ATTEMPTS_ON_VERSION_CONFLICT, ServiceNode
from shared.kernel.store import group_commit
from shared.kernel.store.event_store import Conflict
from shared.kernel.store.group_commit import MAX_WRITES_PER_COMMIT, MIN_ACTIVE_COMMANDS_FOR_GROUP_COMMIT, GroupCommit
from shared.refusal import NotFound
from tests.kernel.samples import append_rows, build_loan_service, build_row, open_loan, read_all_events, renew_loan
from tests.support.stores import FixedClock
from tests.support.waiting import TEST_TIMEOUT_SECONDS


class FakeStore:
    def __init__(self, running_count):
        self.groups, self.commits = [], GroupCommit(self.commit)
        for command in range(running_count):
            self.commits.mark_command_started(command)

    async def commit(self, group):
        self.groups.append(group)
        return [ValueError(item) if item == "wrong" else None for item in group]

    async def write_in_sequence(self, *items):
        futures = []
        for item in items:
            futures.append(self.commits.write(item))
            await asyncio.sleep(0.002)
        async with asyncio.timeout(TEST_TIMEOUT_SECONDS):
            return await asyncio.gather(*futures, return_exceptions=True)


@pytest.fixture
def unlimited_commit_wait(monkeypatch):
    """Make a waiting commit keep waiting, however slow the machine is."""
    monkeypatch.setattr(group_commit, "MAX_WAIT_SECONDS", 2 * TEST_TIMEOUT_SECONDS)
    monkeypatch.setattr(group_commit, "SLOW_COMMAND_THRESHOLD_SECONDS", 2 * TEST_TIMEOUT_SECONDS)


@pytest.mark.usefixtures("unlimited_commit_wait")
class TestGroupCommitWaiting:
    async def test_with_few_running_commands_each_write_commits_at_once(self):
        store = FakeStore(MIN_ACTIVE_COMMANDS_FOR_GROUP_COMMIT - 1)
        await store.write_in_sequence("a", "b")
        assert store.groups == [["a"], ["b"]]

    async def test_under_load_writes_share_a_commit_and_get_their_own_result(self):
        store = FakeStore(MIN_ACTIVE_COMMANDS_FOR_GROUP_COMMIT)
        results = await store.write_in_sequence("a", "wrong", "c", "d")
        assert store.groups == [["a", "wrong", "c", "d"]]
        assert [type(item) for item in results] == [type(None), ValueError, type(None), type(None)]

    async def test_slow_commands_are_not_waited_for(self, monkeypatch):
        monkeypatch.setattr(group_commit, "SLOW_COMMAND_THRESHOLD_SECONDS", 0)
        assert await FakeStore(running_count=100).write_in_sequence("a") == [None]

    async def test_a_command_that_is_refused_is_waited_for_no_longer(self, store, vault):
        node, barrier = (
            ServiceNode(build_loan_service(), store, vault, FixedClock()),
            asyncio.Barrier(MIN_ACTIVE_COMMANDS_FOR_GROUP_COMMIT + 1),
        )

        async def command(act, title, pause):
            async def run_slowly(work):
                await barrier.wait()
                await asyncio.sleep(pause)
                return await act(work, title)

            return await node.execute_command(run_slowly, SYSTEM_ACTOR)

        opening = [command(open_loan, f"book {n}", n / 100) for n in range(MIN_ACTIVE_COMMANDS_FOR_GROUP_COMMIT)]
        async with asyncio.timeout(TEST_TIMEOUT_SECONDS):
            *_, refused = await asyncio.gather(*opening, command(renew_loan, "none", 0.1), return_exceptions=True)
        assert isinstance(refused, NotFound)
        assert len({row.tx for row in await read_all_events(store)}) == 1


async def test_commit_waits_at_most_ten_milliseconds(monkeypatch):
    clock_reads = count()
    monkeypatch.setattr(group_commit, "monotonic", lambda: 0)
    store = FakeStore(running_count=100)
    monkeypatch.setattr(group_commit, "monotonic", lambda: next(clock_reads) / 1000)
    await store.commits.write("a")
    assert next(clock_reads) == 11


async def test_writes_beyond_max_group_size_go_into_the_next_commit():
    store = FakeStore(running_count=0)
    async with asyncio.timeout(TEST_TIMEOUT_SECONDS):
        await asyncio.gather(*map(store.commits.write, range(MAX_WRITES_PER_COMMIT + 1)))
    assert [len(group) for group in store.groups] == [MAX_WRITES_PER_COMMIT, 1]


async def test_many_concurrent_writers_of_one_stream_take_turns(store, vault):
    node = ServiceNode(build_loan_service(), store, vault, FixedClock())
    await node.execute_command(lambda work: open_loan(work, "abai"), SYSTEM_ACTOR)
    writer_count, attempts = MAX_ATTEMPTS_ON_VERSION_CONFLICT + 20, count()

    async def renew(work):
        next(attempts)
        return await renew_loan(work, "abai", 1)

    await asyncio.gather(*(node.execute_command(renew, SYSTEM_ACTOR) for _ in range(writer_count)))
    assert len(await store.read_stream("loan:abai")) == 1 + writer_count
    assert (
        next(attempts) <= 3 * writer_count
    )  # twice each, and once more for a command that lost to a late first attempt


async def test_conflict_within_a_group_does_not_split_the_commit(store):
    rows = [
        build_row("loan:abai", 1),
        build_row("loan:auezov", 1),
        build_row("loan:abai", 1),
        build_row("loan:zhambyl", 1),
    ]
    results = await asyncio.gather(*(append_rows(store, item) for item in rows), return_exceptions=True)
    assert [isinstance(item, Conflict) for item in results] == [False, False, True, False]
    assert len({stored.tx for stored in await read_all_events(store)}) == 1


async def test_cancelled_write_is_still_committed_before_shutdown():
    store = FakeStore(MIN_ACTIVE_COMMANDS_FOR_GROUP_COMMIT)
    store.commits.write("a").cancel()
    await store.commits.wait_for_queued_writes()
    assert store.groups == [["a"]]
