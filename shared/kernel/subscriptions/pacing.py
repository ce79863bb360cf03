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
AGGREGATE_ROWS_OUTDATED_SIGNAL = "aggregate-rows-outdated"


@dataclass(slots=True)
class BatchPacer:
    """Paces one subscription loop. `_rested_at` is the time at which it would have served all the pauses that it earned.

    Readers have no `after` token for a loop that `reads_domain_events`, so a command that changes its rows ends the pause.
    """

    store: EventStore
    reads_domain_events: bool = False
    _rested_at: float = 0.0

    async def pause_after_batch(self, batch_seconds: float) -> None:
        """Pause unless the loop was quiet lately. A waiting reader shortens the pause."""
        now = monotonic()
        signal = AGGREGATE_ROWS_OUTDATED_SIGNAL if self.reads_domain_events else READER_WAITS_SIGNAL
        hurry = self.store.change_signals[signal]
        earned = min(max(MIN_PAUSE_SECONDS, PAUSE_PER_BATCH_DURATION * batch_seconds), MAX_PAUSE_SECONDS)
        self._rested_at = min(max(self._rested_at, now), now + WAIVED_PAUSES_SECONDS) + earned
        if (seconds := self._rested_at - now - WAIVED_PAUSES_SECONDS) > 0:
            hurried = 0 if self.reads_domain_events else HURRIED_PAUSE_PER_BATCH_DURATION * batch_seconds
            shortest = min(hurried, seconds, MIN_PAUSE_SECONDS)
            await asyncio.sleep(shortest)
            await wait_for_wakeup(hurry, seconds - shortest)
        hurry.clear()
