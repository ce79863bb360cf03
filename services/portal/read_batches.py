"""Collect the reads that a page starts together, so that each API gets them in one request."""

import asyncio
import re
from collections.abc import Awaitable, Callable, Sequence
from typing import NamedTuple

MAX_READS_PER_BATCH = 20
BATCHABLE_ADDRESS_PATTERN = re.compile(
    r"(?=[!-~]{,1000}\Z)(/api/(?:intake|expertise|commission|notification|cabinet|scoring)/v1)/"
)
"""Matches an address that the API's `reads` route accepts. The group is the API's base path."""
QUIET_LOOP_ITERATIONS = 2
"""A batch leaves when no read has joined it for this long. Each nested `gather` starts its reads an iteration later."""


class Read(NamedTuple):
    """`address` is a path with its query. The refusal of an optional read is no security event."""

    address: str
    is_optional: bool


SendReads = Callable[[str, Sequence[Read]], Awaitable[Sequence[object]]]
"""Sends reads to the API with this base path, and returns each one's body or exception."""
_WaitingRead = tuple[Read, asyncio.Future[object]]


class ReadBatches:
    def __init__(self, send: SendReads) -> None:
        self._send = send
        self._waiting: dict[str, list[_WaitingRead]] = {}
        self._tasks: set[asyncio.Task[None]] = set()

    def add(self, api_path: str, read: Read) -> Awaitable[object]:
        """Return the read's body once its batch is answered, or raise its error."""
        waiting = self._waiting.get(api_path)
        if waiting is None or len(waiting) == MAX_READS_PER_BATCH:
            waiting = self._waiting[api_path] = []
            task = asyncio.create_task(self._send_when_complete(api_path, waiting))
            self._tasks.add(task)
            task.add_done_callback(self._tasks.discard)
        answer: asyncio.Future[object] = asyncio.get_running_loop().create_future()
        waiting.append((read, answer))
        return answer

    async def _send_when_complete(self, api_path: str, waiting: list[_WaitingRead]) -> None:
        count = 0
        while count < len(waiting):
            count = len(waiting)
            for _ in range(QUIET_LOOP_ITERATIONS):
                await asyncio.sleep(0)
        if self._waiting.get(api_path) is waiting:
            del self._waiting[api_path]
        try:
            results = list(zip(waiting, await self._send(api_path, [read for read, _ in waiting]), strict=True))
        except Exception as error:
            results = [(one, error) for one in waiting]
        for (_, answer), result in results:
            if answer.cancelled():
                continue
            if isinstance(result, Exception):
                answer.set_exception(result)
            else:
                answer.set_result(result)
