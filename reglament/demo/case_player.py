"""Base class for playing a worked case: move the legal clock to each action, perform it and wait for the result."""

import asyncio
from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any
from uuid import uuid4

from reglament.client.client import PATIENCE, Client
from reglament.demo import signing
from reglament.demo.environment import DemoEnvironment, InventedApplicant
from reglament.demo.legal_clock import are_overdue_steps_escalated
from reglament.demo.people import DEMO_PASSWORD, DEMO_USERS, HANDLE_BY_ROLE, MEMBER_HANDLES
from reglament.demo.worked_case import CaseAct, WorkedCase, parse_local_time
from shared.procedure.format import Step

StateCallback = Callable[[dict[str, Any]], None]


@dataclass
class CasePlayer:
    """Player of one worked case. The `seen` callback receives the cabinet's state after each action.

    If `by_certificate` is true, officials sign with certificates. In a case filed online, everyone always does.
    """

    stage: DemoEnvironment
    worked: WorkedCase
    seen: StateCallback = lambda _: None
    by_certificate: bool = False
    applicant: InventedApplicant = field(init=False)
    application: str = ""
    sitting: str = ""
    present: tuple[str, ...] = MEMBER_HANDLES
    _cabinet: Client | None = None
    _last: str = ""

    def __post_init__(self) -> None:
        self.applicant = InventedApplicant.generate(uuid4().hex, self.stage.published)

    @property
    def is_filed_online(self) -> bool:
        return self.worked.channel == "portal"

    async def play(self) -> dict[str, Any]:
        """Perform every scripted action and return the final state shown in the applicant's cabinet."""
        state: dict[str, Any] = {}
        for act in self.worked.acts:
            state = await self.perform_action(act)
            self.seen(state)
        return state

    async def perform_action(self, act: CaseAct) -> dict[str, Any]:
        """Perform one scripted action at its legal time and return the cabinet's state afterwards."""
        if act.at != self._last:  # The clock keeps running, so setting the same minute again would move it back.
            await self.stage.move_clock(self.parse_local_time(act.at))
        self._last = act.at
        return await self.wait_for_automatic_steps(await self.get_action_method(act.do)(act))

    async def wait_for_automatic_steps(self, after: str) -> dict[str, Any]:
        """Return the case's state once the system has finished its automatic steps, so that the clock can move on."""
        deadline = asyncio.get_running_loop().time() + PATIENCE
        while True:
            state = await self.fetch_state(after)
            is_busy = state["withdrawal"] or any(step["role"] == "system" for step in state["open"])
            if not is_busy or asyncio.get_running_loop().time() > deadline:
                return state
            await asyncio.sleep(0.02)

    async def fetch_state(self, after: str) -> dict[str, Any]:
        path, params = f"/api/cabinet/v1/applications/{self.application}", {"after": after} if after else {}
        return dict(await (await self.get_applicant_client()).get(path, **params))

    async def get_applicant_client(self) -> Client:
        """Return the applicant's client.

        It logs in with the code on the receipt, or by certificate for online filing.
        """
        if self._cabinet is None and self.is_filed_online:
            self._cabinet = await signing.log_in(self.stage.http, self.applicant.number)
        if self._cabinet is None:
            clerk = await self.stage.get_client(self.find_actor_handle("register"))
            receipt = await clerk.get(f"/api/intake/v1/applications/{self.application}/receipt")
            opening = {"number": self.applicant.number, "application": receipt["number"], "code": receipt["code"]}
            claims = "/api/intake/v1/accounts/claims"
            await Client(self.stage.http).command(claims, {**opening, "password": DEMO_PASSWORD})
            self._cabinet = await self.stage.operator.log_in(self.applicant.number, DEMO_PASSWORD)
        return self._cabinet

    def parse_local_time(self, text: str) -> datetime:
        return parse_local_time(text, self.stage.zone)

    def build_backdating_field(self, act: CaseAct) -> dict[str, str]:
        """Return the `at` field for a command that records an earlier action, or an empty dict."""
        return {"at": self.parse_local_time(act.stated).isoformat()} if act.stated else {}

    def get_action_method(self, kind: str) -> Callable[[CaseAct], Awaitable[str]]:
        """Return the method that performs scripted actions of this kind. It has the same name as the kind."""
        done: Callable[[CaseAct], Awaitable[str]] = getattr(self, kind.replace("-", "_"))
        return done

    async def overdue(self, act: CaseAct) -> str:
        """Wait until the deadline sweep has escalated every overdue open step."""
        deadline, now = asyncio.get_running_loop().time() + PATIENCE, self.parse_local_time(act.at)
        while not are_overdue_steps_escalated(await self.fetch_state(""), now):
            if asyncio.get_running_loop().time() > deadline:
                break
            await asyncio.sleep(0.05)
        return ""

    async def send_command(self, handle: str, path: str, body: Any = None, **options: Any) -> str:
        """Send a command as this demo user and return its `after` token, with which a read can wait for it."""
        done = await (await self.stage.get_client(handle)).command(path, body, **options)
        return str(done["after"])

    async def send_signed_command(self, handle: str, path: str, body: dict[str, Any]) -> str:
        """Send a command that needs a signature as this demo user, and return its `after` token."""
        if self.by_certificate or self.is_filed_online:
            body = await signing.add_signature(
                await self.stage.get_client(handle), DEMO_USERS[handle].number, path, body
            )
        return await self.send_command(handle, path, body)

    async def sign_as_applicant(self, path: str, body: dict[str, Any]) -> str:
        cabinet = await self.get_applicant_client()
        done = await cabinet.command(path, await signing.add_signature(cabinet, self.applicant.number, path, body))
        return str(done["after"])

    def find_step(self, act: CaseAct) -> Step:
        """Return the procedure step that a scripted action performs."""
        steps = self.stage.published.edition.procedure.steps.values()
        return next(s for _, s in steps if s.kind == act.do and act.step in (None, s.code))

    def build_benefit_fields(self, act: CaseAct) -> dict[str, Any]:
        """Return the benefit that the action proposes or grants.

        The default is the procedure's first benefit, in full.
        """
        gives = self.stage.published.edition.procedure.gives
        what = gives and gives.find_benefit(act.what or gives.what[0].code)
        most = str(what.max_amount) if what and what.up_to else None
        return {"what": what.code if what else act.what, "count": act.count or most}

    def find_actor_handle(self, kind: str) -> str:
        """Return the handle of the demo user whose role performs steps of this kind."""
        steps = self.stage.published.edition.procedure.steps.values()
        return next(HANDLE_BY_ROLE[step.role] for _, step in steps if step.kind == kind and not step.automatic)
