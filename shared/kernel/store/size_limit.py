"""The size limit for integration events."""

from shared.refusal import RequestBodyTooLarge

MAX_EVENT_BYTES = 256 * 1024
"""A size that every Kafka broker accepts."""


def check_event_size(data: str) -> None:
    """Raise RequestBodyTooLarge if the event's body is so large that receiving services would reject it."""
    if len(data.encode()) > MAX_EVENT_BYTES:
        raise RequestBodyTooLarge(megabytes=MAX_EVENT_BYTES / 2**20)
