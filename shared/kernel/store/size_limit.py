"""How large a public fact may be."""

from shared.refusal import TooLarge

MAX_EVENT_BYTES = 256 * 1024
"""Bytes: what any broker takes."""


def check_event_size(data: str) -> None:
    """Refuse a body that would be refused by its receivers. Raises TooLarge."""
    if len(data.encode()) > MAX_EVENT_BYTES:
        raise TooLarge(megabytes=MAX_EVENT_BYTES / 2**20)
