"""Watermarks: messages that say up to what time a service has published all its events.

A watermark is not an event. A consumer can conclude that an event did not happen only up to the publisher's watermark.
"""

from shared.contracts.common import Contract, Instant
from shared.contracts.topics import SERVICES, topics_of, topics_read_by

WATERMARK_INTERVAL_SECONDS = 5.0


class Watermark(Contract):
    """States that the service has published all integration events that it recorded up to the time `until`.

    Each service sends a watermark every few seconds, on a topic of its own.
    """

    until: Instant


def watermark_topic(service: str) -> str:
    return f"watermark.{service}"


WATERMARKS = {watermark_topic(service): service for service in SERVICES}
"""Maps each watermark topic to the service that publishes it."""


def written_by(service: str) -> list[str]:
    """Return the names of all topics that the service publishes to, including its watermark topic."""
    return [*(topic.name for topic in topics_of(service)), watermark_topic(service)]


def read_by(service: str) -> list[str]:
    """Return the names of all topics that the service consumes, including watermark topics."""
    return [*(topic.name for topic in topics_read_by(service)), *watermarks_read_by(service)]


def watermarks_read_by(service: str) -> dict[str, str]:
    """Return the watermark topics that this service consumes, each with its publisher."""
    sources = {topic.owner for topic in topics_read_by(service)}
    return {name: owner for name, owner in WATERMARKS.items() if owner in sources}
