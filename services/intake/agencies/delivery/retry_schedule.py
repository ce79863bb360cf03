"""The retry schedule for failed deliveries of events to an agency, by webhook or Kafka."""

from datetime import timedelta

RETRY_DELAYS_SECONDS = (5, 30, 300, 1800, 3600)
"""How long to wait after the first, second and later consecutive delivery failures. The last delay repeats."""


def compute_retry_delay(consecutive_failures: int, max_delay_seconds: float) -> timedelta:
    """Return how long to wait before the next attempt: the scheduled delay, but at most `max_delay_seconds`."""
    delay_seconds = RETRY_DELAYS_SECONDS[min(consecutive_failures, len(RETRY_DELAYS_SECONDS)) - 1]
    return timedelta(seconds=min(delay_seconds, max_delay_seconds))
