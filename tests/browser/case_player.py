"""Play an example case through the pages: at each step, the actors open their work list and do what it offers."""

from collections.abc import Callable
from dataclasses import dataclass, field
from itertools import chain, repeat
from typing import Any

from reglament.demo.driver import ExampleCaseDriver
from reglament.demo.environment import DemoEnvironment
from reglament.demo.legal_clock import are_overdue_steps_escalated
from reglament.demo.people import DEMO_OFFICIALS, DEMO_USERNAME_BY_ROLE, EXPERT_USERNAMES, VOTING_ORDER
from reglament.demo.step_requests import confirm_waiting_requests
from reglament.examples.format import (
    CASE_OUTCOME_BY_ENDING_ACTION,
    COMMISSION_MEMBER_USERNAMES,
    WAIT_FOR_ESCALATION_ACTION,
    ExampleCase,
    ScriptedCaseAction,
)
from shared.procedure.kinds import SIGNER_ROLE_BY_CONTRACT_PARTY
from tests.browser.input_methods import PointerInput
from tests.browser.walker import PageWalker, WalkerStuck
from tests.journeys.installation import Installation
from tests.support.waiting import eventually

ACTORS_BY_GROUP_STEP = {
    "examine": ("institute-head", *EXPERT_USERNAMES),
    "decide": (*VOTING_ORDER, "secretary"),
    "sign-protocol": (*VOTING_ORDER, "secretary"),
}
"""The steps that several people perform, with those people in the order in which they act."""
MAX_TASKS_PER_STEP = 50
NAME_BY_HANDLE = {person.handle: person.name for person in DEMO_OFFICIALS}


@dataclass
class BrowserCasePlayer:
    """Plays one example case through the web pages. `driver` supplies the stage and the times in the act's time zone."""

    installation: Installation
    stage: DemoEnvironment
    example_case: ExampleCase
    walker: PageWalker
    choose_input_method: Callable[[ScriptedCaseAction], PointerInput | None]
    """Returns None for an act that is done over plain HTTP."""
    driver: ExampleCaseDriver = field(init=False)

    def __post_init__(self) -> None:
        self.driver = ExampleCaseDriver(self.stage, self.example_case)
        applicant_data = self.driver.applicant.to_payload()
        self.walker.filler.answers = {
            "numeric": applicant_data["number"],
            "tel": applicant_data["phone"],
            "email": applicant_data["email"],
        }
        self.walker.filler.answers["decimal"] = "3000000"

    async def play(self) -> dict[str, Any]:
        """Perform each act of the example case at its time, and return the final state of the case."""
        for act in self.example_case.acts:
            await self.stage.move_demo_clock(self.driver.parse_local_time(act.at))
            self.walker.input_method = self.choose_input_method(act)
            self.prepare_answers(act)
            await self.perform_act(act)
            await self.installation.wait_until_consistent(self.application)
        return await self.get_state()

    @property
    def application(self) -> str:
        return self.walker.case.rsplit("/", 1)[-1]

    def prepare_answers(self, act: ScriptedCaseAction) -> None:
        """Tell the page walker what a user who has never read the procedure would know at this point."""
        present_members = [
            NAME_BY_HANDLE[member]
            for member in COMMISSION_MEMBER_USERNAMES[: len(COMMISSION_MEMBER_USERNAMES) - act.absent]
        ]
        self.walker.filler.preferred_choices = tuple(
            filter(None, (act.ground, act.what, act.counter, self.application, *present_members))
        )
        is_wanted_by_field = {"counter": act.counter is not None, "asked": act.outcome == "asked"}
        self.walker.filler.optional_fields = tuple(name for name, is_wanted in is_wanted_by_field.items() if is_wanted)
        self.walker.filler.is_backdated = act.stated is not None
        self.walker.filler.answers["datetime-local"] = (act.receipt or act.sitting or act.stated or act.at).replace(
            " ", "T"
        )

    async def perform_act(self, act: ScriptedCaseAction) -> None:
        if act.do == "register":
            await self.register()
        elif act.do == WAIT_FOR_ESCALATION_ACTION:
            await eventually(lambda: self.is_escalated(act))
        elif act.do in CASE_OUTCOME_BY_ENDING_ACTION:
            await self.open_cabinet()
            await self.walker.run_named_command("applicant", act.do)
        elif act.party:
            await self.perform_step(
                act,
                "clerk"
                if act.party == "applicant"
                else DEMO_USERNAME_BY_ROLE[SIGNER_ROLE_BY_CONTRACT_PARTY[act.party]],
            )
        else:
            await self.perform_step(act, *(ACTORS_BY_GROUP_STEP.get(act.do) or (self.find_actor(act),)))

    def find_actor(self, act: ScriptedCaseAction) -> str:
        """Return who performs the act. It names its step if the procedure has several of that kind."""
        if act.step:
            return DEMO_USERNAME_BY_ROLE[self.driver.find_step_for_action(act).role]
        return self.driver.find_username_for_step_kind(act.do)

    async def register(self) -> None:
        """Register the application at the counter, starting from the list of services."""
        code = self.stage.published.edition.code
        receipt = await self.walker.do_task("clerk", f"/services/{code}")
        self.walker.case = receipt.removesuffix("/receipt")
        if self.stage.published.edition.procedure.people:
            self.walker.filler.table = self.driver.applicant.build_beneficiary_csv()
            await self.walker.run_named_command("clerk", "propose-people")

    async def perform_step(self, act: ScriptedCaseAction, *people: str) -> None:
        """Let these people work on a step until none of them has anything left to do for it."""
        votes = chain(["for"] * act.in_favour, ["against"] * act.against, repeat("abstain"))
        if act.do == "pay":  # wait until the system has granted the benefit to everyone on the list
            await eventually(lambda: self.find_next_task(act.do, people))
        task_count, preferences = 0, self.walker.filler.preferred_choices
        while task := await self.find_next_task(act.do, people):
            self.walker.filler.preferred_choices = (next(votes), *preferences)
            await self.walker.do_task(*task, button=int(act.outcome == "refused"))
            if act.do == "pay":
                head = await self.stage.get_client("head")
                await confirm_waiting_requests(head, self.stage.provider_code, self.application)
            await self.installation.wait_until_consistent(self.application)
            task_count += 1
            if task_count > MAX_TASKS_PER_STEP:
                raise WalkerStuck(f"{act.do} stays in the work of {task[0]}")
            first = people.index(task[0])
            people = people[first:] + people[:first]  # Those who have finished are asked last.
        if not task_count:
            raise WalkerStuck(f"nobody of {', '.join(people)} finds {act.do} in the own work")

    async def find_next_task(self, kind: str, people: tuple[str, ...]) -> tuple[str, str] | None:
        for handle in people:
            if url := await self.walker.find_task(handle, kind):
                return handle, url
        return None

    async def is_escalated(self, act: ScriptedCaseAction) -> bool:
        return are_overdue_steps_escalated(await self.get_state(), self.driver.parse_local_time(act.at))

    async def open_cabinet(self) -> None:
        """Open the applicant's cabinet with the code on the receipt."""
        visitors = self.walker.visitors
        visitors.numbers["applicant"] = self.driver.applicant.number
        receipt = await visitors.open_plain("clerk", f"{self.walker.case}/receipt")
        printed = {"application": receipt.read("h1 .num"), "code": receipt.read("[data-code]")}
        page = await visitors.open_plain("", "/cabinet", self.walker.look.language)
        await page.submit(visitors.get_credentials("applicant") | printed)
        assert page.select("main .work")

    async def get_state(self) -> dict[str, Any]:
        """Return the state of the case as officials see it."""
        head = await self.stage.get_client("head")
        data: dict[str, Any] = await head.get(f"/api/notification/v1/applications/{self.application}")
        return data
