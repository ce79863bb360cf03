"""Runs the background jobs that fill the demo. A job moves the legal clock through past weeks, so only one runs at a time."""

import asyncio
from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field
from time import monotonic

from reglament.client.client import Client
from reglament.demo.playback import OperatorClientContextManager, describe_api_error
from shared.refusal import Refused
from shared.telemetry.log import log_failure

CLOCK_IDLE_SECONDS_BEFORE_FILLING = 5.0
"""A job starts only after nobody has set the demo clock for this many seconds.

This lets an example case that is being played from the command line, as on a first start, reach its end.
"""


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

    latest: dict[str, FillingJob] = field(default_factory=dict)
    _task: asyncio.Task[None] | None = None
    _has_clock: bool = False
    _clock_set_at: float = float("-inf")

    @property
    def running(self) -> FillingJob | None:
        return next((job for job in self.latest.values() if job.is_running), None)

    def is_running(self, story: str) -> bool:
        return story in self.latest and self.latest[story].is_running

    def require_none_running(self) -> None:
        if self.running:
            raise FillingUnderWay

    def allow_clock_change(self) -> None:
        """Note that somebody else sets the clock. Raises FillingUnderWay if a job has it."""
        if self._has_clock:
            raise FillingUnderWay
        self._clock_set_at = monotonic()

    def start(self, story: str, operator: OperatorClientContextManager, work: FillingWork) -> None:
        """Start a job, unless the story's job is running. Raises FillingUnderWay if another is."""
        if not self.is_running(story):
            self.require_none_running()
            job = self.latest[story] = FillingJob(story)
            self._task = asyncio.create_task(self._run(job, operator, work))

    async def _run(self, job: FillingJob, operator: OperatorClientContextManager, work: FillingWork) -> None:
        try:
            async with operator as client:
                while (remaining := self._clock_set_at + CLOCK_IDLE_SECONDS_BEFORE_FILLING - monotonic()) >= 0:  # noqa: ASYNC110
                    await asyncio.sleep(remaining)
                self._has_clock = True
                await work(client, job)
        except Exception as error:
            log_failure("filling-failed", error)
            job.has_failed, job.problem = True, describe_api_error(error) or None
        finally:
            self._has_clock = job.is_running = False
