"""Part of the `day` benchmark: an office's cases, which go from their registration to the notice of their grant."""

import asyncio
from collections import defaultdict, deque
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from random import Random

from reglament.demo import step_requests
from reglament.demo.filling import payloads
from reglament.demo.filling.cases import PlannedCase, PlannedCaseTimeline
from reglament.demo.filling.office import CaseScenario, load_demo_office
from reglament.demo.filling.residents import ResidentGenerator
from reglament.demo.step_requests import StepRequest
from tests.benchmarks.day_offices import SEATED_POSTS, Office, Official
from tests.benchmarks.day_people import Browsers
from tests.benchmarks.day_signing import sign_text

POST_BY_STAGE = {
    "assign": "head",
    "send": "clerk",
    "visit": "visitor",
    "inquire": "executor",
    "income": "executor",
    "sitting": "executor",
    "grant": "head",
    "notify": "clerk",
    "ended": "head",
}
"""The stages in their order, and for whom a case waits in each. The head reads the ended ones."""
STAGES = tuple(POST_BY_STAGE)
SAMPLES = load_demo_office()
"""The demo's office supplies the needs, the names and what the officials write."""


@dataclass(frozen=True)
class Case:
    id: str
    planned: PlannedCase
    executor: Official


@dataclass
class Casework:
    """Each step takes the case that has waited longest."""

    office: Office
    waiting: defaultdict[str, deque[Case]] = field(default_factory=lambda: defaultdict(deque))
    registered: int = 0

    def __post_init__(self) -> None:
        self.random = Random(self.office.code)
        self._residents = ResidentGenerator(SAMPLES, self.random)

    def pick_official(self, *posts: str) -> Official:
        return self.random.choice(self.office.list_officials(*posts))

    def pick_responsible(self, case: Case, stage: str) -> Official:
        return case.executor if POST_BY_STAGE[stage] == "executor" else self.pick_official(POST_BY_STAGE[stage])

    async def register(self, browsers: Browsers) -> None:
        need, self.registered = self.random.choice(SAMPLES.needs), self.registered + 1
        resident = self._residents.generate_resident(self.random.choice(list(SAMPLES.settlements)), need.household)
        timeline = PlannedCaseTimeline(CaseScenario(), datetime.now(UTC), 0, {}, None)
        planned = PlannedCase(self.registered, timeline, resident, need)
        path, body = payloads.build_registration_request(SAMPLES, planned, {})
        body |= {"procedure": self.office.procedure, "unit": self.office.code}
        body["applicant"]["email"] = f"{resident.person.number}@example.kz"
        case_id = await browsers.get(self.pick_official("clerk")).send_command(path, body)
        self.waiting["assign"].append(Case(case_id, planned, self.pick_official("executor")))

    async def take_step(self, browsers: Browsers, stage: str, *, may_retry: bool = False) -> None:
        """A step that follows another at once must retry until its service has heard of that."""
        case = self.waiting[stage].popleft()
        browser, request = browsers.get(self.pick_responsible(case, stage)), _build_request(case, stage)
        await (browser.api.command if may_retry else browser.send_command)(*request)
        self.waiting[STAGES[STAGES.index(stage) + 1]].append(case)

    async def hold_sitting(self, browsers: Browsers, case_count: int, *, signs_with_eds: bool) -> None:
        cases = [self.waiting["sitting"].popleft() for _ in range(case_count)]
        sitting = await self._convene(browsers, cases)
        secretary = browsers.get(self.pick_official("secretary")).api
        present = [member.account for member in self.office.list_officials("chair", "member")]
        await secretary.command(*step_requests.record_attendance(sitting, present))
        items = [
            {"application": case.id, **payloads.build_vote_result_payload(SAMPLES, case.planned, "decide", present)}
            for case in cases
        ]
        await secretary.command(f"{step_requests.get_sitting_path(sitting)}/results", {"items": items})
        await secretary.command(*step_requests.draw_protocol(sitting))
        protocol = await secretary.get(step_requests.get_protocol_path(sitting))
        awaited = {signer["member"] for signer in protocol["signers"]}
        for official in (one for one in self.office.list_officials(*SEATED_POSTS) if one.account in awaited):
            signer, (path, body) = browsers.get(official).api, step_requests.sign_protocol(sitting, protocol["digest"])
            if signs_with_eds:
                body["signature"] = await sign_text(official.number, (await signer.to_sign(path, body))["text"])
            await signer.command(path, body)
        self.waiting["grant"] += cases

    async def _convene(self, browsers: Browsers, cases: list[Case]) -> str:
        """Each executor puts their own case on the agenda."""
        (first, *others), now = cases, datetime.now(UTC)
        path, body = step_requests.convene_sitting(self.office.body, now + timedelta(seconds=1), "Зал", [first.id])
        sitting = (await browsers.get(first.executor).api.command(path, body | {"at": now.isoformat()}))["id"]
        for case in others:
            items = f"{step_requests.get_sitting_path(sitting)}/items"
            await browsers.get(case.executor).api.command(items, {"application": case.id})
        await asyncio.sleep(1)
        return str(sitting)


def _build_request(case: Case, stage: str) -> StepRequest:
    match stage:
        case "assign":
            return step_requests.assign_executor(case.id, case.executor.account)
        case "send":
            return step_requests.forward_documents(case.id, "send")
        case "visit":
            return payloads.build_report_request(SAMPLES, case.planned, case.id, "household")
        case "inquire":
            return step_requests.record_inquiry(case.id, None)
        case "income":
            return payloads.build_income_request(SAMPLES, case.planned, case.id, "income")
        case "grant":
            return step_requests.grant_application(case.id)
    return step_requests.notify_applicant(case.id, "paper")
