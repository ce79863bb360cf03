"""Lets people's requests go before bulk work, such as a pay run, an import, an export or a rebuild.

Within a process, bulk work calls `give_way`. A process that serves nobody calls `lower_process_priority`. PostgreSQL needs
neither, because work that waits sends no statements.

Why: docs/decisions/0051-let-people-go-before-bulk-work.md
"""

import asyncio
import os
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from contextvars import ContextVar
from pathlib import Path

PRECEDENCE_SECONDS = 1.0
"""A request goes first for this long. After that it is probably waiting for a client, a lock or another process."""
ROUND_SECONDS = 0.1
BULK_SECONDS_PER_ROUND = 0.025
"""Bulk work gets this part of each round whatever the load, so that it finishes."""
POLL_SECONDS = 0.003
MIN_BULK_ITEMS = 10
"""Work on fewer cases is probably one person's command, or its effect."""
BACKGROUND_NICENESS = 6
"""This gives a quarter of an ordinary process's weight. Less would let a busy machine starve a worker of its heartbeats."""
SESSION_NICENESS_FILE = Path("/proc/self/autogroup")
MAX_SESSION_NICENESS_ATTEMPTS = 30
SESSION_NICENESS_RETRY_SECONDS = 0.1
"""Linux accepts one change in this time from all unprivileged processes together."""

_precedence_ends: dict[object, float] = {}
_current_request = ContextVar[object]("request", default=None)


@contextmanager
def take_precedence() -> Iterator[None]:
    """Make bulk work wait for the request that runs in this block."""
    token = _current_request.set(request := object())
    _precedence_ends[request] = time.monotonic() + PRECEDENCE_SECONDS
    try:
        yield
    finally:
        _precedence_ends.pop(request, None)
        _current_request.reset(token)


def waive_precedence() -> None:
    """Call this before the current request waits for work that would give way to it."""
    _precedence_ends.pop(_current_request.get(), None)


async def give_way(item_count: int = MIN_BULK_ITEMS) -> None:
    """Let waiting requests finish. Call this every few milliseconds, and never inside a transaction.

    Pass `item_count` if the work may be small. It then yields only one turn of the event loop; a page needs dozens.
    """
    await asyncio.sleep(0)
    if item_count < MIN_BULK_ITEMS:
        return
    waive_precedence()
    while _is_turn_of_requests(time.monotonic()):  # noqa: ASYNC110 - a turn also ends with the time
        await asyncio.sleep(POLL_SECONDS)


def _is_turn_of_requests(now: float) -> bool:
    return now % ROUND_SECONDS > BULK_SECONDS_PER_ROUND and now < max(_precedence_ends.values(), default=0)


def lower_process_priority() -> None:
    """Call this before starting threads or subprocesses, which inherit it.

    Many kernels share the cores by session first, so a process that leads its own session lowers that too.
    """
    with suppress(OSError):
        os.nice(max(0, BACKGROUND_NICENESS - os.nice(0)))
        if os.getsid(0) == os.getpid():
            _lower_session_priority()


def _lower_session_priority() -> None:
    for _ in range(MAX_SESSION_NICENESS_ATTEMPTS):
        with suppress(BlockingIOError):
            SESSION_NICENESS_FILE.write_text(str(BACKGROUND_NICENESS))
            return
        time.sleep(SESSION_NICENESS_RETRY_SECONDS)
