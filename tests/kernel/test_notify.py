"""LISTEN/NOTIFY between two processes of one service. Each event store object stands for one process."""

import asyncio

import asyncpg
import pytest

from shared.kernel.store.event_store import EventRow, EventStore
from shared.kernel.subscriptions import subscription as following
from shared.kernel.subscriptions.notify import send_and_receive_commit_notifications
from shared.kernel.subscriptions.subscription import run_subscription
from tests.kernel.processes import connect_processes, deliver_notifications, wait_until_listening
from tests.kernel.samples import append_rows, build_row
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

        async with (
            connect_processes(store, second_process_store),
            run_in_background(run_subscription(second_process_store, "tail", handler)),
        ):
            await append_rows(store, build_row("w", 1, "w"))
            await eventually(lambda: asyncio.sleep(0, len(seen) == 1))
            await append_rows(store, build_row("w", 2, "w"))
            await eventually(lambda: asyncio.sleep(0, len(seen) == 2))

    async def test_read_model_commit_wakes_readers_but_not_subscriptions(
        self, store: EventStore, second_process_store: EventStore
    ) -> None:
        async with connect_processes(store, second_process_store):
            second_process_store.subscription_wakeups.add(subscription_wakeup := asyncio.Event())
            second_process_store.reader_wakeups.add(reader_wakeup := asyncio.Event())
            store.notify_commit(has_new_events=False)
            await deliver_notifications(store, second_process_store)
            assert (reader_wakeup.is_set(), subscription_wakeup.is_set()) == (True, False)
            store.notify_commit()
            await deliver_notifications(store, second_process_store)
            assert subscription_wakeup.is_set()

    async def test_a_process_does_not_wake_itself_twice(
        self, store: EventStore, second_process_store: EventStore
    ) -> None:
        async with connect_processes(store, second_process_store):
            store.subscription_wakeups.add(wakeup := asyncio.Event())
            await append_rows(store, build_row("w", 1, "w"))
            assert wakeup.is_set()
            wakeup.clear()
            await deliver_notifications(store, second_process_store)
            assert not wakeup.is_set()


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
        await wait_until_listening(store)
        admin = await asyncpg.connect(store.dsn)
        await admin.execute(TERMINATE_SESSIONS_SQL.replace("$1", f"'{store.service}-bells'"))
        await admin.close()
        with pytest.raises((ConnectionError, asyncpg.PostgresError, OSError)):
            async with asyncio.timeout(TEST_TIMEOUT_SECONDS):
                await notifying
