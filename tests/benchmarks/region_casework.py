"""Part of the `region` benchmark: cases that go from their registration to the notice of their grant during the day."""

import asyncio
from collections import defaultdict, deque
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from itertools import count, cycle
from random import Random

from reglament.client.client import Client
from reglament.demo import step_requests
from reglament.demo.filling import payloads
from reglament.demo.filling.cases import PlannedCase, PlannedCaseTimeline
from reglament.demo.filling.office import CaseScenario, load_demo_office
from reglament.demo.filling.residents import ResidentGenerator
from reglament.demo.filling.sender import ensure_commission_exists, sign_protocol
from reglament.demo.filling.staff import LoggedInDemoClients
from shared.identity.roles import Role
from tests.benchmarks.crowd import RawSocketClient
from tests.benchmarks.region_browser import Official

CASES_PER_SITTING = 10
CASES_AT_EACH_STEP = 4
"""A stock, so that a step never waits for the request before it."""


@dataclass
class RunningCase:
    id: str
    planned: PlannedCase
    executor: Official
    cabinet: RawSocketClient | None = None


@dataclass
class Casework:
    """Each step takes the case that has waited longest. The demo's people visit the homes and form the commission."""

    operator: Client
    officials: list[Official]
    waiting: defaultdict[str, deque[RunningCase]] = field(default_factory=lambda: defaultdict(deque))
    random: Random = field(default_factory=lambda: Random(1))

    def __post_init__(self) -> None:
        self.office = load_demo_office()
        self.logins = LoggedInDemoClients(self.operator)
        self._residents = ResidentGenerator(self.office, Random(0))
        self._indexes = count()
        self._executors = cycle(official for official in self.officials if official.role == Role.EXECUTOR)

    def pick_official(self, *roles: Role) -> Official:
        return self.random.choice([official for official in self.officials if official.role in roles])

    async def stock_every_step(self) -> None:
        """Enough cases must be assigned already."""
        head = await self.logins.get_official_client(self.office.find_official_username(Role.HEAD))
        budget = f"{step_requests.COMMISSION_PATH}/budgets/{self.office.provider}/{self.office.last_day.year}"
        await head.command(budget, {"amount": "10000000000"}, method="PUT")
        steps = (self.send, self.report_visit, self.inquire, self.compute_income)
        for later_steps, step in zip(reversed(range(len(steps))), steps, strict=True):
            for _ in range(2 * CASES_PER_SITTING + later_steps * CASES_AT_EACH_STEP):
                await step()
        for _ in range(2):
            await self._hold_sitting()
        for _ in range(CASES_AT_EACH_STEP):
            await self.grant()

    async def register(self) -> None:
        office, need = self.office, self.random.choice(self.office.needs)
        resident = self._residents.generate_resident(self.random.choice(list(office.settlements)), need.household)
        timeline = PlannedCaseTimeline(CaseScenario(), office.end_time, 0, {}, None)
        planned = PlannedCase(next(self._indexes), timeline, resident, need)
        request = payloads.build_registration_request(office, planned, {})
        case_id = await self.pick_official(Role.CHANCELLERY).send_command(*request)
        self.waiting["assign"].append(RunningCase(case_id, planned, next(self._executors)))

    async def assign(self) -> None:
        case = self.waiting["assign"].popleft()
        await self.pick_official(Role.HEAD).send_command(*step_requests.assign_executor(case.id, case.executor.account))
        self.waiting["send"].append(case)

    async def send(self) -> None:
        case = self.waiting["send"].popleft()
        await self.pick_official(Role.CHANCELLERY).send_command(*step_requests.forward_documents(case.id, "send"))
        self.waiting["visit"].append(case)

    async def report_visit(self) -> None:
        case = self.waiting["visit"].popleft()
        handle = self.office.find_official_username(Role.EXECUTOR, f"site-commission/{case.planned.resident.unit}")
        visitor = await self.logins.get_official_client(handle)
        await visitor.command(*payloads.build_report_request(self.office, case.planned, case.id, "household"))
        self.waiting["inquire"].append(case)

    async def inquire(self) -> None:
        case = self.waiting["inquire"].popleft()
        await case.executor.send_command(*step_requests.record_inquiry(case.id, None))
        self.waiting["income"].append(case)

    async def compute_income(self) -> None:
        case = self.waiting["income"].popleft()
        await case.executor.send_command(*payloads.build_income_request(self.office, case.planned, case.id, "income"))
        self.waiting["sitting"].append(case)

    async def grant(self) -> None:
        case = self.waiting["grant"].popleft()
        await self.pick_official(Role.HEAD).send_command(*step_requests.grant_application(case.id))
        self.waiting["notify"].append(case)

    async def notify(self) -> None:
        case = self.waiting["notify"].popleft()
        await self.pick_official(Role.CHANCELLERY).send_command(*step_requests.notify_applicant(case.id, "paper"))

    async def hold_sittings(self) -> None:
        while True:
            await asyncio.sleep(1)
            if len(self.waiting["sitting"]) >= CASES_PER_SITTING:
                await self._hold_sitting()

    async def _hold_sitting(self) -> None:
        office, logins = self.office, self.logins
        cases = [self.waiting["sitting"].popleft() for _ in range(CASES_PER_SITTING)]
        sitting = await self._convene(cases)
        secretary = await logins.get_official_client(office.secretary_username)
        present = [await logins.get_account_id(member) for member in office.member_usernames]
        await secretary.command(*step_requests.record_attendance(sitting, present))
        items = [
            {"application": case.id, **payloads.build_vote_result_payload(office, case.planned, "decide", present)}
            for case in cases
        ]
        await secretary.command(f"{step_requests.get_sitting_path(sitting)}/results", {"items": items})
        await secretary.command(*step_requests.draw_protocol(sitting))
        await sign_protocol(office, logins, sitting)
        self.waiting["grant"] += cases

    async def _convene(self, cases: list[RunningCase]) -> str:
        """Each executor puts their own case on the agenda."""
        office, (first, *others) = self.office, cases
        body = await ensure_commission_exists(office, self.logins, office.edition.procedure, office.start_time)
        now = datetime.fromisoformat((await self.operator.get("/api/demonstration/v1/clock"))["now"])
        request = step_requests.convene_sitting(body, now + timedelta(seconds=1), office.sitting_place, [first.id])
        sitting = (await first.executor.api.command(request.path, request.body | {"at": now.isoformat()}))["id"]
        for case in others:
            await case.executor.api.command(
                f"{step_requests.get_sitting_path(sitting)}/items", {"application": case.id}
            )
        await asyncio.sleep(1)
        return sitting
