"""The clock interface through which services get legal time, the time in which deadlines are counted.

Legal time can differ from system time, which is the machine's own.
"""

from datetime import UTC, datetime
from typing import Protocol


class Clock(Protocol):
    async def now(self) -> datetime:
        """Return the current time on the clock used for legal deadlines, as an aware datetime in UTC."""
        ...


class SystemClock:
    """The clock of a production installation, where legal deadlines are counted in the machine's real time."""

    async def now(self) -> datetime:
        return datetime.now(UTC)
