"""The years in which each story of the demo plays. The legal clock keeps a time for each of them."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import Literal
from uuid import UUID

from shared.kernel.runtime.demonstration_clock import DemonstrationClock

StoryWithOffice = Literal["grant", "sitting", "evaluation", "office", "complaint", "call"]
PERIODS: dict[StoryWithOffice, tuple[datetime, datetime]] = {
    "office": (datetime(2015, 1, 1, tzinfo=UTC), datetime(2017, 1, 1, tzinfo=UTC)),
    "grant": (datetime(2019, 1, 1, tzinfo=UTC), datetime(2020, 6, 1, tzinfo=UTC)),
    "sitting": (datetime(2020, 6, 1, tzinfo=UTC), datetime(2022, 1, 1, tzinfo=UTC)),
    "evaluation": (datetime(2022, 1, 1, tzinfo=UTC), datetime(2026, 1, 1, tzinfo=UTC)),
    "complaint": (datetime(2026, 1, 1, tzinfo=UTC), datetime(2100, 1, 1, tzinfo=UTC)),
    "call": (datetime(2026, 1, 1, tzinfo=UTC), datetime(2100, 1, 1, tzinfo=UTC)),
}
"""No example case may cross the end of a period, because its earlier deadlines would no longer be escalated.

The last two stories share a period and end on the same day. Its own time says only that `complaint` is filled.
"""


@dataclass(frozen=True)
class StoryPeriod:
    """One story's part of the legal clock."""

    clock: DemonstrationClock
    story: StoryWithOffice

    async def add_accounts(self, accounts: Iterable[str]) -> None:
        """Let these people work at the story's time while the shared time is elsewhere."""
        await self.clock.save_period(*PERIODS[self.story], [UUID(account) for account in accounts])

    async def set_time(self, moment: datetime) -> None:
        """Set the story's own time, which also marks it as filled."""
        await self.add_accounts(())
        await self.clock.set_period_time(moment)

    async def is_filled(self) -> bool:
        return await self.clock.find_period_time(PERIODS[self.story][0]) is not None

    async def enter(self) -> None:
        """Move the shared time to the story's, unless it is in the story's years and has got at least as far."""
        starts, ends = PERIODS[self.story]
        own = await self.clock.find_period_time(starts)
        if own and not own <= await self.clock.read_shared_time() < ends:
            await self.clock.set_time(own)
