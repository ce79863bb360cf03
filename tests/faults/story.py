"""Drive example cases through the API during fault injection, on a legal clock that only moves forward."""

import asyncio
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Any
from zoneinfo import ZoneInfo

import httpx

from reglament.client.client import Answered, Client
from reglament.demo.driver import ActionMethod, ExampleCaseDriver
from reglament.demo.environment import DemoEnvironment
from reglament.examples.format import ScriptedCaseAction
from tests.faults.journal import ClockChangeUnanswered
from tests.support.waiting import TEST_TIMEOUT_SECONDS, eventually

CLIENT_PATIENCE_SECONDS = 2 * 60 + TEST_TIMEOUT_SECONDS
"""A long run keeps the database down for a minute, and then the brokers. A client must outlast both and the recovery."""
SITTING_LEAD_TIME = timedelta(minutes=10)
"""Legal time keeps running during outages, and a sitting must still be in the future when it is finally convened."""
MIN_CLOCK_STEP = timedelta(minutes=1)
"""The clock runs on while a request to set it is under way, and must not pass the requested time meanwhile."""


@dataclass
class SharedStage(DemoEnvironment):
    """A stage for many concurrent cases. The clock never moves back, and is not moved while a case is fixing a date."""

    clock_lock: asyncio.Lock = field(default_factory=asyncio.Lock)
    login_lock: asyncio.Lock = field(default_factory=asyncio.Lock)

    async def begin(self, day: datetime) -> None:
        """Set the clock from today's date back to the cases' date. This is the only time that it moves back."""
        await super().move_demo_clock(day)
        await self.prepare_demo_data(day)

    async def move_demo_clock(self, to: datetime) -> None:
        async with self.clock_lock:
            while (now := await self.now()) < to:
                with suppress(ClockChangeUnanswered):
                    await super().move_demo_clock(max(to, now + MIN_CLOCK_STEP))

    async def now(self) -> datetime:
        return datetime.fromisoformat((await self.operator.get("/api/demonstration/v1/clock"))["now"])

    async def get_client(self, handle: str) -> Client:
        async with self.login_lock:
            return await super().get_client(handle)


class RealTimeDriver(ExampleCaseDriver):
    """Plays an example case, dating each act at the current legal time instead of its scripted time."""

    stage: SharedStage

    async def play_all_actions(self) -> dict[str, Any]:
        """Wait where the applicant could overtake the notification service, so that a case always has the same events."""
        for act in self.example_case.acts:
            if act.do == "check":
                await eventually(self._is_cabinet_known, CLIENT_PATIENCE_SECONDS)
            if act.do == "decline" or (act.do, act.party) == ("sign-contract", "applicant"):
                await eventually(self._is_invitation_shown, CLIENT_PATIENCE_SECONDS)
            await self.perform_at_current_time(act)
        return self.state

    async def _is_cabinet_known(self) -> bool:
        clerk = await self.stage.get_client("clerk")
        return bool((await clerk.get(f"/api/notification/v1/applications/{self.application}/channels"))["cabinet"])

    async def _is_invitation_shown(self) -> bool:
        clerk = await self.stage.get_client("clerk")
        notices = await clerk.get(f"/api/notification/v1/applications/{self.application}/deliveries")
        return any((notice["kind"], notice["way"]) == ("invitation-to-sign", "cabinet") for notice in notices)

    async def perform_at_current_time(self, act: ScriptedCaseAction) -> None:
        now = self._format_local_time(await self.stage.now())
        await self.perform_action_now(act.model_copy(update={"at": now, "receipt": None}))

    async def fetch_case_state(self, after: str) -> dict[str, Any]:
        while True:
            try:
                return await super().fetch_case_state(after)
            except Answered as answered:
                if answered.status != httpx.codes.NOT_FOUND:
                    raise
            await asyncio.sleep(0.1)  # its registration has not arrived yet

    def get_action_method(self, kind: str) -> ActionMethod:
        overrides = {"convene": self.convene_sitting_soon, "sit": self.move_clock_and_hold_sitting}
        return overrides.get(kind) or super().get_action_method(kind)

    async def convene_sitting_soon(self, act: ScriptedCaseAction) -> str:
        async with self.stage.clock_lock:
            self.starts_at = await self.stage.now() + SITTING_LEAD_TIME
            sitting = self._format_local_time(self.starts_at)
            return await self.sittings.convene_sitting(act.model_copy(update={"sitting": sitting}))

    async def move_clock_and_hold_sitting(self, act: ScriptedCaseAction) -> str:
        await self.stage.move_demo_clock(self.starts_at)
        return await self.sittings.hold_sitting(act)

    def _format_local_time(self, at: datetime) -> str:
        return at.astimezone(ZoneInfo(self.stage.time_zone)).replace(tzinfo=None).isoformat()
