"""Part of the `region` benchmark: the officials, their running cases, and the requests of a working day."""

import asyncio
from collections import Counter, deque
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import AsyncExitStack, asynccontextmanager
from dataclasses import dataclass, field
from itertools import count, cycle
from random import Random
from typing import Any
from uuid import UUID

import httpx

from reglament.demo.filling import payloads
from reglament.demo.filling.cases import PlannedCase, PlannedCaseTimeline
from reglament.demo.filling.office import CaseScenario, load_demo_office
from reglament.demo.filling.residents import ResidentGenerator
from shared.identity.roles import Role
from shared.kernel.runtime.cancellation import cancel_and_wait
from tests.benchmarks.case_copies import connect_to_service
from tests.benchmarks.costs import run_cases
from tests.benchmarks.crowd import ClientPool, RawSocketClient
from tests.benchmarks.region_browser import Official
from tests.benchmarks.region_stack import RunningStack
from tests.benchmarks.sample_case import next_unused_iin
from tests.benchmarks.town import make_access_token

APPLICATIONS_API = "/api/intake/v1/applications"
CABINET_SOCKET = "/api/cabinet/v1/live"
ROLES_OF_TEN_OFFICIALS = (Role.HEAD, *[Role.CHANCELLERY] * 2, *[Role.EXECUTOR] * 7)
"""The running cases wait for the clerks, so it is they who read and watch a work queue. The others watch a case."""
UNASSIGNED_CASE_COUNT = 10
CONCURRENT_REGISTRATIONS = 16
REQUEST_TIMEOUT_SECONDS = 60
CABINET_CREATION_TIMEOUT_SECONDS = 300
CABINET_ACCOUNTS_SQL = "select subject, account from views.cabinet where subject = any($1)"
CASES_BY_URGENCY_SQL = "select subject from views.queue where subject = any($1) order by first, subject"


@dataclass
class RunningCase:
    id: str
    surname: str
    executor: Official
    cabinet: RawSocketClient | None = None


@dataclass
class WorkingDay:
    """Each public method from `read_queue` on is one kind of request. A command returns the cabinet that it changes."""

    stack: RunningStack
    officials: list[Official]
    cases: list[RunningCase] = field(default_factory=list)
    reload_outcomes: Counter[str] = field(default_factory=Counter)
    _unassigned: deque[RunningCase] = field(default_factory=deque)
    _unsent: deque[RunningCase] = field(default_factory=deque)
    _random: Random = field(default_factory=lambda: Random(1))

    def __post_init__(self) -> None:
        self._office = load_demo_office()
        self._residents, self._indexes = ResidentGenerator(self._office, Random(0)), count()
        self._executors = cycle(official for official in self.officials if official.role == Role.EXECUTOR)

    async def register_cases(self, case_count: int) -> None:
        """Register and assign the cases whose pages are read and whose cabinets are open."""
        await run_cases(self.register, CONCURRENT_REGISTRATIONS, case_count + UNASSIGNED_CASE_COUNT)
        await run_cases(self.assign, CONCURRENT_REGISTRATIONS, case_count)
        self.cases = list(self._unsent)

    @asynccontextmanager
    async def connect_everybody(self) -> AsyncIterator[Callable[[], int]]:
        """Open the cabinets and the officials' live pages. Yield a function that counts the lost connections."""
        cabinets, streams = await self._prepare_cabinets(), list[asyncio.Task[None]]()
        try:
            await asyncio.wait_for(cabinets.open(), CABINET_CREATION_TIMEOUT_SECONDS)
            for official in self.officials:
                case = f"/cases/{self._pick_case().id}"
                page, stream = ("/work", "/live") if official.role == Role.CHANCELLERY else (case, f"{case}/live")
                watching = official.watch_page(page, stream, opened := asyncio.Event(), self.reload_outcomes)
                streams.append(asyncio.create_task(watching))
                await asyncio.wait_for(opened.wait(), REQUEST_TIMEOUT_SECONDS)
            yield lambda: sum(s.done() for s in streams) + sum(c.transport is None for c in cabinets.readers)
        finally:
            cabinets.drop()
            await cancel_and_wait(*streams)

    async def wait_for_reloads(self) -> None:
        while any(official.running_reloads for official in self.officials):
            await asyncio.sleep(1)

    async def _prepare_cabinets(self) -> ClientPool:
        connection = await connect_to_service(self.stack.postgres, "notification")
        try:
            ids = [case.id for case in self.cases]
            async with asyncio.timeout(CABINET_CREATION_TIMEOUT_SECONDS):
                while len(rows := await connection.fetch(CABINET_ACCOUNTS_SQL, ids)) < len(ids):
                    await asyncio.sleep(1)
            accounts = {row["subject"]: row["account"] for row in rows}
            # Clerks take their work from the top of the queue, so each step changes the page that they all watch.
            ranks = {row[0]: rank for rank, row in enumerate(await connection.fetch(CASES_BY_URGENCY_SQL, ids))}
            self._unsent = deque(sorted(self._unsent, key=lambda case: ranks[case.id]))
        finally:
            await connection.close()
        key = self.stack.home.private_key
        hellos = [
            {"token": make_access_token(key, accounts[case.id], Role.APPLICANT, provider=None)} for case in self.cases
        ]
        cabinets = ClientPool(self.stack.url.port or 0, CABINET_SOCKET, hellos)
        for case, cabinet in zip(self.cases, cabinets.readers, strict=True):
            case.cabinet = cabinet
        return cabinets

    def _pick_official(self, *roles: Role) -> Official:
        return self._random.choice([official for official in self.officials if official.role in roles])

    def _pick_case(self) -> RunningCase:
        return self._random.choice(self.cases)

    async def read_queue(self) -> None:
        await self._pick_official(Role.CHANCELLERY).open_page("/work")

    async def read_case(self) -> None:
        case = self._pick_case()
        await case.executor.open_page(f"/cases/{case.id}")

    async def read_register(self) -> None:
        await self._pick_official(Role.HEAD, Role.EXECUTOR).open_page("/cases")

    async def search_surname(self) -> None:
        await self._pick_official(Role.HEAD, Role.CHANCELLERY).open_page(
            "/cases", {"sought": self._pick_case().surname}
        )

    async def register(self) -> None:
        office, need = self._office, self._random.choice(self._office.needs)
        resident = self._residents.generate_resident(self._random.choice(list(office.settlements)), need.household)
        planned = PlannedCase(
            next(self._indexes), PlannedCaseTimeline(CaseScenario(), office.end_time, 0, {}, None), resident, need
        )
        body = payloads.build_registration_request(office, planned, {}).body
        case_id = await self._pick_official(Role.CHANCELLERY).send_command(APPLICATIONS_API, body)
        self._unassigned.append(RunningCase(case_id, resident.person.name.split()[0], next(self._executors)))

    async def assign(self) -> None:
        case = self._unassigned.popleft()
        body = {"executor": case.executor.account}
        await self._pick_official(Role.HEAD).send_command(f"{APPLICATIONS_API}/{case.id}/executor", body)
        self._unsent.append(case)

    async def complete_step(self) -> RawSocketClient | None:
        case = self._unsent.popleft()
        path = f"/api/expertise/v1/applications/{case.id}/passed-papers"
        return await _change_case(case, self._pick_official(Role.CHANCELLERY), path, {"step": "send"})

    async def write_to_applicant(self) -> RawSocketClient | None:
        case = self._pick_case()
        return await _change_case(
            case, case.executor, f"{APPLICATIONS_API}/{case.id}/messages", {"text": "Анықтаманы әкеліңіз."}
        )


RequestSender = Callable[[WorkingDay], Awaitable[RawSocketClient | None]]
PAGE_MIX: dict[RequestSender, tuple[int, str]] = {
    WorkingDay.read_case: (8, "a case"),
    WorkingDay.read_queue: (5, "the work queue"),
    WorkingDay.read_register: (2, "the register"),
    WorkingDay.search_surname: (1, "a search for a surname"),
}
COMMAND_MIX: dict[RequestSender, tuple[int, str]] = {
    WorkingDay.register: (1, "a registration"),
    WorkingDay.assign: (1, "an assignment"),
    WorkingDay.complete_step: (1, "a step of the procedure"),
    WorkingDay.write_to_applicant: (1, "a message to the applicant"),
}
"""How many of 20 requests are of each kind, and the kind's name in the report."""


async def _change_case(
    case: RunningCase, official: Official, path: str, body: dict[str, Any]
) -> RawSocketClient | None:
    if case.cabinet:
        case.cabinet.expect_frames(1)
    await official.send_command(path, body)
    return case.cabinet


async def create_officials(exits: AsyncExitStack, stack: RunningStack, official_count: int) -> list[Official]:
    """Create the accounts, and give each official a logged-in browser with connections of its own."""
    provider, officials, tls = load_demo_office().provider, [], httpx.create_ssl_context()
    for number, role in zip(range(official_count), cycle(ROLES_OF_TEN_OFFICIALS)):
        details = {
            "number": next_unused_iin(),
            "name": f"Маман {number}",
            "grants": [{"role": role, "provider": provider}],
        }
        account = (await stack.operator.command("/api/intake/v1/accounts", details))["id"]
        cookies = {"session": make_access_token(stack.home.private_key, UUID(account), role, provider=provider)}
        browser = httpx.AsyncClient(
            base_url=stack.url, cookies=cookies, timeout=REQUEST_TIMEOUT_SECONDS, verify=tls, trust_env=False
        )
        officials.append(Official(account, role, await exits.enter_async_context(browser)))
    return officials
