"""Fills the two offices of social assistance with sample cases: the main office, and the small example office."""

import asyncio
from collections.abc import Sequence
from dataclasses import dataclass, field
from functools import partial
from typing import Literal

from reglament.client.client import Client
from reglament.demo.filling.cases import plan_sample_cases
from reglament.demo.filling.dispute_sender import ExampleOfficeActionSender
from reglament.demo.filling.example_office import (
    choose_sample_cases_and_competitions,
    load_example_office,
    plan_example_office,
)
from reglament.demo.filling.jobs import FillingJob, FillingJobs
from reglament.demo.filling.office import load_demo_office
from reglament.demo.filling.schedule import Action, build_schedule
from reglament.demo.filling.sender import ActionSender
from reglament.demo.filling.staff import LoggedInDemoClients
from reglament.demo.periods import StoryPeriod
from reglament.demo.playback import OperatorClientContextManager
from reglament.storage.filling_checkpoint import FillingCheckpoint, load_filling_checkpoint, save_filling_checkpoint
from shared.kernel.runtime.demonstration_clock import DemonstrationClock
from shared.refusal import Refused

FillingState = Literal["filling", "ended", "failed"]
MAX_CONCURRENT_ACTIONS = 12


class OfficeAlreadyFilled(Refused):
    """The demo office cannot be filled with this number of sample cases, because it was already filled with another number."""

    param_names = ("cases",)


@dataclass(frozen=True, slots=True)
class OfficeFillingStatus:
    """The status of the main office's filling. `has_example_office` says whether that office is filled, or will be."""

    checkpoint: FillingCheckpoint
    state: FillingState
    problem: str | None
    has_example_office: bool


def _has_filling_of_main_office_started(checkpoint: FillingCheckpoint) -> bool:
    """Earlier releases also counted the example office's days in `done_until`."""
    return checkpoint.done_until is not None and checkpoint.done_until <= load_demo_office().end_time


@dataclass
class OfficeFiller:
    """Starts, resumes and reports on the filling of the main office. An installation is filled once."""

    clock: DemonstrationClock
    jobs: FillingJobs
    _wants_example_office: bool = False
    _lock: asyncio.Lock = field(default_factory=asyncio.Lock)

    async def load_filling_status(self) -> OfficeFillingStatus | None:
        """Return the status of the filling, or None if it was never started. After a restart it is reported as failed."""
        was_filling, checkpoint = self.jobs.is_running("office"), await load_filling_checkpoint(self.clock.pool)
        if checkpoint is None:
            return None
        await self._hand_times_to_clock(checkpoint)
        has_example_office = await StoryPeriod(self.clock, "complaint").is_filled() or (
            bool(choose_sample_cases_and_competitions(checkpoint.cases))
            and not _has_filling_of_main_office_started(checkpoint)
        )
        if was_filling or self.jobs.is_running("office"):
            return OfficeFillingStatus(checkpoint, "filling", None, has_example_office)
        problem = job.problem if (job := self.jobs.latest.get("office")) else None
        state: FillingState = "ended" if checkpoint.office_time else "failed"
        return OfficeFillingStatus(checkpoint, state, problem, has_example_office)

    async def start_filling(
        self, cases: int, operator: OperatorClientContextManager, wants_example_office: bool = False
    ) -> OfficeFillingStatus:
        """Start or resume creating the sample cases.

        If they are all created already, only move the clock back to the period of the main office, or of the example
        office if `wants_example_office` is set. Raises OfficeAlreadyFilled if the job was started with another number
        of cases, or FillingUnderWay if another story is being filled.
        """
        async with self._lock:
            filling = await self.load_filling_status()
            checkpoint = filling.checkpoint if filling else FillingCheckpoint(cases)
            if checkpoint.cases != cases:
                raise OfficeAlreadyFilled(cases=checkpoint.cases)
            self._wants_example_office = wants_example_office
            if not self.jobs.is_running("office"):
                self.jobs.require_none_running()
                if checkpoint.office_time:
                    await self._enter_chosen_office()
                else:
                    await save_filling_checkpoint(self.clock.pool, checkpoint)
                    self.jobs.start("office", operator, partial(self._fill_offices, checkpoint))
            status = await self.load_filling_status()
            assert status
            return status

    async def fill_example_office(
        self, main_cases: int, abandoned: list[int], operator: Client, job: FillingJob
    ) -> None:
        """Fill the example office in proportion to `main_cases`. After an interruption, all its days are sent again."""
        office, plan = load_example_office().office, plan_example_office(main_cases)
        sender = ExampleOfficeActionSender(office, LoggedInDemoClients(operator), abandoned, plan=plan)
        await self.clock.set_time(plan.schedule[0][0].at)
        await sender.set_up_office(main_cases)
        await sender.load_existing_records()
        job.total = len(plan.schedule)
        for job.done, actions in enumerate(plan.schedule):
            await self.clock.set_time(actions[-1].at)
            await _send_actions_of_one_day(sender, actions)
        await self.clock.set_time(office.end_time)
        await StoryPeriod(self.clock, "complaint").set_time(office.end_time)

    async def _hand_times_to_clock(self, checkpoint: FillingCheckpoint) -> None:
        """Give the clock the times of offices that an earlier release has filled."""
        main, example = StoryPeriod(self.clock, "office"), StoryPeriod(self.clock, "complaint")
        for period, moment in ((main, checkpoint.office_time), (example, checkpoint.example_office_time)):
            if moment and not await period.is_filled():
                await period.set_time(moment)

    async def _enter_chosen_office(self) -> None:
        example = StoryPeriod(self.clock, "complaint")
        is_example_chosen = self._wants_example_office and await example.is_filled()
        await (example if is_example_chosen else StoryPeriod(self.clock, "office")).enter()

    async def _fill_offices(self, checkpoint: FillingCheckpoint, operator: Client, job: FillingJob) -> None:
        if not _has_filling_of_main_office_started(checkpoint):
            checkpoint.done_until, is_filled = None, await StoryPeriod(self.clock, "complaint").is_filled()
            if choose_sample_cases_and_competitions(checkpoint.cases) and not is_filled:
                await self.fill_example_office(checkpoint.cases, checkpoint.abandoned, operator, job)
        await self._fill_main_office(checkpoint, operator, job)
        await self._enter_chosen_office()

    async def _fill_main_office(self, checkpoint: FillingCheckpoint, operator: Client, job: FillingJob) -> None:
        """Send the planned actions day by day, skipping finished days."""
        office = load_demo_office()
        schedule = build_schedule(office, await asyncio.to_thread(plan_sample_cases, office, checkpoint.cases))
        sender = ActionSender(office, LoggedInDemoClients(operator), checkpoint.abandoned)
        await self.clock.set_time(checkpoint.done_until or schedule[0][0].at)
        if checkpoint.done_until is None:
            await sender.set_up_office(checkpoint.cases)
        await sender.load_existing_records()
        job.total = len(schedule)
        for job.done, actions in enumerate(schedule):
            if checkpoint.done_until is None or actions[-1].at > checkpoint.done_until:
                await self.clock.set_time(actions[-1].at)
                await _send_actions_of_one_day(sender, actions)
                checkpoint.done_until = actions[-1].at
                checkpoint.registered += sum(action.kind == "register" for action in actions)
                await save_filling_checkpoint(self.clock.pool, checkpoint)
        await self.clock.set_time(office.end_time)
        await StoryPeriod(self.clock, "office").set_time(office.end_time)
        checkpoint.office_time = office.end_time
        await save_filling_checkpoint(self.clock.pool, checkpoint)


async def _send_actions_of_one_day(sender: ActionSender, actions: Sequence[Action]) -> None:
    """Send a day's actions concurrently, so that the services can handle their events in batches.

    An action waits for earlier actions on the same cases. Registrations wait for each other, to keep case numbers in
    order. If an action fails, its error is raised after all other actions have finished.
    """
    await sender.hand_over_notices(actions[0].at)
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
    for action in actions:
        await sender.wait_for_effects_of_bulk_action(action)
