"""The interface for an append-only read model, such as the event feed for outside agencies.

Its rows keep the order of the event store.

An ordinary read model (`Projection`) replaces the rows of one subject, such as a case, at a time. An append-only one
cannot be rebuilt that way, and is read while it is built, so it runs its own subscription. This interface lets the
operator's commands rebuild, check and retry both kinds.
"""

from typing import Protocol

from shared.kernel.checks.finding import ConsistencyProblem


class SequentialReadModel(Protocol):
    """An append-only read model.

    Register it in `ServiceNode.sequential_read_models` under the name of its checkpoint.
    """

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
