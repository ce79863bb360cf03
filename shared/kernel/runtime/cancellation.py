"""Helpers that cancel asyncio tasks reliably."""

import asyncio
from collections.abc import Coroutine
from typing import Any

CANCEL_RETRY_SECONDS = 15.0
"""How long to wait before cancelling an asyncio task again.

A second cancellation would interrupt the task's cleanup. Closing a network client during cleanup can take ten seconds,
so this wait is longer.
"""


def raise_if_cancelled() -> None:
    """Raise CancelledError if the current task is being cancelled.

    Call this in loops that catch every error and continue. If cleanup fails in a cancelled task, the cleanup's error
    replaces CancelledError. Without this call, the loop would catch that error and never stop.
    """
    if (task := asyncio.current_task()) and task.cancelling():
        raise asyncio.CancelledError


async def cancel_and_wait(*tasks: asyncio.Future[Any]) -> list[Any]:
    """Cancel the tasks, wait for them to end, and return their results or errors.

    A library can swallow a cancellation. A task that is still running is therefore cancelled again, after a delay that
    lets its cleanup finish.
    """
    pending = set(tasks)
    while pending:
        for task in pending:
            task.cancel()
        _, pending = await asyncio.wait(pending, timeout=CANCEL_RETRY_SECONDS)
    return await asyncio.gather(*tasks, return_exceptions=True)


async def run_until_first_coroutine_ends(*loops: Coroutine[Any, Any, None]) -> None:
    """Run the coroutines until one returns or fails, then cancel the others. Re-raise its error, if any."""
    tasks = [asyncio.create_task(loop) for loop in loops]
    try:
        done, _ = await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
        for task in done:
            task.result()
    finally:
        await cancel_and_wait(*tasks)
