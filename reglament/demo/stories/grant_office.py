"""Fills the grant office through the public API, day by day, each step as the person who is responsible for it."""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable, Iterable
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from datetime import date, datetime, timedelta
from typing import Any, ClassVar

from reglament.client.client import Answered, Client
from reglament.demo import step_requests
from reglament.demo.environment import make_fictional_iban
from reglament.demo.filling.jobs import FillingJob
from reglament.demo.filling.office import OfficeStaff
from reglament.demo.filling.sender import (
    HTTP_STATUSES_MEANING_USER_CHANGED_CASE,
    ensure_commission_exists,
    enter_office_details,
    sign_protocol,
)
from reglament.demo.filling.staff import LoggedInDemoClients
from reglament.demo.filling.story_staff import load_staff_by_story
from reglament.demo.people import make_valid_iin_or_bin
from reglament.demo.periods import StoryPeriod, StoryWithOffice
from reglament.demo.step_requests import COMMISSION_PATH, INTAKE_PATH
from reglament.demo.stories.grant_office_plan import (
    GrantOfficePlan,
    GrantProject,
    GrantRound,
    GrantStep,
    load_grant_office_plan,
)
from shared.documents.sample_scan import make_sample_scan_pdf
from shared.kernel.runtime.demonstration_clock import DemonstrationClock
from shared.texts.texts import TrilingualText

LEAD_EXPERT = "expert-1"
OTHER_EXPERTS = ("expert-2", "expert-3")


async def fill_grant_office(clock: DemonstrationClock, operator: Client, job: FillingJob) -> None:
    plan = load_grant_office_plan()
    await GrantOfficeSender("sitting", plan, LoggedInDemoClients(operator)).send_all_days(clock, job)
    await StoryPeriod(clock, "sitting").set_time(plan.ends_at)


async def _await_all(work: Iterable[Awaitable[None]]) -> None:
    """Run all concurrently, and raise the first error only after all have finished."""
    for result in await asyncio.gather(*work, return_exceptions=True):
        if result is not None:
            raise result


@dataclass
class GrantOfficeSender:
    first_iin_serial: ClassVar[int] = 5000

    story: StoryWithOffice
    plan: GrantOfficePlan
    logins: LoggedInDemoClients
    body: str = ""
    _is_resumed: bool = False
    _ids_by_receipt: dict[datetime, str] = field(default_factory=dict)
    _sittings_by_start: dict[datetime, str] = field(default_factory=dict)

    @property
    def staff(self) -> OfficeStaff:
        return load_staff_by_story()[self.story]

    async def send_all_days(self, clock: DemonstrationClock, job: FillingJob) -> None:
        """After an interruption, all days are sent again, and the API refuses the steps that are done."""
        days = self.plan.list_days()
        job.total = len(days)
        await clock.set_time(days[0].at)
        await self.set_up_office(days[0].at)
        await self.load_existing_records()
        for job.done, day in enumerate(days):
            await clock.set_time(day.at)
            await _await_all(self.take_steps(round_, steps) for round_, steps in day.steps_by_round)
        await clock.set_time(self.plan.ends_at)

    async def set_up_office(self, at: datetime) -> None:
        await enter_office_details(self.staff, self.logins)
        self.body = await ensure_commission_exists(self.staff, self.logins, self.staff.edition.procedure, at)

    async def load_existing_records(self) -> None:
        head = await self._get_client("head")
        async for page in head.pages(f"{INTAKE_PATH}/applications", procedure=self.staff.procedure, limit=200):
            self._ids_by_receipt |= {datetime.fromisoformat(row["received_at"]): row["id"] for row in page["items"]}
        async for page in head.pages(f"{COMMISSION_PATH}/sittings", body=self.body, limit=200):
            self._sittings_by_start |= {datetime.fromisoformat(row["starts_at"]): row["id"] for row in page["items"]}
        self._is_resumed = any(self._get_receipt(project) in self._ids_by_receipt for project in self.plan.projects)

    async def take_steps(self, round_: GrantRound, steps: list[GrantStep]) -> None:
        by_round = self._sitting_methods_by_step
        for step in steps:
            if step in by_round:
                async with self._skip_if_done_before():
                    await by_round[step](round_)
            else:
                method = self._methods_by_step[step]
                await _await_all(method(project) for project in round_.projects if project.takes_step(step))

    @property
    def _sitting_methods_by_step(self) -> dict[GrantStep, Callable[[GrantRound], Awaitable[None]]]:
        return {
            "convene": self.convene_sitting,
            "sit": self.record_attendance,
            "decide": self.record_votes,
            "approve": self.approve_protocol,
        }

    @property
    def _methods_by_step(self) -> dict[GrantStep, Callable[[GrantProject], Awaitable[None]]]:
        return {
            "register": self.register_and_assign,
            "check": lambda p: self._send("executor", *step_requests.admit_application(self._get_id(p))),
            "refuse": self.refuse_documents,
            "withdraw": self.withdraw_application,
            "send": lambda p: self._send("executor", *step_requests.send_materials(self._get_id(p))),
            "name-experts": self.name_experts,
            "first-opinion": lambda p: self.give_findings(p, self._get_other_expert(p), "opinions"),
            "second-opinion": lambda p: self.give_findings(p, LEAD_EXPERT, "opinions"),
            "conclude": lambda p: self.give_findings(p, LEAD_EXPERT, "conclusion"),
            "notify": lambda p: self._send("executor", *step_requests.notify_applicant(self._get_id(p), "paper")),
            "offer-contract": self.sign_contract_as_officials,
            "accept-contract": self.sign_contract_as_applicant,
            "pay": self.pay_grant,
        }

    # -- one project

    async def register_and_assign(self, project: GrantProject) -> None:
        await self.register(project)
        executor = await self._get_account("executor")
        await self._send("head", *step_requests.assign_executor(self._get_id(project), executor))

    async def register(self, project: GrantProject) -> None:
        """One scan stands for all documents, to save requests."""
        if (receipt := self._get_receipt(project)) not in self._ids_by_receipt:
            clerk, applicant = await self._get_client("clerk"), self._build_applicant(project)
            scan = make_sample_scan_pdf(project.title.en)
            digest = await step_requests.upload_applicant_scan(clerk, applicant["number"], scan)
            documents = [
                {"code": document.code, "compared": True, "digest": digest}
                for document in self.staff.edition.procedure.documents
                if document.required
            ]
            request = step_requests.register_application(
                self.staff.procedure,
                receipt,
                documents,
                applicant=applicant,
                project=self._build_answers(project),
                payment={"iban": make_fictional_iban(applicant["number"])},
            )
            self._ids_by_receipt[receipt] = (await clerk.command(*request))["id"]

    async def refuse_documents(self, project: GrantProject) -> None:
        refusal = {"ground": "incomplete-package", "reasons": self._localise(self.plan.refusals["check"])}
        await self._send("executor", f"{step_requests.get_application_path(self._get_id(project))}/refusal", refusal)
        await self._wait_until_ended(project)

    async def withdraw_application(self, project: GrantProject) -> None:
        await self._send("clerk", *step_requests.withdraw_application(self._get_id(project)))
        await self._wait_until_ended(project)

    async def name_experts(self, project: GrantProject) -> None:
        experts = [await self._get_account(expert) for expert in (LEAD_EXPERT, self._get_other_expert(project))]
        await self._send("institute-head", *step_requests.name_experts(self._get_id(project), experts))

    async def give_findings(self, project: GrantProject, expert: str, route: str) -> None:
        """Send an opinion or the conclusion. The other expert gives one point less for one criterion."""
        expertise, index = self.staff.edition.procedure.expertise, self.plan.projects.index(project)
        assert expertise
        is_other = expert != LEAD_EXPERT
        points = {
            criterion.code: given - (is_other and place == index % len(project.points))
            for place, (criterion, given) in enumerate(zip(expertise.criteria, project.points, strict=True))
        }
        texts = self.plan.opinions["recommended" if project.is_recommended else "not-recommended"]
        body = {
            "points": points,
            "comments": {
                code: next(self._localise(text) for least, text in self.plan.comments.items() if given >= least)
                for code, given in points.items()
            },
            "recommended": project.is_recommended,
            "words": self._localise(texts[(index + is_other) % len(texts)]),
        }
        await self._send(expert, f"{step_requests.get_expertise_path(self._get_id(project))}/{route}", body)

    async def sign_contract_as_officials(self, project: GrantProject) -> None:
        application, digest = self._get_id(project), await self._fetch_contract_digest(project)
        for official, party in (("head", "provider"), ("agency", "financial-agency")):
            await self._send(official, *step_requests.sign_contract(application, party, digest))

    async def sign_contract_as_applicant(self, project: GrantProject) -> None:
        form = step_requests.sign_contract_on_paper(self._get_id(project), await self._fetch_contract_digest(project))
        await self._send("clerk", **form)

    async def pay_grant(self, project: GrantProject) -> None:
        application, day = self._get_id(project), self._get_day(project, "pay")
        await self._send("executor", *step_requests.record_contract_payment(application, day))
        await step_requests.confirm_waiting_requests(await self._get_client("head"), self.staff.provider, application)

    # -- one sitting

    async def convene_sitting(self, round_: GrantRound) -> None:
        if (start := self._get_sitting_start(round_)) not in self._sittings_by_start:
            agenda = [self._get_id(project) for project in round_.projects]
            request = step_requests.convene_sitting(self.body, start, self._localise(self.plan.sitting_place), agenda)
            self._sittings_by_start[start] = (await (await self._get_client("executor")).command(*request))["id"]

    async def record_attendance(self, round_: GrantRound) -> None:
        present = [await self.logins.get_account_id(member) for member in self.staff.member_usernames]
        await self._send("secretary", *step_requests.record_attendance(self._get_sitting(round_), present))

    async def record_votes(self, round_: GrantRound) -> None:
        """Record the votes, and draw up and sign the protocol."""
        sitting, against = (
            self._get_sitting(round_),
            {"votes": "against", "reasons": self._localise(self.plan.refusals["vote"])},
        )
        items = [
            {"application": self._get_id(project), **({"votes": "for"} if project.is_recommended else against)}
            for project in round_.projects
        ]
        await self._send("secretary", f"{step_requests.get_sitting_path(sitting)}/results", {"items": items})
        await self._send("secretary", *step_requests.draw_protocol(sitting))
        await sign_protocol(self.staff, self.logins, sitting)

    async def approve_protocol(self, round_: GrantRound) -> None:
        sitting = self._get_sitting(round_)
        protocol = await (await self._get_client("chair")).get(step_requests.get_protocol_path(sitting))
        await self._send("chair", *step_requests.approve_protocol(sitting, protocol["digest"]))

    # -- helpers

    @asynccontextmanager
    async def _skip_if_done_before(self) -> AsyncIterator[None]:
        try:
            yield
        except Answered as refusal:
            if not (self._is_resumed and refusal.status in HTTP_STATUSES_MEANING_USER_CHANGED_CASE):
                raise

    async def _send(self, role: str, path: str, body: Any = None, **options: Any) -> None:
        async with self._skip_if_done_before():
            await (await self._get_client(role)).command(path, body, **options)

    async def _wait_until_ended(self, project: GrantProject) -> None:
        """Wait for the system's own step, so that it does not happen after the clock has moved on."""
        clerk, path = await self._get_client("clerk"), step_requests.get_application_path(self._get_id(project))
        while (await clerk.get(path))["state"] == "running":  # noqa: ASYNC110
            await asyncio.sleep(0.05)

    async def _fetch_contract_digest(self, project: GrantProject) -> str:
        head = await self._get_client("head")
        return str((await head.get(step_requests.get_contract_path(self._get_id(project))))["digest"])

    async def _get_client(self, role: str) -> Client:
        return await self.logins.get_official_client(f"{self.story}-{role}")

    async def _get_account(self, role: str) -> str:
        return await self.logins.get_account_id(f"{self.story}-{role}")

    def _localise(self, text: TrilingualText) -> str:
        """The story's people write in the language of the visitor who has opened it."""
        return str(getattr(text, self.logins.operator.language))

    def _build_answers(self, project: GrantProject) -> dict[str, str]:
        return {
            "title": self._localise(project.title),
            "kind_of_activity": self._localise(self.plan.activities[project.activity]),
            "amount": str(project.amount),
        }

    def _build_applicant(self, project: GrantProject) -> dict[str, str]:
        index, person = self.plan.projects.index(project), self.staff.people.get(project.applicant)
        number = make_valid_iin_or_bin(
            f"{70 + index}{1 + index % 12:02d}{1 + index % 28:02d}3{self.first_iin_serial + 10 * index}"
        )
        return {
            "kind": "entrepreneur",
            "number": person.iin if person else number,
            "name": person.name if person else project.applicant,
            "phone": f"+770155501{index:02d}",
            "language": "ru" if index % 2 else "kk",
        }

    def _get_other_expert(self, project: GrantProject) -> str:
        return OTHER_EXPERTS[self.plan.projects.index(project) % 3 == 0]

    def _get_day(self, project: GrantProject, step: GrantStep) -> date:
        return next(round_ for round_ in self.plan.rounds if project in round_.projects).days[step]

    def _get_receipt(self, project: GrantProject) -> datetime:
        """Return when the documents were received. It differs for each project, so a resumed job finds the case by it."""
        at = self.plan.get_time_of_work(self._get_day(project, "register"))
        return at - timedelta(minutes=10) + timedelta(seconds=15 * self.plan.projects.index(project))

    def _get_id(self, project: GrantProject) -> str:
        return self._ids_by_receipt[self._get_receipt(project)]

    def _get_sitting_start(self, round_: GrantRound) -> datetime:
        return self.plan.get_time_of_work(round_.days["sit"]).replace(minute=0)

    def _get_sitting(self, round_: GrantRound) -> str:
        return self._sittings_by_start[self._get_sitting_start(round_)]
