"""Wake subscribers in other processes after a commit, using PostgreSQL LISTEN/NOTIFY.

The notification is sent after the commit, on a separate connection. Inside the writing transaction, NOTIFY would
serialise all commits in the cluster. A notification may be lost, so subscribers also poll.
"""

import asyncio
from collections.abc import AsyncIterator, Callable, Sequence
from contextlib import asynccontextmanager
from typing import Any

from shared.kernel.commands import cache
from shared.kernel.postgres import connections
from shared.kernel.postgres.pool import DbConnection
from shared.kernel.store.event_store import (
    DISK_FULL_NOTIFY_PAYLOAD,
    DOMAIN_EVENTS_NOTIFY_PAYLOAD,
    NEW_EVENTS_NOTIFY_PAYLOAD,
    PERSON_ERASED_NOTIFY_PAYLOAD,
    READ_MODELS_CHANGED_NOTIFY_PAYLOAD,
    EventStore,
)

NOTIFY_CHANNEL = "log"
NOTIFY_INTERVAL_SECONDS = 0.001
"""Minimum time between two notifications. Commits made in between share the next one."""


async def send_and_receive_commit_notifications(store: EventStore) -> None:
    """Notify other processes of local commits and listen for theirs, until the connection is lost.

    Raises ConnectionError when it is lost. Errors from connecting are passed on.
    """
    connection = await connections.connect(store.dsn, application_name=f"{store.service}-bells")
    lost = asyncio.Event()

    def on_notification(_: Any, sender_pid: int, __: str, payload: str) -> None:
        if sender_pid != connection.get_server_pid():
            _handle_notification(store, payload.split())

    connection.add_termination_listener(lambda _: lost.set())
    wait_for_loss = asyncio.ensure_future(lost.wait())
    notify_task = asyncio.ensure_future(_listen_and_notify(connection, store, on_notification))
    try:
        await asyncio.wait({wait_for_loss, notify_task}, return_when=asyncio.FIRST_COMPLETED)
    finally:
        wait_for_loss.cancel()
        notify_task.cancel()
        connection.terminate()
    connection.abandon()  # a listener that never reads would fill the server's queue of notifications
    raise ConnectionError("the LISTEN/NOTIFY connection was lost")


def _handle_notification(store: EventStore, payloads: Sequence[str]) -> None:
    if PERSON_ERASED_NOTIFY_PAYLOAD in payloads:
        cache.clear_cache()
    if DISK_FULL_NOTIFY_PAYLOAD in payloads:
        store.disk_full_notified_at = asyncio.get_running_loop().time()
    for name, signal in store.change_signals.items():
        if name in payloads:
            signal.set()
    if NEW_EVENTS_NOTIFY_PAYLOAD in payloads:
        store.wake_waiting_readers()
    elif DOMAIN_EVENTS_NOTIFY_PAYLOAD in payloads:
        store.wake_waiting_readers(only_domain_events=True)
    elif READ_MODELS_CHANGED_NOTIFY_PAYLOAD in payloads:
        store.wake_waiting_readers(has_new_events=False)


async def _listen_and_notify(connection: DbConnection, store: EventStore, on_notification: Callable[..., None]) -> None:
    """Register the listener, then send a notification after each local commit.

    Both happen in one task, because a connection runs only one operation at a time.
    """
    await connection.add_listener(NOTIFY_CHANNEL, on_notification)
    cache.clear_cache()  # an erasure may have been announced while this process was not listening
    store.notify_commit()  # a notification from this process, or from the one that it replaces, may have been lost
    for signal in store.change_signals.values():
        signal.set()
    while True:
        await store.commit_signal.wait()
        payload = " ".join(store.pending_notifications)
        store.pending_notifications.clear()
        store.commit_signal.clear()
        await connection.execute(f"notify {NOTIFY_CHANNEL}, '{payload}'")
        await asyncio.sleep(NOTIFY_INTERVAL_SECONDS)


async def wait_for_wakeup(wakeup: asyncio.Event, timeout_seconds: float) -> bool:
    """Wait until `wakeup` is set or the timeout expires. Return True if it was set."""
    try:
        async with asyncio.timeout(timeout_seconds):
            return await wakeup.wait()
    except TimeoutError:
        return False


@asynccontextmanager
async def sleep_after_round(store: EventStore, seconds: float, idle_seconds: float) -> AsyncIterator[None]:
    """Sleep for `seconds` after the block, and on for up to `idle_seconds` if nothing was committed since it began."""
    committed = asyncio.Event()
    store.reader_wakeups.add(committed)
    try:
        yield
        await asyncio.sleep(seconds)
        await wait_for_wakeup(committed, idle_seconds - seconds)
    finally:
        store.reader_wakeups.discard(committed)
