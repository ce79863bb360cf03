"""Fills the grant competition. It works like the grant office, with calls, budgets and points."""

from collections.abc import Awaitable, Callable
from datetime import datetime

from reglament.client.client import Client
from reglament.demo import step_requests
from reglament.demo.filling.jobs import FillingJob
from reglament.demo.filling.sender import sign_protocol
from reglament.demo.filling.staff import LoggedInDemoClients
from reglament.demo.step_requests import COMMISSION_PATH, INTAKE_PATH
from reglament.demo.stories.grant_office import GrantOfficeSender
from reglament.demo.stories.grant_office_plan import GrantProject, GrantRound, GrantStep, load_competition_plan
from shared.kernel.runtime.demonstration_clock import DemonstrationClock


async def fill_competition(clock: DemonstrationClock, operator: Client, job: FillingJob) -> None:
    """The story has no period of its own to mark it as filled, so after a restart its last sitting tells that."""
    sender = CompetitionSender("call", load_competition_plan(), LoggedInDemoClients(operator))
    if not await sender.has_last_sitting_begun():
        await sender.send_all_days(clock, job)
    await enter_competition(clock)


async def enter_competition(clock: DemonstrationClock) -> None:
    """Move the shared time to the story's last day, unless it is later already."""
    if await clock.read_shared_time() < (end := load_competition_plan().ends_at):
        await clock.set_time(end)


class CompetitionSender(GrantOfficeSender):
    first_iin_serial = 7000

    async def has_last_sitting_begun(self) -> bool:
        """Only its own commission counts, because another story has a sitting at the same hour."""
        start = max(self._get_sitting_start(round_) for round_ in self.plan.rounds if "sit" in round_.days)
        listed = await (await self._get_client("member")).get(f"{COMMISSION_PATH}/sittings", mine=True, limit=200)
        return any(
            datetime.fromisoformat(row["starts_at"]) == start and row["state"] != "scheduled" for row in listed["items"]
        )

    async def set_up_office(self, at: datetime) -> None:
        await super().set_up_office(at)
        path = f"{INTAKE_PATH}/procedures/{self.staff.procedure}"
        announced = {call["code"] for call in (await self.logins.operator.get(path))["calls"]}
        for call in self.plan.calls:
            if call["code"] not in announced:
                await self.logins.operator.command(f"{path}/calls", call)

    @property
    def _methods_by_step(self) -> dict[GrantStep, Callable[[GrantProject], Awaitable[None]]]:
        return {
            **super()._methods_by_step,
            "register": self.register,
            "notify": lambda p: self._send("clerk", *step_requests.notify_applicant(self._get_id(p), "paper")),
        }

    @property
    def _sitting_methods_by_step(self) -> dict[GrantStep, Callable[[GrantRound], Awaitable[None]]]:
        return {**super()._sitting_methods_by_step, "score": self.give_points, "decide": self.close_ranking}

    async def give_points(self, round_: GrantRound) -> None:
        """The members follow the lead expert. In an unfinished sitting, one member's points are left to the visitor."""
        scores = self.staff.edition.procedure.scores
        assert scores
        sitting = step_requests.get_sitting_path(self._get_sitting(round_))
        for project in round_.projects:
            points = {criterion.code: given for criterion, given in zip(scores.criteria, project.points, strict=False)}
            for member in ("chair", "deputy", "member") if "decide" in round_.days else ("chair", "deputy"):
                await self._send(member, f"{sitting}/items/{self._get_id(project)}/points", {"points": points})

    async def close_ranking(self, round_: GrantRound) -> None:
        sitting = self._get_sitting(round_)
        await self._send("secretary", *step_requests.close_ranking(sitting))
        await self._send("secretary", *step_requests.draw_protocol(sitting))
        await sign_protocol(self.staff, self.logins, sitting)

    async def sign_contract_as_officials(self, project: GrantProject) -> None:
        digest = await self._fetch_contract_digest(project)
        await self._send("head", *step_requests.sign_contract(self._get_id(project), "provider", digest))

    def _build_answers(self, project: GrantProject) -> dict[str, str]:
        for_equipment = project.amount * 4 // 5
        return super()._build_answers(project) | {
            "project_months": str(project.months),
            "jobs": str(project.amount // 1_000_000),
            "budget": "2",
            "budget.1.item": self._localise(self.plan.budget_items["equipment"]),
            "budget.1.from_grant": str(for_equipment),
            "budget.1.own_funds": "0",
            "budget.2.item": self._localise(self.plan.budget_items["materials"]),
            "budget.2.from_grant": str(project.amount - for_equipment),
            "budget.2.own_funds": str(project.own),
        }
