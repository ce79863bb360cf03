"""Play example cases in the background, one action at a time, so that users can watch them on the demo page."""

import asyncio
from contextlib import AbstractAsyncContextManager, suppress
from dataclasses import dataclass, field, replace
from typing import Literal
from uuid import UUID, uuid4

from reglament.client.client import Answered, Client
from reglament.demo.action_labels import get_action_title
from reglament.demo.clock_reservation import ClockReservation
from reglament.demo.driver import ExampleCaseDriver
from reglament.demo.environment import DemoEnvironment
from reglament.demo.people import DEMO_APPLICANT, DemoUser
from reglament.demo.seed_data import enter_figures_of_example_case
from reglament.examples.format import ExampleCase
from shared.procedure.editions import PublishedEdition
from shared.refusal import NotFound, Refused
from shared.telemetry.log import log_failure
from shared.texts.languages import Language

PAUSE_BETWEEN_ACTIONS_SECONDS = 1.0
"""How long the demo pauses before each action of an example case, and again while that action is highlighted as the
current one.
"""
MAX_DEMO_PLAYBACKS_KEPT = 20

OperatorClientContextManager = AbstractAsyncContextManager[Client]
"""Context manager that yields the operator's client, which creates the demo data."""
ExampleCasePlaybackState = Literal["playing", "ended", "stopped", "failed"]


class AnotherExampleCaseAlreadyPlaying(Refused, code="case-under-way"):
    """Another example case is already being played in the demo.

    Only one can run at a time, because both would move the same simulated clock.
    """


def describe_api_error(error: Exception) -> str:
    """Return the API's explanation of an error, or an empty string if the error did not come from an API response."""
    problem = error.problem if isinstance(error, Answered) else {}
    return " ".join(f"{problem[key].rstrip('.')}." for key in ("title", "detail", "fix") if problem.get(key))


class ExampleCasePlaybackDriver(ExampleCaseDriver):
    """Plays an example case with the standard demo applicant, so that a user who watches the demo can log in as that
    applicant.
    """

    def __post_init__(self) -> None:
        super().__post_init__()
        self.applicant = replace(self.applicant, number=DEMO_APPLICANT.number)

    async def get_applicant_client(self) -> Client:
        return await self.stage.get_client(DEMO_APPLICANT.handle)


@dataclass
class ExampleCasePlayback:
    """One demo run of an example case.

    `done` counts the completed actions. If an action fails, `problem` says why, in the `language` of the user who
    started the run. `applicant` is the IIN of the person who applies. `pause_factor` stretches the pauses.
    """

    published: PublishedEdition
    example_case: ExampleCase
    autoplay: bool
    language: Language
    id: UUID = field(default_factory=uuid4)
    state: ExampleCasePlaybackState = "playing"
    done: int = 0
    is_performing: bool = False
    application: str | None = None
    number: str | None = None
    problem: str | None = None
    applicant: str = DEMO_APPLICANT.number
    pause_factor: float = 1.0
    _wake_up: asyncio.Event = field(default_factory=asyncio.Event)
    _task: asyncio.Task[None] | None = None

    @property
    def applicant_username(self) -> str:
        """The username with which a demo visitor logs in as the applicant of this example case."""
        return DEMO_APPLICANT.handle if self.applicant == DEMO_APPLICANT.number else f"applicant-{self.id}"

    def identify_user(self, role: DemoUser) -> DemoUser:
        """Return the person who has this demo user's part in the run."""
        return replace(role, handle=self.applicant_username) if role == DEMO_APPLICANT else role

    def start(self, operator: OperatorClientContextManager, reservation: ClockReservation) -> None:
        self._task = asyncio.create_task(self._play_example_case(operator, reservation))

    def play_next_action(self) -> None:
        """Perform the example case's next action now, then pause until this method is called again."""
        self.autoplay = False
        if not self.is_performing:
            self._wake_up.set()

    def pause(self) -> None:
        """Pause after the current action."""
        self.autoplay = False

    def resume(self) -> None:
        if not self.autoplay:
            self.autoplay = True
            self._wake_up.set()

    async def stop(self) -> None:
        """Stop playing the example case after the current action. The case stays in its current state."""
        if self.state == "playing" and self._task:
            self.state = "stopped"
            self._wake_up.set()
            await asyncio.wait({self._task})

    async def _play_example_case(self, operator: OperatorClientContextManager, reservation: ClockReservation) -> None:
        try:
            async with operator as client:
                await reservation.wait_until_ended()
                await self._perform_scripted_actions(await self.create_driver(client))
                if self.state == "playing":
                    self.state = "ended"
        except Exception as error:
            log_failure("play-failed", error)
            self.state, self.problem = "failed", describe_api_error(error) or get_action_title("failed", self.language)

    async def create_driver(self, operator: Client) -> ExampleCaseDriver:
        """Return a driver that plays the example case with the standard demo applicant.

        If the benefit is given only once a year and that applicant has already applied, use a new applicant with the
        same name.
        """
        stage = await DemoEnvironment(operator.http, operator, self.published).prepare_for_case(self.example_case)
        await enter_figures_of_example_case(operator, self.published.edition, self.example_case)
        await stage.add_user(DEMO_APPLICANT.handle, DEMO_APPLICANT.number, "")
        driver, gives = ExampleCasePlaybackDriver(stage, self.example_case), self.published.edition.procedure.gives
        if gives and gives.once_a_year and not driver.procedure.people:
            own = await (await driver.get_applicant_client()).get("/api/cabinet/v1/applications")
            if any(case["procedure"]["code"] == self.published.edition.code for case in own["items"]):
                namesake = ExampleCaseDriver(stage, self.example_case)
                self.applicant = namesake.applicant.number
                return namesake
        return driver

    async def _perform_scripted_actions(self, driver: ExampleCaseDriver) -> None:
        for act in self.example_case.acts:
            is_first = self.done == 0 and self.autoplay  # A visitor who has just pressed the button should not wait.
            if not is_first:
                await self._wait_for_next_action()
            if self.state == "stopped":
                return
            self.is_performing = True
            await asyncio.sleep(self._pause_seconds if self.autoplay and not is_first else 0)
            self.number = (await driver.perform_action(act)).get("number")
            self.application, self.is_performing, self.done = driver.application or None, False, self.done + 1

    @property
    def _pause_seconds(self) -> float:
        return PAUSE_BETWEEN_ACTIONS_SECONDS * self.pause_factor

    async def _wait_for_next_action(self) -> None:
        """Wait until the pause between actions is over or, if the run is paused, until the user asks for more."""
        with suppress(TimeoutError):
            async with asyncio.timeout(self._pause_seconds):
                await self._wake_up.wait()
        if not self.autoplay:
            await self._wake_up.wait()
        self._wake_up.clear()


@dataclass
class ExampleCasePlaybackRegistry:
    """The most recent demo runs of example cases in this process, newest first."""

    reservation: ClockReservation
    recent: list[ExampleCasePlayback] = field(default_factory=list)

    def start_playback(self, play: ExampleCasePlayback, operator: OperatorClientContextManager) -> ExampleCasePlayback:
        """Register and start a demo run of an example case.

        Raises AnotherExampleCaseAlreadyPlaying if another run is in progress.
        """
        self.require_no_example_case_playing()
        self.recent = [play, *self.recent][:MAX_DEMO_PLAYBACKS_KEPT]
        play.start(operator, self.reservation)
        return play

    def find_applicant_iin(self, handle: str) -> str | None:
        """Return the IIN of the applicant in a recent demo run whose login name is `handle`, or None."""
        return next((play.applicant for play in self.recent if play.applicant_username == handle), None)

    async def stop_playing(self) -> None:
        for play in self.recent:
            await play.stop()

    def require_no_example_case_playing(self) -> None:
        if any(p.state == "playing" for p in self.recent):
            raise AnotherExampleCaseAlreadyPlaying

    def find_playback(self, play: UUID) -> ExampleCasePlayback:
        """Return the demo run with this id. Raises NotFound if there is none."""
        if found := next((p for p in self.recent if p.id == play), None):
            return found
        raise NotFound
