"""Open a TCP connection to whichever of a host's addresses answers first, as in RFC 8305 ("Happy Eyeballs").

asyncio gives the first address all the time there is, and uvloop lacks its option `happy_eyeballs_delay`.
"""

import asyncio
import socket

NEXT_ADDRESS_DELAY_SECONDS = 0.25


async def connect_to_any_address(host: str, port: int) -> socket.socket:
    """Return one connected socket, or raise the last address's OSError. The caller must limit how long this takes.

    The next address is tried when an attempt fails or stays silent for a moment. A silent attempt goes on, so a server
    that is merely far away is still reached. Nothing is written to any socket.
    """
    found = await asyncio.get_running_loop().getaddrinfo(host, port, type=socket.SOCK_STREAM)
    untried = [(family, address) for family, _, _, _, address in found]
    attempts: set[asyncio.Task[socket.socket]] = set()
    try:
        while True:
            if untried:
                attempts.add(asyncio.create_task(_connect(*untried.pop(0))))
            delay = NEXT_ADDRESS_DELAY_SECONDS if untried else None
            ended, _ = await asyncio.wait(attempts, timeout=delay, return_when=asyncio.FIRST_COMPLETED)
            for attempt in ended:
                attempts.remove(attempt)
                if attempt.exception() is None or not (attempts or untried):
                    return attempt.result()
    finally:
        for attempt in attempts:
            attempt.cancel()
            attempt.add_done_callback(_close_unused_socket)


async def _connect(family: socket.AddressFamily, address: tuple[object, ...]) -> socket.socket:
    connection = socket.socket(family, socket.SOCK_STREAM, socket.IPPROTO_TCP)
    try:
        connection.setblocking(False)
        await asyncio.get_running_loop().sock_connect(connection, address)
    except BaseException:
        connection.close()
        raise
    return connection


def _close_unused_socket(attempt: asyncio.Task[socket.socket]) -> None:
    if not attempt.cancelled() and attempt.exception() is None:
        attempt.result().close()
