"""Opens a story: creates its people, fills it if this is the first time, and moves the legal clock to its day."""

from dataclasses import dataclass
from functools import partial
from typing import Literal

from reglament.client.client import Client
from reglament.demo.demonstration import DemoSession
from reglament.demo.filling.jobs import FillingJob, FillingWork
from reglament.demo.filling.schemas import MAX_SAMPLE_CASE_COUNT
from reglament.demo.periods import StoryPeriod, StoryWithOffice
from reglament.demo.stories.competition import enter_competition, fill_competition
from reglament.demo.stories.evaluation.filling import fill_evaluations
from reglament.demo.stories.grant import GrantStoryPlayback
from reglament.demo.stories.grant_office import fill_grant_office
from reglament.demo.stories.onlookers import WatchedGrant, prepare_watched_grant
from shared.texts.languages import Language

Story = Literal["grant", "sitting", "evaluation", "office", "complaint", "operators", "call"]
StoryState = Literal["new", "filling", "ready", "failed"]
OFFICE_STORY_CASE_COUNT = 24
"""How many cases the story gives the main office, unless it has been filled with another number."""


@dataclass
class StoryOpener:
    demo: DemoSession
    watched_grant: WatchedGrant | None = None
    is_competition_filled: bool = False

    async def get_state(self, story: Story) -> StoryState:
        """The first story is always ready, because it needs no cases."""
        if self.demo.jobs.is_running(story):
            return "filling"
        if story == "office" and (filling := await self.demo.filler.load_filling_status()):
            return "ready" if filling.state == "ended" else filling.state
        if await self._is_filled(story):
            return "ready"
        return "failed" if story in self.demo.jobs.latest else "new"

    async def open(self, story: Story, address: str, language: Language) -> None:
        """Raises FillingUnderWay if the story needs the clock while another is being filled."""
        await self.demo.filler.load_filling_status()  # It keeps the times of an earlier release's offices.
        state, staff = await self.get_state(story), "grant" if story == "operators" else story
        if state != "filling" and (state != "ready" or story == "grant"):
            self.demo.jobs.require_none_running()
        await self.demo.plays.stop_playing()
        accounts = await self.demo.create_story_accounts(address, language, staff)
        operator = self.demo.operator_client_for_story(address, language, staff)
        if story == "grant":
            self.demo.plays.start_playback(GrantStoryPlayback.create(self.demo.clock, accounts, language), operator)
        elif state == "ready":
            if not self.demo.jobs.running:  # Otherwise its people work at the story's own time meanwhile.
                await self._get_period(staff).enter()
                if story == "call":
                    await enter_competition(self.demo.clock)
        elif story == "office":
            filling = await self.demo.filler.load_filling_status()
            cases = filling.checkpoint.cases if filling else OFFICE_STORY_CASE_COUNT
            await self.demo.filler.start_filling(cases, self.demo.operator_client_for_filling(address, language, cases))
        else:
            self.demo.jobs.start(story, operator, self._get_filling_work(story, accounts))

    async def _is_filled(self, story: Story) -> bool:
        if story == "operators":
            return self.watched_grant is not None
        if story == "call":
            return self.is_competition_filled
        return story == "grant" or await self._get_period(story).is_filled()

    def _get_period(self, story: StoryWithOffice) -> StoryPeriod:
        return StoryPeriod(self.demo.clock, story)

    def _get_filling_work(self, story: Story, accounts: dict[str, str]) -> FillingWork:
        work: dict[Story, FillingWork] = {
            "sitting": partial(fill_grant_office, self.demo.clock),
            "call": self._fill_competition,
            "evaluation": self._fill_evaluations,
            "complaint": partial(self.demo.filler.fill_example_office, MAX_SAMPLE_CASE_COUNT, []),
            "operators": partial(self._prepare_watched_grant, accounts),
        }
        return work[story]

    async def _fill_competition(self, operator: Client, job: FillingJob) -> None:
        await fill_competition(self.demo.clock, operator, job)
        self.is_competition_filled = True

    async def _fill_evaluations(self, operator: Client, job: FillingJob) -> None:
        await self._get_period("evaluation").set_time(await fill_evaluations(self.demo.clock, operator, job))

    async def _prepare_watched_grant(self, accounts: dict[str, str], operator: Client, job: FillingJob) -> None:
        self.watched_grant = await prepare_watched_grant(self.demo.clock, accounts, operator, job)
