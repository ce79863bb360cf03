"""Block writes to an event store that was restored from a backup older than other services' copies of its events.

Writing to it would start a second, conflicting history.

Why: docs/decisions/0012-block-commands-after-an-incomplete-restore.md
"""

from dataclasses import dataclass
from time import monotonic

from shared.kernel.store.event_store import EventStore
from shared.refusal import Refused

COUNT_MISSING_EVENTS_SQL = "select count(*) from missing"
MISSING_EVENTS_RECOUNT_SECONDS = 5.0


class RestoredBehind(Refused):
    """The service was restored from a backup that lacks some of its events, which other services still have."""

    status = 503
    param_names = ("facts",)


@dataclass
class IncompleteRestoreGuard:
    """Blocks commands while a restore from backup has left some of the service's own integration events missing.

    The missing events are counted again every few seconds.
    """

    store: EventStore
    missing_count: int = 0
    _checked_at: float = float("-inf")

    async def require_complete_history(self) -> None:
        """Raise RestoredBehind while any of the service's own events are missing."""
        if monotonic() - self._checked_at > MISSING_EVENTS_RECOUNT_SECONDS:
            self.missing_count = await self.store.pool.fetchval(COUNT_MISSING_EVENTS_SQL)
            self._checked_at = monotonic()
        if self.missing_count:
            raise RestoredBehind(facts=self.missing_count)
