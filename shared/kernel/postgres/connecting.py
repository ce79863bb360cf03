"""Connect to PostgreSQL with overlapping attempts, so that one hanging attempt does not delay the connection.

An attempt that begins while the server is unreachable may never be answered, even after the server is back.
"""

import asyncio
from collections.abc import Callable, Coroutine
from typing import Any

import asyncpg

CONNECT_ATTEMPT_INTERVAL_SECONDS = 2.0
MAX_CONCURRENT_CONNECT_ATTEMPTS = 3
CONNECT_TIMEOUT_SECONDS = 60.0


async def connect_with_overlapping_attempts[ConnectionT: asyncpg.Connection[Any]](
    open_connection: Callable[[], Coroutine[Any, Any, ConnectionT]],
) -> ConnectionT:
    """Start a new connection attempt every few seconds until one finishes, and return its connection or raise its error.

    The first attempt is kept until the timeout, so a server that is merely slow is still reached.
    """
    attempts: list[asyncio.Task[ConnectionT]] = []
    try:
        async with asyncio.timeout(CONNECT_TIMEOUT_SECONDS):
            while True:
                if len(attempts) == MAX_CONCURRENT_CONNECT_ATTEMPTS:
                    _discard_connection_attempt(attempts.pop(1))
                attempts.append(asyncio.create_task(open_connection()))
                ended, _ = await asyncio.wait(
                    attempts, timeout=CONNECT_ATTEMPT_INTERVAL_SECONDS, return_when=asyncio.FIRST_COMPLETED
                )
                if ended:
                    attempts.remove(attempt := ended.pop())
                    return attempt.result()
    finally:
        for attempt in attempts:
            _discard_connection_attempt(attempt)


def _discard_connection_attempt[ConnectionT: asyncpg.Connection[Any]](attempt: asyncio.Task[ConnectionT]) -> None:
    """Cancel an attempt, and close its connection if it has succeeded meanwhile."""

    def close_connection(_: object) -> None:
        if not attempt.cancelled() and attempt.exception() is None:
            attempt.result().terminate()

    attempt.cancel()
    attempt.add_done_callback(close_connection)
