"""The first story: a grant with the institute's expertise, played by an office's own people."""

from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime
from functools import cache
from pathlib import Path

from pydantic import BaseModel

from reglament.client.client import Client
from reglament.demo.driver import ActionMethod, ExampleCaseDriver
from reglament.demo.environment import DemoEnvironment
from reglament.demo.filling.sender import ensure_commission_exists, enter_office_details
from reglament.demo.filling.staff import LoggedInDemoClients
from reglament.demo.filling.story_staff import load_staff_by_story
from reglament.demo.people import DemoUser
from reglament.demo.periods import StoryPeriod
from reglament.demo.playback import ExampleCasePlayback
from reglament.demo.scripted_case import TypedTexts
from reglament.examples.format import ExampleCase, ScriptedCaseAction, parse_local_time
from shared.kernel.runtime.demonstration_clock import DemonstrationClock
from shared.procedure.editions import load_all_editions
from shared.texts.bundled_yaml import load_bundled_yaml
from shared.texts.languages import Language
from shared.texts.texts import TrilingualText

USERNAME_PREFIX = "grant-"
"""Turns the username that a script has for a role into that of the story's person."""


class StoryAction(ScriptedCaseAction):
    """An action of the story. It may also be one part of the expertise, or the payment."""

    do: str


class StoryScript(ExampleCase):
    acts: tuple[StoryAction, ...]


class GrantStory(BaseModel):
    amount: str
    project: dict[str, TrilingualText]
    texts: dict[str, TrilingualText]
    script: StoryScript


@cache
def load_grant_story() -> GrantStory:
    return GrantStory.model_validate(load_bundled_yaml(Path(__file__).with_name("grant.yaml")))


@dataclass(kw_only=True)
class GrantStoryEnvironment(DemoEnvironment):
    """Gives each role of a script to one of the story's people."""

    clock: DemonstrationClock
    logins: LoggedInDemoClients

    async def get_client(self, handle: str) -> Client:
        return await self.logins.get_client(self.get_iin(handle))

    async def find_or_create_deciding_body(self, _members: Sequence[str], day: datetime) -> str:
        staff = load_staff_by_story()["grant"]
        return await ensure_commission_exists(staff, self.logins, staff.edition.procedure, day)

    async def move_demo_clock(self, to: datetime) -> None:
        await self.clock.set_time(to)


class GrantStoryDriver(ExampleCaseDriver):
    def __post_init__(self) -> None:
        super().__post_init__()
        person = load_staff_by_story()["grant"].people[f"{USERNAME_PREFIX}applicant"]
        story, language = load_grant_story(), self.stage.operator.language
        project = {name: getattr(text, language) for name, text in story.project.items()} | {"amount": story.amount}
        self.applicant = replace(self.applicant, number=person.iin, name=person.name, project=project)
        self.texts = TypedTexts(**{name: getattr(text, language) for name, text in story.texts.items()})

    async def get_applicant_client(self) -> Client:
        return await self.stage.get_client("applicant")

    def get_action_method(self, kind: str) -> ActionMethod:
        own = {
            "name-experts": self.expertise.name_experts,
            "give-opinions": self.expertise.give_opinions,
            "conclude": self.expertise.file_conclusion,
            "pay-contract": self.results.record_contract_payment,
        }
        return own.get(kind) or super().get_action_method(kind)


async def prepare_grant_story(
    operator: Client, clock: DemonstrationClock, accounts: dict[str, str]
) -> GrantStoryDriver:
    """Move the clock to the story's first day, and return a driver for a new case. `accounts` are its people's."""
    staff, script, logins = load_staff_by_story()["grant"], load_grant_story().script, LoggedInDemoClients(operator)
    first_day = parse_local_time(script.acts[0].at, staff.edition.act.zone)
    await clock.set_time(first_day)
    await StoryPeriod(clock, "grant").set_time(first_day)
    await enter_office_details(staff, logins)
    stage = GrantStoryEnvironment(
        operator.http, operator, load_all_editions()[staff.procedure], clock=clock, logins=logins
    )
    for handle, person in staff.people.items():
        await stage.add_user(handle.removeprefix(USERNAME_PREFIX), person.iin, accounts[handle])
    return GrantStoryDriver(stage, script)


@dataclass(kw_only=True)
class GrantStoryPlayback(ExampleCasePlayback):
    """Plays the story slowly enough for a visitor to read each step."""

    clock: DemonstrationClock
    accounts: dict[str, str] = field(repr=False)
    pause_factor: float = 1.75

    @classmethod
    def create(cls, clock: DemonstrationClock, accounts: dict[str, str], language: Language) -> GrantStoryPlayback:
        staff = load_staff_by_story()["grant"]
        return cls(
            load_all_editions()[staff.procedure],
            load_grant_story().script,
            autoplay=True,
            language=language,
            applicant=staff.people[f"{USERNAME_PREFIX}applicant"].iin,
            clock=clock,
            accounts=accounts,
        )

    def identify_user(self, role: DemoUser) -> DemoUser:
        handle = f"{USERNAME_PREFIX}{role.handle}"
        person = load_staff_by_story()["grant"].people[handle]
        return replace(role, handle=handle, number=person.iin, name=person.name)

    async def create_driver(self, operator: Client) -> ExampleCaseDriver:
        return await prepare_grant_story(operator, self.clock, self.accounts)
