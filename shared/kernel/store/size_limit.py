"""The size limit for integration events."""

from shared.refusal import RequestBodyTooLarge

MAX_EVENT_BYTES = 256 * 1024
"""The maximum size of an integration event's body. It is small enough for every Kafka broker to accept."""


def check_event_size(data: str) -> None:
    """Raise RequestBodyTooLarge if the event's body is so large that receiving services would reject it."""
    if len(data.encode()) > MAX_EVENT_BYTES:
        raise RequestBodyTooLarge(megabytes=MAX_EVENT_BYTES / 2**20)
