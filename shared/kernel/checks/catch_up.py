"""Wait for a subscription to catch up with the event store."""

import asyncio

from shared.kernel.store.event_store import INTEGRATION_EVENTS_FILTER, EventStore
from shared.kernel.subscriptions.subscription import find_checkpoint

CATCH_UP_TIMEOUT_SECONDS = 10.0
POLL_INTERVAL_SECONDS = 0.05


async def wait_until_subscriptions_caught_up(
    store: EventStore,
    subscription: str,
    event_filter: str = INTEGRATION_EVENTS_FILTER,
    timeout_seconds: float = CATCH_UP_TIMEOUT_SECONDS,
) -> bool:
    """Return True if the subscription reaches the newest event that matches the filter before the timeout."""
    head = await store.get_head_position(event_filter)
    for _ in range(round(timeout_seconds / POLL_INTERVAL_SECONDS)):
        if (checkpoint := await find_checkpoint(store, subscription)) is not None and checkpoint >= head:
            return True
        await asyncio.sleep(POLL_INTERVAL_SECONDS)
    return False
