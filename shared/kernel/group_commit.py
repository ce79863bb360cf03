"""A commit costs far more than a row in it: what arrives while one is under way goes into the next, and under load that
waits a moment for the commands that are about to come.

Why: docs/decisions/0035-delay-commits-under-load.md
"""

import asyncio
from collections.abc import Awaitable, Callable, Sequence
from time import monotonic
from typing import Generic, TypeVar

Written = TypeVar("Written")

MOST = 200
"""In one commit."""
BUSY, PATIENCE = 4, 0.01
"""From so many commands under way a commit waits for the others, and for so many seconds at most."""
QUICK = 0.1
"""Seconds after which a command is a slow one, for which nobody waits."""


class GroupCommit(Generic[Written]):
    """`commit` writes several at once, and gives for each why it wasn't written, or None."""

    def __init__(self, commit: Callable[[list[Written]], Awaitable[Sequence[Exception | None]]]) -> None:
        self._commit = commit
        self._under_way: dict[object, float] = {}
        self._waiting: list[tuple[Written, asyncio.Future[None]]] = []
        self._lane: asyncio.Task[None] | None = None

    def expect(self, command: object) -> None:
        """It has begun, and is likely to write something."""
        self._under_way[command] = monotonic()

    def dismiss(self, command: object) -> None:
        self._under_way.pop(command, None)

    def write(self, what: Written) -> "asyncio.Future[None]":
        """It is committed also when nobody waits for that any more."""
        done: asyncio.Future[None] = asyncio.get_running_loop().create_future()
        self._waiting.append((what, done))
        self._lane = self._lane or asyncio.create_task(self._flush())
        return done

    async def finish(self) -> None:
        if self._lane:
            await self._lane

    async def _flush(self) -> None:
        try:
            while self._waiting:
                await self._wait_for_others()
                group, self._waiting = self._waiting[:MOST], self._waiting[MOST:]
                errors = await self._commit([what for what, _ in group])
                for (_, done), error in zip(group, errors, strict=True):
                    _tell(done, error)
        finally:
            self._lane = None

    async def _wait_for_others(self) -> None:
        until = monotonic() + PATIENCE
        while len(self._under_way) >= BUSY and (now := monotonic()) < until:
            quick = sum(now - begun < QUICK for begun in self._under_way.values())
            if quick < BUSY or len(self._waiting) >= min(quick, MOST):
                return
            await asyncio.sleep(0.001)


def _tell(done: "asyncio.Future[None]", error: Exception | None) -> None:
    if not done.done() and error:
        done.set_exception(error)
    elif not done.done():
        done.set_result(None)
