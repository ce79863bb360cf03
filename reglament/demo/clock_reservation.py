"""Lets a script on the command line keep the legal clock to itself, as the sample case of a first start does."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass
from time import monotonic

from pydantic import BaseModel, Field

from reglament.client.client import Client
from reglament.demo.legal_clock import CLOCK_PATH

MAX_RESERVED_SECONDS = 120
"""A reservation ends by itself, because its script may be killed."""
POLL_INTERVAL_SECONDS = 0.05


class ReserveDemoClock(BaseModel):
    """Request that stories and example cases, which move the legal time, do not start for a while."""

    seconds: int = Field(ge=0, le=MAX_RESERVED_SECONDS, description="0 ends the reservation")


@dataclass
class ClockReservation:
    _ends_at: float = float("-inf")

    def reserve(self, seconds: int) -> None:
        self._ends_at = monotonic() + seconds

    async def wait_until_ended(self) -> None:
        while monotonic() < self._ends_at:  # noqa: ASYNC110
            await asyncio.sleep(POLL_INTERVAL_SECONDS)


@asynccontextmanager
async def reserve_demo_clock(operator: Client) -> AsyncIterator[None]:
    await operator.put(f"{CLOCK_PATH}/reservation", {"seconds": MAX_RESERVED_SECONDS})
    try:
        yield
    finally:
        await operator.put(f"{CLOCK_PATH}/reservation", {"seconds": 0})
