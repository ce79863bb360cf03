"""Lets people's requests go before bulk work, such as a pay run, an import, an export or a rebuild.

Bulk work calls `give_way`. Work that waits there sends no statements, so this also limits its share of PostgreSQL.

Why: docs/decisions/0051-let-people-go-before-bulk-work.md
"""

import asyncio
import time
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass

from shared.kernel.runtime.bulk_pacer import BulkPacer

PRECEDENCE_SECONDS = 1.0
"""A request goes first for this long. After that it is probably waiting for a client, a lock or another process."""
PATIENCE_SECONDS = 10.0
"""A request's own bulk work gives way only for this long, because the portal waits 30 seconds for an answer."""
LONG_PATIENCE_SECONDS = 300.0
"""The same for imports, downloads, checks and rebuilds, whose callers wait ten minutes or more."""
POLL_SECONDS = 0.01
MIN_BULK_ITEMS = 10
"""Work on fewer cases is probably one person's command, or its effect."""


@dataclass(eq=False, slots=True)
class _Request:
    started_at: float
    patience_seconds: float = PATIENCE_SECONDS


_pacer = BulkPacer()
_precedence_ends: dict[_Request | None, float] = {}
_current_request = ContextVar[_Request | None]("request", default=None)


@contextmanager
def take_precedence() -> Iterator[None]:
    """Make bulk work wait for the request that runs in this block."""
    token = _current_request.set(request := _Request(time.monotonic()))
    _precedence_ends[request] = request.started_at + PRECEDENCE_SECONDS
    try:
        yield
    finally:
        waive_precedence()
        request.patience_seconds = float("inf")  # Nobody waits for a task that outlives its request.
        _current_request.reset(token)


def waive_precedence() -> None:
    """Call this before the current request waits for work that would give way to it."""
    _precedence_ends.pop(_current_request.get(), None)


def set_patience(seconds: float) -> None:
    """Let the current request's bulk work give way until this long after the request began. Zero is final."""
    if (request := _current_request.get()) and request.patience_seconds:
        request.patience_seconds = seconds


@contextmanager
def work_without_pauses() -> Iterator[None]:
    """For work on many cases that people wait for."""
    token = _current_request.set(_Request(time.monotonic(), patience_seconds=0))
    try:
        yield
    finally:
        _current_request.reset(token)


async def give_way(item_count: int = MIN_BULK_ITEMS) -> None:
    """Let waiting requests finish. Call this every few milliseconds, and never inside a transaction.

    Pass `item_count` if the work may be small. It then yields only one turn of the event loop; a page needs dozens.
    """
    await asyncio.sleep(0)
    if item_count < MIN_BULK_ITEMS:
        return
    waive_precedence()
    while _must_pause(time.monotonic()):  # noqa: ASYNC110 - a pause also ends with the time
        await asyncio.sleep(POLL_SECONDS)


def _must_pause(now: float) -> bool:
    if (request := _current_request.get()) and now >= request.started_at + request.patience_seconds:
        return False
    return _pacer.must_pause(now, has_requests=now < max(_precedence_ends.values(), default=0))
