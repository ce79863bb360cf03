"""Helpers that cancel asyncio tasks reliably."""

import asyncio
from collections.abc import Coroutine
from typing import Any

CANCEL_RETRY_SECONDS = 15.0
"""How long to wait before cancelling an asyncio task again.

It is longer than the ten seconds that a client may wait for a running request while it closes.
"""


def raise_if_cancelled() -> None:
    """Raise CancelledError if the current task is being cancelled.

    Call this in loops that continue after any error. Cleanup in a cancelled task can fail, and that error then replaces
    the cancellation.
    """
    if (task := asyncio.current_task()) and task.cancelling():
        raise asyncio.CancelledError


async def cancel_and_wait(*tasks: "asyncio.Future[Any]") -> list[Any]:
    """Cancel the tasks, wait for them to end, and return their results or errors.

    A library's `wait_for` can lose a cancellation (Python 3.11), so the cancellation is repeated. The repeat is
    delayed, because it would interrupt the cleanup that the first one started.
    """
    pending = set(tasks)
    while pending:
        for task in pending:
            task.cancel()
        _, pending = await asyncio.wait(pending, timeout=CANCEL_RETRY_SECONDS)
    return await asyncio.gather(*tasks, return_exceptions=True)


async def run_until_first_exits(*loops: Coroutine[Any, Any, None]) -> None:
    """Run the coroutines until one returns or fails, then cancel the others. Re-raise its error, if any."""
    tasks = [asyncio.create_task(loop) for loop in loops]
    try:
        done, _ = await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
        for task in done:
            task.result()
    finally:
        await cancel_and_wait(*tasks)
