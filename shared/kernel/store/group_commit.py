"""A commit costs far more than a row in it: what arrives while one is under way goes into the next, and under load that
waits a moment for the commands that are about to come.

Why: docs/decisions/0035-delay-commits-under-load.md
"""

import asyncio
from collections.abc import Awaitable, Callable, Sequence
from time import monotonic
from typing import Generic, TypeVar

Item = TypeVar("Item")

MAX_GROUP_SIZE = 200
"""In one commit."""
# From so many commands under way a commit waits for the others, and for so many seconds at most.
BUSY_COMMAND_COUNT = 4
MAX_WAIT_SECONDS = 0.01
SLOW_COMMAND_SECONDS = 0.1
"""Seconds after which a command is a slow one, for which nobody waits."""


class GroupCommit(Generic[Item]):
    """`commit` writes several at once, and gives for each why it wasn't written, or None."""

    def __init__(self, commit: Callable[[list[Item]], Awaitable[Sequence[Exception | None]]]) -> None:
        self._commit = commit
        self._running_commands: dict[object, float] = {}
        self._queue: list[tuple[Item, asyncio.Future[None]]] = []
        self._flush_task: asyncio.Task[None] | None = None

    def register_command(self, command: object) -> None:
        """It has begun, and is likely to write something."""
        self._running_commands[command] = monotonic()

    def unregister_command(self, command: object) -> None:
        self._running_commands.pop(command, None)

    def write(self, item: Item) -> "asyncio.Future[None]":
        """It is committed also when nobody waits for that any more."""
        future: asyncio.Future[None] = asyncio.get_running_loop().create_future()
        self._queue.append((item, future))
        self._flush_task = self._flush_task or asyncio.create_task(self._flush())
        return future

    async def drain(self) -> None:
        if self._flush_task:
            await self._flush_task

    async def _flush(self) -> None:
        try:
            while self._queue:
                await self._wait_for_running_commands()
                group, self._queue = self._queue[:MAX_GROUP_SIZE], self._queue[MAX_GROUP_SIZE:]
                errors = await self._commit([item for item, _ in group])
                for (_, future), error in zip(group, errors, strict=True):
                    _resolve_future(future, error)
        finally:
            self._flush_task = None

    async def _wait_for_running_commands(self) -> None:
        deadline = monotonic() + MAX_WAIT_SECONDS
        while len(self._running_commands) >= BUSY_COMMAND_COUNT and (now := monotonic()) < deadline:
            recent_count = sum(
                now - started_at < SLOW_COMMAND_SECONDS for started_at in self._running_commands.values()
            )
            if recent_count < BUSY_COMMAND_COUNT or len(self._queue) >= min(recent_count, MAX_GROUP_SIZE):
                return
            await asyncio.sleep(0.001)


def _resolve_future(future: "asyncio.Future[None]", error: Exception | None) -> None:
    if not future.done() and error:
        future.set_exception(error)
    elif not future.done():
        future.set_result(None)
