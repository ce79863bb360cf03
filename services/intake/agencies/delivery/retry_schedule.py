"""The retry schedule for failed deliveries of events to an agency, by webhook or Kafka."""

from datetime import UTC, datetime, timedelta
from email.utils import parsedate_to_datetime
from random import Random

RETRY_DELAYS_SECONDS = (5, 30, 300, 1800, 3600)
"""How long to wait after the first, second and later consecutive delivery failures. The last delay repeats."""
MIN_REQUESTED_DELAY_SECONDS = 1
MAX_JITTER_SHARE = 0.1


def compute_retry_delay(
    delivery: str, consecutive_failures: int, max_delay_seconds: float, requested_seconds: float | None
) -> timedelta:
    """Return the delay that the receiver requested, or else the scheduled one. Neither exceeds the schedule's last.

    Jitter keeps deliveries that failed together from retrying together. It shortens a scheduled delay and lengthens a
    requested one. It depends only on the delivery's name and the count, so a run can be repeated.
    """
    jitter = Random(f"{delivery} {consecutive_failures}").uniform(0, MAX_JITTER_SHARE)  # noqa: S311 - not a secret
    if requested_seconds is None:
        seconds = RETRY_DELAYS_SECONDS[min(consecutive_failures, len(RETRY_DELAYS_SECONDS)) - 1] * (1 - jitter)
    else:
        seconds = max(requested_seconds, MIN_REQUESTED_DELAY_SECONDS) * (1 + jitter)
    return timedelta(seconds=min(seconds, RETRY_DELAYS_SECONDS[-1], max_delay_seconds))


def parse_retry_after(header: str, now: datetime) -> float | None:
    """Return the seconds that a Retry-After header asks to wait, or None if it is neither seconds nor a future date.

    A past date is ignored, because a receiver with a slow clock would otherwise be called every second.
    """
    if header.isascii() and header.isdigit():
        return float(header)
    try:
        moment = parsedate_to_datetime(header)
        seconds = (moment.replace(tzinfo=moment.tzinfo or UTC) - now).total_seconds()
    except ValueError, OverflowError:
        return None
    return seconds if seconds > 0 else None
