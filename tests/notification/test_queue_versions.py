"""A live work queue's version changes exactly when the queue does, and all watchers share one read."""

import asyncio
from datetime import date, timedelta
from uuid import UUID, uuid4

import pytest

from services.notification.queues import live, versions
from services.notification.queues.live import LiveWorkQueues, WorkQueueWatcher
from services.notification.queues.sweep import escalate_overdue_actions
from shared.contracts.intake import Absence, AbsencesRecorded, ExecutorAssigned
from shared.identity.roles import Role
from shared.web.live_socket import WebSocketWatchMessage
from tests.notification.harness import DANA, ERLAN, GULNAR
from tests.notification.story import PROVIDER, official_caller, utc
from tests.support.stores import set_watermarks


class Office:
    """Watchers without sockets. `check` does what the poller does after a commit."""

    def __init__(self, harness):
        self.harness, self.queues = harness, LiveWorkQueues(harness.node)

    async def watch(self, account: UUID, role: Role = Role.EXECUTOR, provider: str = PROVIDER) -> WorkQueueWatcher:
        await self.harness.wait_until_idle()
        caller = official_caller(role, provider).model_copy(update={"account": account})
        watcher = WorkQueueWatcher(self.queues, WebSocketWatchMessage(token="", only="version"), caller)
        self.queues.poller.watchers.add(watcher)
        await watcher.poll_for_update()
        return watcher

    async def check(self) -> set[UUID]:
        """Return the accounts whose version changed."""
        before = {watcher: watcher.version for watcher in self.queues.poller.watchers}
        await self.harness.wait_until_idle()
        await self.queues._check()
        return {watcher.caller.account for watcher, version in before.items() if watcher.version != version}


@pytest.fixture
async def office(harness, story, monkeypatch):
    """An office with one unassigned task for executors, due on Wednesday 27 November at 18:30 in Almaty."""
    monkeypatch.setattr(live, "MIN_UPDATE_INTERVAL_SECONDS", 0)
    harness.clock.at = utc(11, 25, 6)
    await story.register()
    return Office(harness)


def assign(story, executor):
    return story.add_event("intake", ExecutorAssigned(happened_at=utc(11, 25, 5), executor=executor))


async def test_change_concerns_only_the_queues_that_show_it(office, story):
    await assign(story, ERLAN)
    for watcher in ((ERLAN,), (DANA,), (GULNAR, Role.HEAD), (uuid4(), Role.EXECUTOR, "elsewhere")):
        await office.watch(*watcher)
    assert await office.check() == set()
    await story.correct_registration("project.title", "Наубайхана")
    assert await office.check() == {ERLAN}
    await assign(story, ERLAN)  # The row is written again, and looks the same.
    assert await office.check() == set()


async def test_task_beyond_the_first_page_matters_only_while_it_is_counted(office, harness, monkeypatch):
    monkeypatch.setattr(versions, "FIRST_PAGE_SIZE", 1)
    monkeypatch.setattr(versions, "MAX_TASKS_TO_COUNT", 2)
    await office.watch(ERLAN)
    for concerned in ({ERLAN}, set()):
        await (await harness.new_story()).register(shift=timedelta(days=1))
        assert await office.check() == concerned


async def test_officials_own_case_does_not_change_their_version(office, harness):
    await office.watch(ERLAN)
    await office.watch(DANA)
    await (await harness.new_story(DANA)).register(shift=timedelta(hours=1))
    assert await office.check() == {ERLAN}


async def test_version_follows_a_deadline_and_its_escalation(office, harness):
    await office.watch(ERLAN)
    await office.watch(GULNAR, Role.HEAD)
    for now, concerned in ((utc(11, 26, 6), set()), (utc(11, 27, 6), {ERLAN}), (utc(11, 27, 12, 36), {ERLAN})):
        harness.clock.at = now
        assert await office.check() == concerned
    await set_watermarks(harness.store)
    await escalate_overdue_actions(harness.node)
    assert await office.check() == {ERLAN, GULNAR}
    harness.clock.at = utc(11, 27, 6)  # as a demo's clock can
    assert await office.check() == {ERLAN, GULNAR}


async def test_deputys_version_follows_the_absence(office, harness, story):
    await assign(story, ERLAN)
    await office.watch(DANA)
    assert await office.check() == set()
    absence = Absence(deputy=DANA, since=date(2019, 11, 25), until=date(2019, 11, 26))
    recorded = AbsencesRecorded(happened_at=utc(11, 25, 6), provider=PROVIDER, absences=(absence,))
    await story.deliver(story._build_row("intake", str(ERLAN), 1, recorded, await story.keys()))
    assert await office.check() == {DANA}
    harness.clock.at = utc(11, 26, 6)
    assert await office.check() == {DANA}


async def test_queues_are_read_once_for_all_and_only_after_a_change(office, story, monkeypatch):
    for account in (ERLAN, DANA, GULNAR):
        await office.watch(account)
    await office.check()
    reads, fetch = [], live.fetch_queue_versions
    monkeypatch.setattr(live, "fetch_queue_versions", lambda *args: reads.append(args) or fetch(*args))
    assert (await office.check(), len(reads)) == (set(), 0)
    await story.refuse()
    assert (await office.check(), len(reads)) == ({ERLAN, DANA, GULNAR}, 1)


async def test_shared_change_is_told_by_turns_but_an_own_task_at_once(office, story, monkeypatch):
    monkeypatch.setattr(live, "SPREAD_SECONDS_PER_WATCHER", 1e9)
    monkeypatch.setattr(live, "MAX_SPREAD_SECONDS", 1e6)
    erlan, dana, gulnar = [await office.watch(account) for account in (ERLAN, DANA, GULNAR)]
    await assign(story, ERLAN)
    assert await office.check() == {ERLAN, DANA, GULNAR}
    await asyncio.wait_for(erlan.changed.wait(), 60)
    assert [bool(await watcher.poll_for_update()) for watcher in (erlan, dana, gulnar)] == [True, False, False]
    assert dana._turn_at != gulnar._turn_at
    dana._take_turn(dana._turn_at)
    assert (dana.changed.is_set(), await dana.poll_for_update()) == (True, '{"latest":"0"}')
