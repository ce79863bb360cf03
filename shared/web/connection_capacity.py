"""Limit long-lived connections, so that enough file descriptors remain for ordinary requests."""

import os
import resource

from starlette.responses import Response

RATIO_OF_FILE_LIMIT_TO_RESERVED_FILES = 4
"""One quarter of all file descriptors is reserved for requests, database connections and files."""
RECONNECT_DELAY_SECONDS = 15
"""How long a browser page waits before it reconnects to its stream of live updates."""


def raise_open_file_limit() -> None:
    """Raise the open file limit to this user's maximum. The default is low only for the sake of old programs."""
    _, hard_limit = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (hard_limit, hard_limit))


def has_connection_capacity() -> bool:
    """Return True if another long-lived connection may be opened.

    The kernel assigns the lowest free descriptor number, so that number shows how many are in use.
    """
    limit, _ = resource.getrlimit(resource.RLIMIT_NOFILE)
    try:
        lowest_free_fd = os.open(os.devnull, os.O_RDONLY)
    except OSError:
        return False
    os.close(lowest_free_fd)
    return lowest_free_fd < limit - limit // RATIO_OF_FILE_LIMIT_TO_RESERVED_FILES


def build_sse_reconnect_later_response() -> Response:
    """Return an empty event stream that tells the browser to reconnect later. Use it when there is no capacity."""
    return Response(f"retry: {RECONNECT_DELAY_SECONDS * 1000}\n\n", media_type="text/event-stream")
