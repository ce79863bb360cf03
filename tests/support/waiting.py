"""Run background loops during a test, and wait for their effects."""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable, Coroutine
from contextlib import asynccontextmanager
from typing import Any

from shared.kernel.runtime.cancellation import cancel_and_wait

TEST_TIMEOUT_SECONDS = 180
"""Only broken code takes this long, however loaded the machine is."""


@asynccontextmanager
async def run_in_background(*loops: Coroutine[Any, Any, None]) -> AsyncIterator[None]:
    """Run the loops during the `async with` block. A loop that raises an error fails the test."""
    tasks = [asyncio.create_task(loop) for loop in loops]
    try:
        yield
    finally:
        for outcome in await cancel_and_wait(*tasks):
            if isinstance(outcome, Exception):
                raise outcome


async def eventually(condition: Callable[[], Awaitable[bool]], seconds: float = TEST_TIMEOUT_SECONDS) -> None:
    """Poll until the condition is true. Fail after `seconds`.

    The pauses grow, so that a long wait leaves the processor to the work that it waits for.
    """
    pause_seconds = 0.005
    async with asyncio.timeout(seconds):
        while not await condition():
            await asyncio.sleep(pause_seconds)
            pause_seconds = min(1.1 * pause_seconds, 0.1)
