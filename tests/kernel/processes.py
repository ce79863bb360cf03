"""Connect two event store objects, each standing for one process of a service, by LISTEN/NOTIFY."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from uuid import uuid4

from shared.kernel.store.event_store import EventStore
from shared.kernel.subscriptions.notify import send_and_receive_commit_notifications
from tests.support.waiting import TEST_TIMEOUT_SECONDS, run_in_background


@asynccontextmanager
async def connect_processes(first: EventStore, second: EventStore) -> AsyncIterator[None]:
    """Start both listeners. The block begins when the notifications that they send at their start have arrived."""
    async with run_in_background(*map(send_and_receive_commit_notifications, (first, second))):
        await wait_until_listening(first, second)
        await deliver_notifications(first, second)
        yield


async def wait_until_listening(*stores: EventStore) -> None:
    """Wait for listeners whose tasks have not run yet. A listener sets all change signals once it listens."""
    signals = [store.change_signals[uuid4().hex] for store in stores]
    async with asyncio.timeout(TEST_TIMEOUT_SECONDS):
        for signal in signals:
            await signal.wait()


async def deliver_notifications(sender: EventStore, receiver: EventStore) -> None:
    """Return when both processes have handled all that either has announced so far.

    PostgreSQL delivers notifications in the order of their commits, so a signal that goes there and back arrives last.
    """
    for source, target in ((sender, receiver), (receiver, sender)):
        arrived = target.change_signals[name := uuid4().hex]
        source.wake_aggregate_watchers(name)
        await asyncio.wait_for(arrived.wait(), TEST_TIMEOUT_SECONDS)
