"""LISTEN/NOTIFY between two processes of one service. Each event store object stands for one process."""

import asyncio

import asyncpg
import pytest

from shared.kernel.store.event_store import EventRow, EventStore
from shared.kernel.subscriptions import subscription as following
from shared.kernel.subscriptions.notify import send_and_receive_commit_notifications
from shared.kernel.subscriptions.subscription import run_subscription
from tests.kernel.samples import COUNT_LISTENERS_SQL, append_rows, are_both_listening, build_row
from tests.support.waiting import TEST_TIMEOUT_SECONDS, eventually, run_in_background

TERMINATE_SESSIONS_SQL = (
    "select pg_terminate_backend(pid) from pg_stat_activity"
    " where application_name = $1 and datname = current_database()"
)


@pytest.fixture
def no_polling(monkeypatch: pytest.MonkeyPatch) -> None:
    """Disable polling, so that subscriptions read only when notified."""
    monkeypatch.setattr(following, "IDLE_POLL_SECONDS", 3600)


@pytest.mark.usefixtures("no_polling")
class TestNotificationsBetweenProcesses:
    async def test_commit_wakes_subscription_in_other_process(
        self, store: EventStore, second_process_store: EventStore
    ) -> None:
        seen: list[EventRow] = []

        async def handler(rows: list[EventRow]) -> None:
            seen.extend(rows)

        async with run_in_background(run_subscription(second_process_store, "tail", handler)):
            notify_tasks = [
                asyncio.create_task(send_and_receive_commit_notifications(item))
                for item in (store, second_process_store)
            ]
            await eventually(lambda: are_both_listening(store))
            await append_rows(store, build_row("w", 1, "w"))
            await eventually(lambda: asyncio.sleep(0, len(seen) == 1))
            await append_rows(store, build_row("w", 2, "w"))
            await eventually(lambda: asyncio.sleep(0, len(seen) == 2))
            for item in notify_tasks:
                item.cancel()

    async def test_read_model_commit_wakes_readers_but_not_subscriptions(
        self, store: EventStore, second_process_store: EventStore
    ) -> None:
        subscription_wakeup, reader_wakeup, listening = (
            asyncio.Event(),
            asyncio.Event(),
            [asyncio.Event(), asyncio.Event()],
        )
        for item, first in zip((store, second_process_store), listening, strict=True):
            item.subscription_wakeups.add(first)
        notifying = [
            asyncio.create_task(send_and_receive_commit_notifications(item)) for item in (store, second_process_store)
        ]
        await eventually(lambda: asyncio.sleep(0, all(first.is_set() for first in listening)))
        for item in (store, second_process_store):
            item.subscription_wakeups.add(subscription_wakeup)
            item.reader_wakeups.add(reader_wakeup)
        subscription_wakeup.clear()
        store.notify_commit(has_new_events=False)
        reader_wakeup.clear()
        await eventually(lambda: asyncio.sleep(0, reader_wakeup.is_set()))
        assert not subscription_wakeup.is_set()
        store.notify_commit()
        subscription_wakeup.clear()
        await eventually(lambda: asyncio.sleep(0, subscription_wakeup.is_set()))
        for task in notifying:
            task.cancel()

    async def test_a_process_does_not_wake_itself_twice(self, store: EventStore) -> None:
        wakeup = asyncio.Event()
        notifying = asyncio.create_task(send_and_receive_commit_notifications(store))
        async with asyncio.timeout(TEST_TIMEOUT_SECONDS):
            while not await store.pool.fetchval(COUNT_LISTENERS_SQL, f"{store.service}-bells"):
                await asyncio.sleep(0.01)
        store.subscription_wakeups.add(wakeup)
        await append_rows(store, build_row("w", 1, "w"))
        assert wakeup.is_set()
        wakeup.clear()
        await eventually(lambda: asyncio.sleep(0, not store.commit_signal.is_set()))
        await asyncio.sleep(0.1)  # long enough for its own notification to come back
        assert not wakeup.is_set()
        notifying.cancel()


class TestLostListenConnection:
    async def test_process_that_connects_repeats_a_lost_notification(
        self, store: EventStore, second_process_store: EventStore
    ) -> None:
        second_process_store.own_event_wakeups.add(wakeup := asyncio.Event())
        async with run_in_background(send_and_receive_commit_notifications(second_process_store)):
            await asyncio.wait_for(wakeup.wait(), TEST_TIMEOUT_SECONDS)
            wakeup.clear()
            async with run_in_background(send_and_receive_commit_notifications(store)):
                await asyncio.wait_for(wakeup.wait(), TEST_TIMEOUT_SECONDS)

    async def test_notification_loop_raises_when_its_connection_is_lost(self, store: EventStore) -> None:
        notifying = asyncio.create_task(send_and_receive_commit_notifications(store))
        async with asyncio.timeout(TEST_TIMEOUT_SECONDS):
            while not await store.pool.fetchval(COUNT_LISTENERS_SQL, f"{store.service}-bells"):
                await asyncio.sleep(0.01)
        admin = await asyncpg.connect(store.dsn)
        await admin.execute(TERMINATE_SESSIONS_SQL.replace("$1", f"'{store.service}-bells'"))
        await admin.close()
        with pytest.raises((ConnectionError, asyncpg.PostgresError, OSError)):
            async with asyncio.timeout(TEST_TIMEOUT_SECONDS):
                await notifying
