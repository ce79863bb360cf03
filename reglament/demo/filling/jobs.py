"""Runs the background jobs that fill the demo. A job moves the legal clock through past weeks, so only one runs at a time."""

import asyncio
from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field

from reglament.client.client import Client
from reglament.demo.clock_reservation import ClockReservation
from reglament.demo.playback import OperatorClientContextManager, describe_api_error
from shared.refusal import Refused
from shared.telemetry.log import log_failure


class FillingUnderWay(Refused):
    """The demo's clock cannot be moved, and no example case can be played, while sample cases are being created."""


@dataclass
class FillingJob:
    """The filling of one story. `done` of `total` counts its days. `problem` is the API's reason if it has failed."""

    story: str
    is_running: bool = True
    has_failed: bool = False
    problem: str | None = None
    done: int = 0
    total: int = 0


FillingWork = Callable[[Client, FillingJob], Awaitable[None]]
"""Fills a story, given the operator's client."""


@dataclass
class FillingJobs:
    """The latest job of each story in this process."""

    reservation: ClockReservation = field(default_factory=ClockReservation)
    latest: dict[str, FillingJob] = field(default_factory=dict)
    _task: asyncio.Task[None] | None = None
    _has_clock: bool = False

    @property
    def running(self) -> FillingJob | None:
        return next((job for job in self.latest.values() if job.is_running), None)

    def is_running(self, story: str) -> bool:
        return story in self.latest and self.latest[story].is_running

    def require_none_running(self) -> None:
        if self.running:
            raise FillingUnderWay

    def require_no_job_has_clock(self) -> None:
        if self._has_clock:
            raise FillingUnderWay

    def start(self, story: str, operator: OperatorClientContextManager, work: FillingWork) -> None:
        """Start a job, unless the story's job is running. Raises FillingUnderWay if another is."""
        if not self.is_running(story):
            self.require_none_running()
            job = self.latest[story] = FillingJob(story)
            self._task = asyncio.create_task(self._run(job, operator, work))

    async def _run(self, job: FillingJob, operator: OperatorClientContextManager, work: FillingWork) -> None:
        try:
            async with operator as client:
                await self.reservation.wait_until_ended()
                self._has_clock = True
                await work(client, job)
        except Exception as error:
            log_failure("filling-failed", error)
            job.has_failed, job.problem = True, describe_api_error(error) or None
        finally:
            self._has_clock = job.is_running = False
