"""Under load many commands ask at the same instant, and a statement costs more than what it brings: they share one."""

import asyncio
from collections.abc import Awaitable, Callable, Sequence
from typing import Generic, TypeVar

from asyncpg import DataError

Question = TypeVar("Question")
Found = TypeVar("Found")


class ReadBatcher(Generic[Question, Found]):
    """`find` answers several questions by one statement; each who asked picks their own from what it found.

    Whoever is alone asks at once, unless several came the last time: those who committed together go on together. Nobody
    waits for a statement that began before they asked, so nothing is seen late."""

    def __init__(self, fetch: Callable[[Sequence[Question]], Awaitable[Found]]) -> None:
        self._fetch = fetch
        self._active_callers, self._last_batch_was_shared = 0, False
        self._pending_requests: list[Question] = []
        self._next_batch: asyncio.Task[Found] | None = None

    async def read(self, request: Question) -> Found:
        self._active_callers += 1
        should_batch = self._active_callers > 1 or self._last_batch_was_shared
        try:
            return await (self._read_in_batch(request) if should_batch else self._fetch([request]))
        finally:
            self._active_callers -= 1

    async def _read_in_batch(self, request: Question) -> Found:
        self._pending_requests.append(request)
        self._next_batch = self._next_batch or asyncio.create_task(self._run_batch())
        try:
            return await asyncio.shield(self._next_batch)
        except DataError:  # perhaps in somebody else's question
            return await self._fetch([request])

    async def _run_batch(self) -> Found:
        requests, self._pending_requests, self._next_batch = self._pending_requests, [], None
        self._last_batch_was_shared = len(requests) > 1
        return await self._fetch(requests)
