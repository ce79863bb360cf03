"""Lets people's requests go before bulk work, such as a pay run, an import, an export or a rebuild.

Bulk work calls `give_way`. Work that waits there sends no statements, so this also limits its share of PostgreSQL.

Why: docs/decisions/0051-let-people-go-before-bulk-work.md
"""

import asyncio
import time
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar

from shared.kernel.runtime.contention import ContentionPacer

PRECEDENCE_SECONDS = 1.0
"""A request goes first for this long. After that it is probably waiting for a client, a lock or another process."""
ROUND_SECONDS = 0.1
BULK_SECONDS_PER_ROUND = 0.025
"""Bulk work gets this part of each round whatever the load, so that it finishes."""
POLL_SECONDS = 0.01
MIN_BULK_ITEMS = 10
"""Work on fewer cases is probably one person's command, or its effect."""

_pacer = ContentionPacer()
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
    while _is_turn_of_requests(now := time.monotonic()) or _pacer.is_paused(now):  # noqa: ASYNC110 - both end with the time
        await asyncio.sleep(POLL_SECONDS)


def _is_turn_of_requests(now: float) -> bool:
    return now % ROUND_SECONDS > BULK_SECONDS_PER_ROUND and now < max(_precedence_ends.values(), default=0)
