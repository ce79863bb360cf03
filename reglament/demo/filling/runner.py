"""Run the background job that fills the demo offices with sample cases. The code calls this job the filling.

The job moves the simulated legal clock through past weeks, so nothing else may move that clock while it runs.
"""

import asyncio
from collections.abc import Sequence
from dataclasses import dataclass, field
from time import monotonic
from typing import Literal

from reglament.client.client import Client
from reglament.demo.filling.cases import plan_sample_cases
from reglament.demo.filling.dispute_sender import ExampleOfficeActionSender
from reglament.demo.filling.example_office import (
    choose_sample_cases_and_competitions,
    load_example_office,
    plan_example_office,
)
from reglament.demo.filling.office import load_demo_office
from reglament.demo.filling.schedule import Action, build_schedule
from reglament.demo.filling.sender import ActionSender
from reglament.demo.filling.staff import LoggedInDemoClients
from reglament.demo.playback import OperatorClientContextManager, describe_api_error
from reglament.storage.filling_checkpoint import FillingCheckpoint, load_filling_checkpoint, save_filling_checkpoint
from shared.kernel.runtime.demonstration_clock import DemonstrationClock
from shared.refusal import Refused
from shared.telemetry.log import log_failure

FillingState = Literal["filling", "ended", "failed"]
MAX_CONCURRENT_ACTIONS = 12
CLOCK_IDLE_SECONDS_BEFORE_FILLING = 5.0
"""The job that creates sample cases starts only after nobody has set the demo clock for this many seconds.

This lets an example case that is being played from the command line, as on a first start, reach its end.
"""


class FillingUnderWay(Refused):
    """The demo's clock cannot be moved, and no example case can be played, while sample cases are being created."""


class OfficeAlreadyFilled(Refused):
    """The demo office cannot be filled with this number of sample cases, because it was already filled with another number."""

    param_names = ("cases",)


@dataclass(frozen=True, slots=True)
class OfficeFillingStatus:
    """The status of the job that fills the demo offices with sample cases."""

    checkpoint: FillingCheckpoint
    state: FillingState
    problem: str | None

    @property
    def has_example_office(self) -> bool:
        """Whether this job also creates sample cases in the second, small demo office (the example office).

        It does not if too few cases were requested, or if an earlier release of Reglament began the job.
        """
        checkpoint = self.checkpoint
        return bool(
            checkpoint.example_office_time
            or (
                choose_sample_cases_and_competitions(checkpoint.cases)
                and not _has_filling_of_main_office_started(checkpoint)
            )
        )


def _has_filling_of_main_office_started(checkpoint: FillingCheckpoint) -> bool:
    return checkpoint.done_until is not None and checkpoint.done_until <= load_demo_office().end_time


@dataclass
class OfficeFiller:
    """Starts, resumes and reports on the background job that creates the demo's sample cases.

    The cases are created only once per installation.
    """

    clock: DemonstrationClock
    _task: asyncio.Task[None] | None = None
    _problem: str | None = None
    _has_clock: bool = False
    _wants_example_office: bool = False
    _clock_set_at: float = float("-inf")
    _lock: asyncio.Lock = field(default_factory=asyncio.Lock)

    @property
    def _is_filling(self) -> bool:
        return self._task is not None and not self._task.done()

    def require_no_sample_case_job_running(self) -> None:
        if self._is_filling:
            raise FillingUnderWay

    async def load_filling_status(self) -> OfficeFillingStatus | None:
        """Return the status of the job that creates sample cases, or None if it was never started.

        A job that was interrupted by a restart is reported as failed.
        """
        was_filling, checkpoint = self._is_filling, await load_filling_checkpoint(self.clock.pool)
        if checkpoint is None:
            return None
        if was_filling or self._is_filling:
            return OfficeFillingStatus(checkpoint, "filling", None)
        return OfficeFillingStatus(checkpoint, "ended" if checkpoint.office_time else "failed", self._problem)

    async def start_filling(
        self, cases: int, operator: OperatorClientContextManager, wants_example_office: bool = False
    ) -> OfficeFillingStatus:
        """Start or resume creating the sample cases.

        If they are all created already, only move the clock back to the period of the main office, or of the example
        office if `wants_example_office` is set. Raises OfficeAlreadyFilled if the job was started with another number
        of cases.
        """
        async with self._lock:
            filling = await self.load_filling_status()
            checkpoint = filling.checkpoint if filling else FillingCheckpoint(cases)
            if checkpoint.cases != cases:
                raise OfficeAlreadyFilled(cases=checkpoint.cases)
            self._wants_example_office = wants_example_office
            if checkpoint.office_time:
                await self._save_demo_clock_time_in_checkpoint(checkpoint)
                await self._move_demo_clock_to_dates_of_chosen_office(checkpoint)
                return OfficeFillingStatus(checkpoint, "ended", None)
            if not (filling and filling.state == "filling"):
                await save_filling_checkpoint(self.clock.pool, checkpoint)
                self._problem, self._task = None, asyncio.create_task(self._fill_office(checkpoint, operator))
            return OfficeFillingStatus(checkpoint, "filling", None)

    async def prepare_for_clock_change(self) -> None:
        """Save the current simulated time before the caller moves the demo clock, so that the clock can be moved back.

        Work on the sample cases can later continue only from the saved time. Raises FillingUnderWay if sample cases are
        being created.
        """
        if self._has_clock:
            raise FillingUnderWay
        self._clock_set_at = monotonic()
        if checkpoint := await load_filling_checkpoint(self.clock.pool):
            await self._save_demo_clock_time_in_checkpoint(checkpoint)

    async def _save_demo_clock_time_in_checkpoint(self, checkpoint: FillingCheckpoint) -> None:
        now = await self.clock.now()
        if checkpoint.office_time and load_demo_office().is_usable_at(now):
            checkpoint.office_time = max(checkpoint.office_time, now)
        elif checkpoint.example_office_time and load_example_office().office.is_usable_at(now):
            checkpoint.example_office_time = max(checkpoint.example_office_time, now)
        else:
            return
        await save_filling_checkpoint(self.clock.pool, checkpoint)

    async def _move_demo_clock_to_dates_of_chosen_office(self, checkpoint: FillingCheckpoint) -> None:
        office, at = load_demo_office(), checkpoint.office_time
        if self._wants_example_office and checkpoint.example_office_time:
            office, at = load_example_office().office, checkpoint.example_office_time
        if at and not office.is_usable_at(await self.clock.now()):
            await self.clock.set_time(at)

    async def _fill_office(self, checkpoint: FillingCheckpoint, operator: OperatorClientContextManager) -> None:
        try:
            async with operator as client:
                while (remaining := self._clock_set_at + CLOCK_IDLE_SECONDS_BEFORE_FILLING - monotonic()) >= 0:  # noqa: ASYNC110
                    await asyncio.sleep(remaining)
                self._has_clock = True
                await self._send_remaining_actions(checkpoint, client)
        except Exception as error:
            log_failure("filling-failed", error)
            self._problem = describe_api_error(error) or None
        finally:
            self._has_clock = False

    async def _send_remaining_actions(self, checkpoint: FillingCheckpoint, operator: Client) -> None:
        """Create the sample cases that are still missing, first in the example office and then in the main office.

        The example office works in a later year. If it came second, the main office's open cases would miss their
        deadlines.
        """
        office, logins = load_demo_office(), LoggedInDemoClients(operator)
        if not (checkpoint.example_office_time or _has_filling_of_main_office_started(checkpoint)):
            await self._fill_example_office(checkpoint, logins)
        schedule = build_schedule(office, await asyncio.to_thread(plan_sample_cases, office, checkpoint.cases))
        await self._send_scheduled_actions_day_by_day(
            checkpoint, ActionSender(office, logins, checkpoint.abandoned), schedule
        )
        checkpoint.office_time = office.end_time
        await self._move_demo_clock_to_dates_of_chosen_office(checkpoint)
        await save_filling_checkpoint(self.clock.pool, checkpoint)

    async def _fill_example_office(self, checkpoint: FillingCheckpoint, logins: LoggedInDemoClients) -> None:
        office, plan = load_example_office().office, plan_example_office(checkpoint.cases)
        if plan.schedule:
            await self._send_scheduled_actions_day_by_day(
                checkpoint, ExampleOfficeActionSender(office, logins, checkpoint.abandoned, plan=plan), plan.schedule
            )
            checkpoint.example_office_time, checkpoint.done_until = office.end_time, None
            await save_filling_checkpoint(self.clock.pool, checkpoint)

    async def _send_scheduled_actions_day_by_day(
        self, checkpoint: FillingCheckpoint, sender: ActionSender, schedule: list[list[Action]]
    ) -> None:
        """Send one office's planned actions day by day, skipping finished days. Then set the clock to the office's `end_time`."""
        await self.clock.set_time(checkpoint.done_until or schedule[0][0].at)
        if checkpoint.done_until is None:
            await sender.set_up_office(checkpoint.cases)
        await sender.load_existing_records()
        for actions in schedule:
            if checkpoint.done_until is None or actions[-1].at > checkpoint.done_until:
                await self.clock.set_time(actions[-1].at)
                await _send_actions_of_one_day(sender, actions)
                checkpoint.done_until = actions[-1].at
                if _has_filling_of_main_office_started(checkpoint):
                    checkpoint.registered += sum(action.kind == "register" for action in actions)
                await save_filling_checkpoint(self.clock.pool, checkpoint)
        await self.clock.set_time(sender.office.end_time)


async def _send_actions_of_one_day(sender: ActionSender, actions: Sequence[Action]) -> None:
    """Send a day's actions concurrently, so that the services can handle their events in batches.

    An action waits for earlier actions on the same cases. Registrations wait for each other, to keep case numbers in
    order. If an action fails, its error is raised after all other actions have finished.
    """
    slots, tasks, latest = asyncio.Semaphore(MAX_CONCURRENT_ACTIONS), [], dict[int | str, asyncio.Task[None]]()

    async def send_after_prerequisites(action: Action, prerequisites: list[asyncio.Task[None]]) -> None:
        for prerequisite in prerequisites:
            await prerequisite
        async with slots:
            await sender.send_action(action)

    for action in actions:
        lanes: list[int | str] = [case.index for case in action.cases]
        lanes += [action.kind] if action.kind == "register" else []
        tasks.append(
            asyncio.create_task(send_after_prerequisites(action, [latest[lane] for lane in lanes if lane in latest]))
        )
        latest |= dict.fromkeys(lanes, tasks[-1])
    for result in await asyncio.gather(*tasks, return_exceptions=True):
        if result is not None:
            raise result
