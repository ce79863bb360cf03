"""Bells between the processes of a service: what one commits wakes the followers of the others.

The notice goes after the commit, on a connection of its own: within the writing transaction it would make all commits of
the cluster wait for each other. It may be lost; followers look anyway, once a second.
"""

import asyncio
from collections.abc import Callable
from typing import Any

from shared.kernel import lately, sessions
from shared.kernel.log import ERASED, FACTS, Log
from shared.kernel.pool import DbConnection

CHANNEL = "log"
APART = 0.001
"""Seconds between two notices: what is committed meanwhile shares the next."""


async def ring_between_processes(log: Log) -> None:
    """Tell other processes what is committed here and hear what they commit, until the connection is lost.

    Raises ConnectionError then, or what connecting raises.
    """
    connection = await sessions.connect(log.dsn, application_name=f"{log.service}-bells")
    lost = asyncio.Event()

    def heard(_: Any, teller: int, __: str, what: str) -> None:
        if teller != connection.get_server_pid():
            if ERASED in what:
                lately.forget_all()
            log.wake(FACTS in what)

    connection.add_termination_listener(lambda _: lost.set())
    losing = asyncio.ensure_future(lost.wait())
    telling = asyncio.ensure_future(_tell(connection, log, heard))
    try:
        await asyncio.wait({losing, telling}, return_when=asyncio.FIRST_COMPLETED)
    finally:
        losing.cancel()
        telling.cancel()
        connection.terminate()
    raise ConnectionError("the bells' connection is lost")


async def _tell(connection: DbConnection, log: Log, heard: Callable[..., None]) -> None:
    """One after the other: the connection does one thing at a time."""
    await connection.add_listener(CHANNEL, heard)
    lately.forget_all()  # what was told while nobody listened
    log.wake()
    while True:
        await log.committed.wait()
        what = " ".join(log.news)
        log.news.clear()
        log.committed.clear()
        await connection.execute(f"notify {CHANNEL}, '{what}'")
        await asyncio.sleep(APART)


async def rung(bell: asyncio.Event, longest: float) -> bool:
    """Waits until it rings, so many seconds at most; whether it did."""
    try:
        async with asyncio.timeout(longest):  # wait_for may lose a cancellation (Python 3.11)
            return await bell.wait()
    except TimeoutError:
        return False
