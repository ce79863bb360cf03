"""Group commit: write the events of several commands in one transaction.

A commit costs far more than a row. Writes that arrive during a commit go into the next one. Under load, that commit
waits briefly for commands that are about to write.

Why: docs/decisions/0035-delay-commits-under-load.md
"""

import asyncio
from collections.abc import Awaitable, Callable, Sequence
from time import monotonic

MAX_WRITES_PER_COMMIT = 200
"""The maximum number of writes in one commit."""
MIN_ACTIVE_COMMANDS_FOR_GROUP_COMMIT = 4
"""A commit waits for other commands only if at least this many are running."""
MAX_WAIT_SECONDS = 0.01
"""The longest time that a commit waits for other commands."""

SLOW_COMMAND_THRESHOLD_SECONDS = 0.1
"""A commit does not wait for a command that has been running longer than this."""


class GroupCommit[WriteItemT]:
    """Queues writes and commits them in groups.

    `commit` writes one group and returns an error or None for each item.
    """

    def __init__(self, commit: Callable[[list[WriteItemT]], Awaitable[Sequence[Exception | None]]]) -> None:
        self._commit = commit
        self._running_commands: dict[object, float] = {}
        self._queue: list[tuple[WriteItemT, asyncio.Future[None]]] = []
        self._flush_task: asyncio.Task[None] | None = None

    def mark_command_started(self, command: object) -> None:
        """Record that a command has started and will probably write soon."""
        self._running_commands[command] = monotonic()

    def mark_command_finished(self, command: object) -> None:
        self._running_commands.pop(command, None)

    def write(self, item: WriteItemT) -> asyncio.Future[None]:
        """Queue an item and return a future for its commit. The item is committed even if the caller stops waiting."""
        future: asyncio.Future[None] = asyncio.get_running_loop().create_future()
        self._queue.append((item, future))
        self._flush_task = self._flush_task or asyncio.create_task(self._flush())
        return future

    async def wait_for_queued_writes(self) -> None:
        if self._flush_task:
            await self._flush_task

    async def _flush(self) -> None:
        try:
            while self._queue:
                await self._wait_for_running_commands()
                group, self._queue = self._queue[:MAX_WRITES_PER_COMMIT], self._queue[MAX_WRITES_PER_COMMIT:]
                errors = await self._commit([item for item, _ in group])
                for (_, future), error in zip(group, errors, strict=True):
                    _resolve_future(future, error)
        finally:
            self._flush_task = None

    async def _wait_for_running_commands(self) -> None:
        deadline = monotonic() + MAX_WAIT_SECONDS
        while len(self._running_commands) >= MIN_ACTIVE_COMMANDS_FOR_GROUP_COMMIT and (now := monotonic()) < deadline:
            recent_count = sum(
                now - started_at < SLOW_COMMAND_THRESHOLD_SECONDS for started_at in self._running_commands.values()
            )
            if recent_count < MIN_ACTIVE_COMMANDS_FOR_GROUP_COMMIT or len(self._queue) >= min(
                recent_count, MAX_WRITES_PER_COMMIT
            ):
                return
            await asyncio.sleep(0.001)


def _resolve_future(future: asyncio.Future[None], error: Exception | None) -> None:
    if not future.done() and error:
        future.set_exception(error)
    elif not future.done():
        future.set_result(None)
