"""A log that was restored from before its neighbours' copies: nothing is written to it, or a second history began.

Why: docs/decisions/0012-block-commands-after-an-incomplete-restore.md
"""

from dataclasses import dataclass
from time import monotonic

from shared.kernel.store.event_store import EventStore
from shared.refusal import Refused

COUNT_MISSING_EVENTS_SQL = "select count(*) from missing"
RECHECK_INTERVAL_SECONDS = 5.0


class RestoredBehind(Refused):
    """The service was restored from a backup, and its neighbours have facts of it that the backup hadn't."""

    status = 503
    param_names = ("facts",)


@dataclass
class RestoreGuard:
    """How many own public facts the log lacks; asked again every few seconds."""

    store: EventStore
    missing_count: int = 0
    _checked_at: float = float("-inf")

    async def require_complete_history(self) -> None:
        """Raises RestoredBehind while any is missing."""
        if monotonic() - self._checked_at > RECHECK_INTERVAL_SECONDS:
            self.missing_count = await self.store.pool.fetchval(COUNT_MISSING_EVENTS_SQL)
            self._checked_at = monotonic()
        if self.missing_count:
            raise RestoredBehind(facts=self.missing_count)
