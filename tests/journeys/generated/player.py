"""Plays a case of any procedure through the running services, using only the commands that they offer."""

from dataclasses import dataclass, field
from datetime import datetime, timedelta
from pathlib import Path
from random import Random
from typing import Any

from reglament.demo.driver import ExampleCaseDriver
from reglament.demo.environment import DemoEnvironment
from reglament.demo.people import DEMO_USERNAME_BY_ROLE
from reglament.examples.format import ExampleCase, ScriptedCaseAction, parse_local_time
from shared.case.case import Case
from shared.case.progress import OpenStep
from shared.procedure.editions import PublishedEdition
from shared.procedure.format import ProcedureStep
from shared.procedure.kinds import get_service_responsible_for_step_kind
from shared.procedure.paths import OutcomesByStepCode
from tests.intake.archives import zip_act
from tests.journeys.available_commands import build_headers, fetch_available_commands
from tests.journeys.generated.procedures import DAY
from tests.journeys.installation import CASE_SERVICES, Installation

OUTCOMES_THAT_OFFICIALS_CHOOSE = ("check", "bring", "inquire", "report", "compute-income", "determine")
KINDS_WITHOUT_CHOICE_OF_STEP = ("assign", "check", "send", "bring", "examine", "inquire", "compute-income", "notify")
"""Of several open steps of one such kind, a command does the first."""


async def publish_act(installation: Installation, folder: Path, published: PublishedEdition) -> DemoEnvironment:
    """Publish the act in this folder, and return the demo officials of its provider."""
    await installation.set_clock(f"{DAY} 09:00")
    archive = {"file": ("act.zip", zip_act(folder), "application/zip")}
    await installation.operator.command("/api/intake/v1/acts", files=archive)
    stage = DemoEnvironment(installation.http, installation.operator, published)
    return await stage.prepare_demo_data(parse_local_time(f"{DAY} 09:00", stage.time_zone))


@dataclass
class CasePlayer(ExampleCaseDriver):
    """Does the open steps of one case in random order. `outcomes` says what the officials decide in each step."""

    example_case: ExampleCase = field(default_factory=lambda: ExampleCase.model_construct(channel="paper"))  # type: ignore[call-arg]
    installation: Installation = field(kw_only=True)
    outcomes: OutcomesByStepCode = field(kw_only=True)
    random: Random = field(default_factory=lambda: Random(0), kw_only=True)
    unchecked_kinds: tuple[str, ...] = field(default=(), kw_only=True)
    """The kinds of steps that only prepare a test. Neither their offers nor the case after them are checked."""
    step: ProcedureStep = field(init=False)
    now: datetime = field(default=datetime.fromisoformat(f"{DAY} 10:00"), init=False)

    async def play(self, until: str | None = None) -> Case:
        """Play until the case ends or the step `until` opens, and return the case."""
        if not self.application:
            self.step = next(
                s for _, s in self.stage.published.edition.procedure.steps.values() if s.kind == "register"
            )
            counter = self.outcomes[self.step.code]
            await self._act(counter=None if counter in ("done", "provider") else counter)
        while True:
            case = await self._load_settled_case()
            if self.step.kind not in self.unchecked_kinds:
                await self._check_case(case)
            if case.progress.ended or (until and case.progress.get_open_step(until)):
                return case
            await self.do_step(case, self._choose_open_step(case))

    async def do_step(self, case: Case, opened: OpenStep) -> None:
        """Do a step. Of a contract's parties only one signs, so that the case is checked between the signatures."""
        self.step, outcome = opened.step, self.outcomes.get(opened.step.code, opened.step.outcomes[0])
        details: dict[str, Any] = {"ground": "unreliable-data"}
        if self.step.kind in OUTCOMES_THAT_OFFICIALS_CHOOSE and outcome != "done":
            details["outcome"] = outcome
        if outcome == "missed" and (due := case.get_step_deadline(self.step.code)):
            self.now = max(self.now, due.astimezone(case.calendar.zone).replace(tzinfo=None))
        match self.step.kind:
            case "convene":
                details["sitting"] = str(self.now + timedelta(minutes=2))
            case "decide":
                details["in_favour" if outcome == "granted" else "against"] = 5
            case "sign-protocol":
                signers = [h for h in self.present if self.stage.accounts[h] in opened.missing_parts]
                self.present = tuple(signers[: {"signed": len(signers), "not-signed": 0}.get(outcome or "", 2)])
            case "sign-contract":
                details["party"] = self.random.choice(opened.missing_parts)
        await self._act(**details)

    async def _act(self, **details: Any) -> None:
        self.now += timedelta(minutes=1 if self.step.kind == "convene" else 5)
        await self.installation.set_clock(str(self.now))
        act = ScriptedCaseAction(do=self.step.kind, step=self.step.code, at=str(self.now), **details)
        await self.get_action_method(self.step.kind)(act)

    async def _load_settled_case(self) -> Case:
        """Wait until all services have reacted to the last command, and return the case."""
        for _ in range(50):
            await self.installation.wait_until_consistent(self.application)
            case = await self.installation.load_case("commission", self.application)
            if not any(o.step.automatic for o in case.progress.open_steps):
                return case
        raise AssertionError("an automatic step is not done")

    def _choose_open_step(self, case: Case) -> OpenStep:
        """Choose a step of `outcomes`, or else another step that stands in its way."""
        steps = [
            o
            for o in case.progress.open_steps
            if o.step.kind not in KINDS_WITHOUT_CHOICE_OF_STEP or o.step == case.get_current_step(o.step.kind)
        ]
        assert steps, f"the case stands still after {self.step.code}"
        return self.random.choice([o for o in steps if o.step.code in self.outcomes] or steps)

    async def _check_case(self, case: Case) -> None:
        """Check that every event counts, that all services agree on who holds the case, and that no contract shows early."""
        assert not case.progress.late_events, f"{self.step.code} was ignored as late"
        working = {get_service_responsible_for_step_kind(o.step.kind) for o in case.progress.open_steps} - {None}
        assert working <= {case.progress.custodian}, f"after {self.step.code}, {case.progress.custodian} holds the case"
        for service in CASE_SERVICES:
            seen = await self.installation.load_case(service, self.application)
            assert seen.progress.custodian == case.progress.custodian, f"{service} differs after {self.step.code}"
        if signing := case.get_steps_of_kind("sign-contract"):
            code, headers = signing[0].code, build_headers(await self.get_applicant_client())
            answer = await self.stage.http.get(self.results.contract_path, headers=headers)
            is_reached = case.progress.get_open_step(code) or case.progress.get_step_completion(code)
            assert answer.is_success == bool(is_reached), f"the contract after {self.step.code}: {answer.status_code}"

    async def send_command(self, handle: str, path: str, body: Any = None, **options: Any) -> str:
        if self.step.kind not in self.unchecked_kinds:
            client = await self.stage.get_client(handle)
            offers = await fetch_available_commands(client, self.application, path.split("/")[2])
            assert any(o["href"] == path and not o["blocked"] for o in offers), f"{handle} is not offered {path}"
        return await super().send_command(handle, path, body, **options)

    def find_username_for_step_kind(self, kind: str) -> str:
        if kind == self.step.kind and kind != "determine":
            return DEMO_USERNAME_BY_ROLE[self.step.role]
        return super().find_username_for_step_kind(kind)
