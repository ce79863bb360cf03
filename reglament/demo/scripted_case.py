"""The case that is created when an example case is played: its current state, and helpers that send API requests about it."""

import asyncio
from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import datetime
from functools import partial
from typing import Any
from uuid import uuid4

from reglament.client.client import PATIENCE, Client
from reglament.demo import signing, step_requests
from reglament.demo.delivery import retry_until_delivered
from reglament.demo.environment import DemoEnvironment, FictionalApplicant
from reglament.demo.login import log_in_with_certificate
from reglament.demo.people import DEMO_PASSWORD, DEMO_USERNAME_BY_ROLE, find_separate_decider
from reglament.demo.typed_answers import build_answers_of_step
from reglament.examples.format import (
    COMMISSION_MEMBER_USERNAMES,
    ExampleCase,
    Rival,
    ScriptedCaseAction,
    parse_local_time,
)
from shared.procedure.format import Procedure, ProcedureStep


@dataclass(frozen=True)
class TypedTexts:
    """What the experts and the commission write about a case."""

    opinion: str = "Жоба жаңа, орындалуға жарамды."
    sitting_place: str = "3-кабинет"
    discussion: str = "Жоба таныстырылды, сұрақтарға жауап берілді."
    reasons: str = "Шарттарға сәйкестігі талқыланды."


@dataclass
class ScriptedCase:
    """An example case that the demo is playing: its current state, and helpers that send API requests about it.

    - `by_certificate`: if true, officials sign with digital certificates. If the application is filed online, everyone
      signs with certificates regardless of this flag.
    - `state`: the case after the last action, as the applicant sees it. `after` is that action's consistency token.
    - `announced_ground`: the ground of the refusal that was announced last.
    - `predecessors`: the last states of the cases whose decisions were cancelled, oldest first.
    - `rivals`: the application ids of the rivals that have applied.
    """

    stage: DemoEnvironment
    example_case: ExampleCase
    by_certificate: bool = field(default=False, kw_only=True)
    is_rival: bool = field(default=False, kw_only=True)
    applicant: FictionalApplicant = field(init=False)
    texts: TypedTexts = field(default_factory=TypedTexts, init=False)
    application: str = field(default="", kw_only=True)
    sitting: str = field(default="", kw_only=True)
    present: tuple[str, ...] = field(default=COMMISSION_MEMBER_USERNAMES, kw_only=True)
    state: dict[str, Any] = field(default_factory=dict, init=False)
    after: str = field(default="", init=False)
    announced_ground: str | None = field(default=None, init=False)
    predecessors: list[dict[str, Any]] = field(default_factory=list, init=False)
    rivals: dict[Rival, str] = field(default_factory=dict, init=False)
    _answers_by_step: dict[str | None, dict[str, str]] = field(default_factory=dict, init=False)
    _cabinet: Client | None = field(default=None, init=False)
    _last_action_time: str = field(default="", init=False)

    def __post_init__(self) -> None:
        self.applicant = FictionalApplicant.generate_applicant(uuid4().hex, self.stage.published)

    @property
    def active_competing_applications(self) -> dict[Rival, str]:
        """The ids of the competing applications that the script processes together with the example case.

        It is empty once a complaint has cancelled the example case's decision.
        """
        return {} if self.predecessors else self.rivals

    @property
    def is_filed_online(self) -> bool:
        return self.example_case.channel == "portal"

    @property
    def procedure(self) -> Procedure:
        return self.stage.published.edition.procedure

    @property
    def is_commission_decision_final(self) -> bool:
        return all(step.kind != "determine" for _, step in self.procedure.steps.values())

    async def move_clock(self, at: str) -> None:
        # The clock keeps running, so setting the same minute again would move it back.
        if at != self._last_action_time:
            await self.stage.move_demo_clock(self.parse_local_time(at))
        self._last_action_time = at

    async def wait_until_service_has_events(self, service: str, after: str) -> None:
        """Wait until a service has received a command's events. `after` is that command's consistency token."""
        if after:
            clerk = await self.stage.get_client("clerk")
            await clerk.get(f"/api/{service}/v1/applications/{self.application}/commands", after=after)

    async def wait_for_automatic_steps(self, after: str) -> dict[str, Any]:
        """Wait until the system has finished the case's automatic steps, then return the case's state.

        Only then is it safe to move the demo clock.
        """
        return await self.wait_for_state(
            after, lambda state: not state["withdrawal"] and all(step["role"] != "system" for step in state["open"])
        )

    async def wait_for_state(self, after: str, is_reached: Callable[[dict[str, Any]], bool]) -> dict[str, Any]:
        """Return the case's state as soon as it meets the condition, or as it is after `PATIENCE` seconds."""
        deadline = asyncio.get_running_loop().time() + PATIENCE
        while True:
            state = await self.fetch_case_state(after)
            if is_reached(state) or asyncio.get_running_loop().time() > deadline:
                return state
            await asyncio.sleep(0.02)

    async def fetch_case_state(self, after: str) -> dict[str, Any]:
        """Return the case's state as the applicant sees it. For a competing application, the clerk reads it instead."""
        api = "notification" if self.is_rival else "cabinet"
        reader = await (self.stage.get_client("clerk") if self.is_rival else self.get_applicant_client())
        path, params = f"/api/{api}/v1/applications/{self.application}", {"after": after} if after else {}
        return dict(await reader.get(path, **params))

    async def get_applicant_client(self) -> Client:
        """Return an API client that is logged in as the applicant.

        It logs in with the one-time code printed on the application's receipt, or with a certificate if the application
        was filed online.
        """
        if self._cabinet is None and self.is_filed_online:
            self._cabinet = await log_in_with_certificate(self.stage.http, self.applicant.number)
        if self._cabinet is None:
            clerk = await self.stage.get_client(self.find_username_for_step_kind("register"))
            receipt = await clerk.get(f"/api/intake/v1/applications/{self.application}/receipt")
            opening = {"number": self.applicant.number, "application": receipt["number"], "code": receipt["code"]}
            claims = "/api/intake/v1/accounts/claims"
            await Client(self.stage.http).command(claims, {**opening, "password": DEMO_PASSWORD})
            self._cabinet = await self.stage.operator.log_in(self.applicant.number, DEMO_PASSWORD)
        return self._cabinet

    def parse_local_time(self, text: str) -> datetime:
        return parse_local_time(text, self.stage.time_zone)

    def build_backdated_time_field(self, act: ScriptedCaseAction) -> dict[str, str]:
        """Return `{"at": time}` if an example case's action is recorded later than it really happened, or else an empty dict."""
        return {"at": self.parse_local_time(act.stated).isoformat()} if act.stated else {}

    def answer_typed_fields(self, act: ScriptedCaseAction, step: str | None) -> dict[str, str]:
        """Return the answers that the action states, or else invented ones. A `step` of None stands for the applicant."""
        others = (answers for code, answers in self._answers_by_step.items() if code not in (step, None))
        earlier = self.applicant.project | {path: text for answers in others for path, text in answers.items()}
        day, seed = self.parse_local_time(act.at).date(), int(self.applicant.number[-8:])
        answers = build_answers_of_step(self.stage.published.edition, step, day, earlier, act.answers, seed)
        self._answers_by_step[step] = answers
        return answers

    def build_answers_field(self, act: ScriptedCaseAction, name: str = "answers") -> dict[str, Any]:
        """Return the request field with the typed answers of a check or a report, if it has any."""
        if act.answers is None and (act.outcome in ("negative", "refused") or not self.procedure.form.fields):
            return {}
        step = self.find_step_for_action(act).code
        answers = self.answer_typed_fields(act, step)
        own = {path: text for path, text in answers.items() if path not in self.applicant.project}
        return {name: own} if own else {}

    async def send_command(self, handle: str, path: str, body: Any = None, **options: Any) -> str:
        """Send a command as this demo user.

        Return the consistency token (`after`), which lets a later read wait for the command's result.
        """
        client = await self.stage.get_client(handle)
        done = await retry_until_delivered(
            partial(client.command, path, body, **options), self._hand_over_notices_to_rivals
        )
        return str(done["after"])

    async def send_confirmed_command(self, handle: str, path: str, body: dict[str, Any], **options: Any) -> str:
        """Send a command that moves money, and have a second official confirm it."""
        after = await self.send_command(handle, path, body, **options)
        second = await self.stage.get_client("executor" if handle == "head" else "head")
        confirmed = await step_requests.confirm_waiting_requests(second, self.stage.provider_code, self.application)
        return str(confirmed[-1]["after"]) if confirmed else after

    async def send_signed_command(self, handle: str, path: str, body: dict[str, Any]) -> str:
        """Sign and send a command as this demo user, and return the command's consistency token (`after`)."""
        if self.by_certificate or self.is_filed_online:
            sign = partial(
                signing.add_signature, await self.stage.get_client(handle), self.stage.get_iin(handle), path, body
            )
            body = await retry_until_delivered(sign, self._hand_over_notices_to_rivals)
        return await self.send_command(handle, path, body)

    async def _hand_over_notices_to_rivals(self) -> None:
        """Rivals have no cabinet. The day on which a notice was sent is recorded, so that no deadline moves."""
        clerk = await self.stage.get_client("clerk")
        for rival in [self.application] if self.is_rival else self.rivals.values():
            for notice in await clerk.get(f"/api/notification/v1/applications/{rival}/deliveries"):
                if notice["way"] is None:
                    day = datetime.fromisoformat(notice["sent_at"]).date()
                    await clerk.command(*step_requests.record_hand_over(rival, notice["id"], day))

    async def send_command_signed_by_applicant(self, path: str, body: dict[str, Any]) -> str:
        cabinet = await self.get_applicant_client()
        done = await cabinet.command(path, await signing.add_signature(cabinet, self.applicant.number, path, body))
        return str(done["after"])

    async def send_applicant_request(self, path: str, payload: dict[str, Any]) -> str:
        """Send an applicant's request, such as a complaint, and return its consistency token.

        If the case was filed online, the applicant sends the request. Otherwise the clerk enters it with a scan.
        """
        if self.is_filed_online:
            return str((await (await self.get_applicant_client()).command(path, payload))["after"])
        return await self.send_command("clerk", path, payload | {"scans": [await self.upload_scan("clerk", path)]})

    async def upload_scan(self, handle: str, subject: str) -> str:
        """Upload an invented scan for the application, and return its digest."""
        client = await self.stage.get_client(handle)
        return await step_requests.upload_case_scan(client, self.application, f"{subject} {uuid4().hex}")

    def find_step_for_action(self, act: ScriptedCaseAction) -> ProcedureStep:
        """Return the procedure step that an action in an example case's script performs."""
        steps = self.procedure.steps.values()
        return next(s for _, s in steps if s.kind == act.do and act.step in (None, s.code))

    def build_benefit_fields(self, act: ScriptedCaseAction) -> dict[str, Any]:
        """Return the request fields for the benefit that an action in an example case's script proposes or grants.

        If the script names no benefit, use the full amount of the procedure's first benefit.
        """
        gives = self.procedure.gives
        benefit = gives and gives.find_benefit(act.what or gives.what[0].code)
        max_count = str(benefit.max_amount) if benefit and benefit.up_to else None
        return {"what": benefit.code if benefit else act.what, "count": act.count or max_count}

    def find_username_for_step_kind(self, kind: str) -> str:
        """Return the username of the demo user whose role performs procedure steps of this kind."""
        if kind == "determine" and (decider := find_separate_decider(self.procedure)):
            return decider.handle
        steps = self.procedure.steps.values()
        return next(DEMO_USERNAME_BY_ROLE[step.role] for _, step in steps if step.kind == kind and not step.automatic)
