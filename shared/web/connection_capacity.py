"""Room for connections that stay open: they leave enough of a process's descriptors to requests, which come and go."""

import os
import resource

from starlette.responses import Response

RESERVED_SHARE_DIVISOR = 4
"""Of all descriptors, a fourth is for requests, the store and files."""
RECONNECT_DELAY_SECONDS = 15
"""Seconds until a page asks again for its changes."""


def raise_open_file_limit() -> None:
    """As many as this user may have; by default a process has few, for the sake of programs that count no further."""
    _, hard_limit = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (hard_limit, hard_limit))


def has_connection_capacity() -> bool:
    """Whether another connection may stay open. The kernel gives the lowest number that is free: so many are taken."""
    limit, _ = resource.getrlimit(resource.RLIMIT_NOFILE)
    try:
        lowest_free_fd = os.open(os.devnull, os.O_RDONLY)
    except OSError:
        return False
    os.close(lowest_free_fd)
    return lowest_free_fd < limit - limit // RESERVED_SHARE_DIVISOR


def build_retry_later_response() -> Response:
    """In place of a stream of changes that there is no room for: a browser that gets it asks again by itself."""
    return Response(f"retry: {RECONNECT_DELAY_SECONDS * 1000}\n\n", media_type="text/event-stream")
