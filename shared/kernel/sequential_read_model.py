"""The interface for a read model that is built in the order of the event store, such as the agencies' feed or the journal.

An ordinary read model (`Projection`) is one table, which is rebuilt beside the live one. A sequential one is read while
it is built, so it runs its own subscription. This interface lets the operator's commands rebuild, check and retry both
kinds.
"""

from collections.abc import Iterable
from contextlib import AbstractContextManager
from datetime import UTC, datetime, timedelta
from typing import Protocol

from shared.kernel.checks.finding import ConsistencyProblem
from shared.kernel.store.event_store import EventRow
from shared.telemetry.spans import EventSpanSpec, trace_events

MAX_AGE_OF_TRACED_EVENT = timedelta(seconds=10)


class SequentialReadModel(Protocol):
    """Register it in `ServiceNode.sequential_read_models` under the name of its checkpoint."""

    async def run(self) -> None:
        """Keep the read model up to date until the task is cancelled."""

    async def is_active(self) -> bool:
        """Return False while the installation does not use this read model, so that it is not reported as lagging."""

    async def rebuild(self) -> int:
        """Build the read model again, and return the number of its rows."""

    async def check(self, after: str, limit: int) -> tuple[list[ConsistencyProblem], str | None]:
        """Check that the read model's rows match the stored events, for one page of subjects (such as cases).

        Return the problems and the next cursor, if any.
        """

    async def retry(self, subject: str) -> None:
        """Retry the deferred or failed events of one subject, such as a case."""


def trace_recent_events(name: str, rows: Iterable[EventRow]) -> AbstractContextManager[object]:
    """Record a span for each recent event. Older ones come from a first build or a rebuild, which delayed no command."""
    since = datetime.now(UTC) - MAX_AGE_OF_TRACED_EVENT
    return trace_events(EventSpanSpec(row, f"view {name} {row.type}") for row in rows if row.at > since)
