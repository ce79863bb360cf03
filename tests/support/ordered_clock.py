"""A demo clock on which no test depends on the machine's speed."""

from datetime import UTC, datetime, timedelta
from itertools import count

from shared.kernel.postgres.pool import DbPool
from shared.kernel.runtime.demonstration_clock import DemonstrationClock


class OrderedClock(DemonstrationClock):
    """Stays at the second to which it was set, and counts all its readings in the microseconds.

    A pause therefore takes no act out of its minute. And if a second case sets the clock to the same time again, its
    acts still come after those of the first. A running clock would go back.
    """

    def __init__(self, pool: DbPool, moment: datetime) -> None:
        super().__init__(pool)
        self._moment, self._readings = moment, count(1)

    async def read_shared_time(self) -> datetime:
        return self._moment.astimezone(UTC).replace(microsecond=0) + timedelta(microseconds=next(self._readings))

    async def set_time(self, moment: datetime) -> None:
        await super().set_time(moment)  # It refuses a time without an offset.
        self._moment = moment
