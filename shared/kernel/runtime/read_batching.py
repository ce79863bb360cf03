"""Batch concurrent reads into one SQL query.

Under load, many commands read at the same moment, and a query's fixed cost is higher than the cost of its rows.
"""

import asyncio
from collections.abc import Awaitable, Callable, Sequence

from asyncpg import DataError


class ReadBatcher[ReadRequestT, ReadResultT]:
    """Combines concurrent read requests into one call of `fetch`. Each caller picks its own part of the result.

    A caller that is alone normally reads at once. If the previous batch had several callers, it first lets other
    callers join: commands that committed together usually read together next.

    A caller never joins a query that has already started, so it never sees stale data.
    """

    def __init__(self, fetch: Callable[[Sequence[ReadRequestT]], Awaitable[ReadResultT]]) -> None:
        self._fetch = fetch
        self._active_callers, self._last_batch_was_shared = 0, False
        self._pending_requests: list[ReadRequestT] = []
        self._next_batch: asyncio.Task[ReadResultT] | None = None

    async def read(self, request: ReadRequestT) -> ReadResultT:
        self._active_callers += 1
        should_batch = self._active_callers > 1 or self._last_batch_was_shared
        try:
            return await (self._read_in_batch(request) if should_batch else self._fetch([request]))
        finally:
            self._active_callers -= 1

    async def _read_in_batch(self, request: ReadRequestT) -> ReadResultT:
        self._pending_requests.append(request)
        self._next_batch = self._next_batch or asyncio.create_task(self._run_batch())
        try:
            return await asyncio.shield(self._next_batch)
        except DataError:  # another caller's request may have caused the error
            return await self._fetch([request])

    async def _run_batch(self) -> ReadResultT:
        requests, self._pending_requests, self._next_batch = self._pending_requests, [], None
        self._last_batch_was_shared = len(requests) > 1
        return await self._fetch(requests)
