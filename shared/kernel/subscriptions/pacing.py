"""Pause a subscription between batches while events keep arriving, so that each batch holds more of them.

Why: docs/decisions/0026-share-one-subscription-per-service.md
"""

import asyncio
from dataclasses import dataclass
from time import monotonic

from shared.kernel.store.event_store import READER_WAITS_SIGNAL, EventStore
from shared.kernel.subscriptions.notify import wait_for_wakeup

MIN_PAUSE_SECONDS = 0.25
MAX_PAUSE_SECONDS = 1.0
PAUSE_PER_BATCH_DURATION = 16
"""Between those limits, a pause is this many times as long as its batch took. Batches thus grow with the load."""
HURRIED_PAUSE_PER_BATCH_DURATION = 4
"""The same for a pause that a reader cuts short. It lasts at most `MIN_PAUSE_SECONDS`."""
WAIVED_PAUSES_SECONDS = 2.0
"""After a quiet period, pauses of this total length are skipped. That covers a command and the reactions to it."""


@dataclass(slots=True)
class BatchPacer:
    """Paces one subscription loop. `_rested_at` is the time at which it would have served all the pauses that it earned."""

    store: EventStore
    _rested_at: float = 0.0

    async def pause_after_batch(self, batch_seconds: float) -> None:
        """Pause unless the loop was quiet lately. A waiting reader shortens the pause."""
        now, reader_waits = monotonic(), self.store.change_signals[READER_WAITS_SIGNAL]
        earned = min(max(MIN_PAUSE_SECONDS, PAUSE_PER_BATCH_DURATION * batch_seconds), MAX_PAUSE_SECONDS)
        self._rested_at = min(max(self._rested_at, now), now + WAIVED_PAUSES_SECONDS) + earned
        if (seconds := self._rested_at - now - WAIVED_PAUSES_SECONDS) > 0:
            shortest = min(HURRIED_PAUSE_PER_BATCH_DURATION * batch_seconds, seconds, MIN_PAUSE_SECONDS)
            await asyncio.sleep(shortest)
            await wait_for_wakeup(reader_waits, seconds - shortest)
        reader_waits.clear()
