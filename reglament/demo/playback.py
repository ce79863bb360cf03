"""Worked cases played in the background, act by act, for whoever watches them on a page."""

import asyncio
from contextlib import AbstractAsyncContextManager, suppress
from dataclasses import dataclass, field, replace
from typing import Literal
from uuid import UUID, uuid4

from reglament.client.client import Answered, Client
from reglament.demo.action_labels import get_action_title
from reglament.demo.driver import CaseDriver
from reglament.demo.environment import DemoEnvironment
from reglament.demo.people import APPLICANT
from reglament.demo.worked_case import WorkedCase, parse_local_time
from shared.procedure.editions import PublishedEdition
from shared.refusal import NotFound, Refused
from shared.telemetry.log import log_failure
from shared.texts.languages import Language

PAUSE_SECONDS = 1.0
"""Seconds before an act, and again while it is the one that is being done."""
MAX_PLAYBACKS_KEPT = 20

OperatorConnection = AbstractAsyncContextManager[Client]
"""Who sets the stage, connected while within."""
PlayState = Literal["playing", "ended", "stopped", "failed"]


class CaseUnderWay(Refused):
    """Another worked case is being played: both would move the one legal clock."""


class PlaybackDriver(CaseDriver):
    """Its applicant is always the same, whose role one can take."""

    def __post_init__(self) -> None:
        super().__post_init__()
        self.applicant = replace(self.applicant, number=APPLICANT.number)

    async def get_applicant_client(self) -> Client:
        return await self.stage.get_client(APPLICANT.handle)


@dataclass
class Playback:
    """One worked case under way. `done`: how many of its acts are; `problem`: why the next couldn't be, in
    the `language` of whoever began it."""

    published: PublishedEdition
    worked_case: WorkedCase
    autoplay: bool
    language: Language
    id: UUID = field(default_factory=uuid4)
    state: PlayState = "playing"
    done: int = 0
    is_performing: bool = False
    application: str | None = None
    number: str | None = None
    problem: str | None = None
    _wake_up: asyncio.Event = field(default_factory=asyncio.Event)
    _task: asyncio.Task[None] | None = None

    def start(self, operator: OperatorConnection) -> None:
        self._task = asyncio.create_task(self._play(operator))

    def step(self) -> None:
        """Do the next act at once, and wait for another step then."""
        self.autoplay = False
        if not self.is_performing:
            self._wake_up.set()

    def resume(self) -> None:
        if not self.autoplay:
            self.autoplay = True
            self._wake_up.set()

    async def stop(self) -> None:
        """Leave the case as it is, once the act that is being done is over."""
        if self.state == "playing" and self._task:
            self.state = "stopped"
            self._wake_up.set()
            await asyncio.wait({self._task})

    async def _play(self, operator: OperatorConnection) -> None:
        try:
            async with operator as client:
                await self._perform_actions(client)
        except Exception as error:
            log_failure("play-failed", error)
            problem = error.problem if isinstance(error, Answered) else {}
            messages = [problem[key] for key in ("title", "detail", "fix") if problem.get(key)]
            self.state, self.problem = "failed", " ".join(messages) or get_action_title("failed", self.language)

    async def _perform_actions(self, operator: Client) -> None:
        stage = DemoEnvironment(operator.http, operator, self.published)
        first = self.worked_case.acts[0]
        await stage.prepare(parse_local_time(first.receipt or first.at, stage.zone))
        await stage.add_user(APPLICANT.handle, APPLICANT.number, "")
        driver = PlaybackDriver(stage, self.worked_case)
        for act in self.worked_case.acts:
            await self._wait_for_next_action()
            if self.state == "stopped":
                return
            self.is_performing = True
            await asyncio.sleep(PAUSE_SECONDS if self.autoplay else 0)
            self.number = (await driver.perform_action(act))["number"]
            self.application, self.is_performing, self.done = driver.application, False, self.done + 1
        self.state = "ended"

    async def _wait_for_next_action(self) -> None:
        """Until it is time for the next act, or somebody asks for it."""
        with suppress(TimeoutError):
            async with asyncio.timeout(PAUSE_SECONDS if self.autoplay else None):
                await self._wake_up.wait()
        self._wake_up.clear()


@dataclass
class PlaybackRegistry:
    """Those since the start of this process, the newest first."""

    recent: list[Playback] = field(default_factory=list)

    def start(self, play: Playback, operator: OperatorConnection) -> Playback:
        """Raises CaseUnderWay."""
        if any(p.state == "playing" for p in self.recent):
            raise CaseUnderWay
        self.recent = [play, *self.recent][:MAX_PLAYBACKS_KEPT]
        play.start(operator)
        return play

    def find(self, play: UUID) -> Playback:
        """Raises NotFound."""
        if found := next((p for p in self.recent if p.id == play), None):
            return found
        raise NotFound
