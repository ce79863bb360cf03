"""Tasks brought to their end."""

import asyncio
from collections.abc import Coroutine
from typing import Any

CANCEL_RETRY_SECONDS = 15.0
"""Seconds: longer than the longest request for which a client waits while it closes (ten)."""


def raise_if_cancelled() -> None:
    """Raise the cancellation that an error took the place of: what a cancelled task closes on its way out may fail too.

    For loops that go on after any error.
    """
    if (task := asyncio.current_task()) and task.cancelling():
        raise asyncio.CancelledError


async def cancel_and_wait(*tasks: "asyncio.Future[Any]") -> list[Any]:
    """Cancel and wait; returns their results or errors.

    A library's wait_for may lose a cancellation (Python 3.11), so it is given again; not soon, since it would break off
    what is being closed because of the first.
    """
    pending = set(tasks)
    while pending:
        for task in pending:
            task.cancel()
        _, pending = await asyncio.wait(pending, timeout=CANCEL_RETRY_SECONDS)
    return await asyncio.gather(*tasks, return_exceptions=True)


async def run_until_first_exits(*loops: Coroutine[Any, Any, None]) -> None:
    """Run these until the first returns or fails, and end the others. Raises what it raised."""
    tasks = [asyncio.create_task(loop) for loop in loops]
    try:
        done, _ = await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
        for task in done:
            task.result()
    finally:
        await cancel_and_wait(*tasks)
