"""Part of the `region` benchmark: the officials, their running cases, and the requests of a working day."""

import asyncio
from collections import Counter, deque
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import AsyncExitStack, asynccontextmanager
from dataclasses import dataclass, field
from functools import wraps
from itertools import cycle
from random import Random
from uuid import UUID

import httpx

from reglament.demo.filling.office import load_demo_office
from shared.documents.sample_scan import build_marked_pdf
from shared.identity.roles import Role
from shared.kernel.runtime.cancellation import cancel_and_wait
from tests.benchmarks.case_copies import connect_to_service
from tests.benchmarks.costs import run_cases
from tests.benchmarks.crowd import ClientPool, RawSocketClient
from tests.benchmarks.region_browser import Official
from tests.benchmarks.region_casework import CASES_AT_EACH_STEP, Casework, RunningCase
from tests.benchmarks.region_stack import RunningStack
from tests.benchmarks.sample_case import next_unused_iin
from tests.benchmarks.town import make_access_token

APPLICATIONS_API = "/api/intake/v1/applications"
CABINET_SOCKET = "/api/cabinet/v1/live"
ROLES_OF_TEN_OFFICIALS = (Role.HEAD, *[Role.CHANCELLERY] * 2, *[Role.EXECUTOR] * 7)
"""The running cases wait for the clerks, so it is they who read and watch a work queue. The others watch a case."""
SCAN_BYTES = 2_000_000
PRINTED_DOCUMENTS_PER_CASE = 4
CONCURRENT_REGISTRATIONS = 16
REQUEST_TIMEOUT_SECONDS = 60
CABINET_CREATION_TIMEOUT_SECONDS = 300
CABINET_ACCOUNTS_SQL = "select subject, account from views.cabinet where subject = any($1)"
CASES_BY_URGENCY_SQL = "select subject from views.queue where subject = any($1) order by first, subject"


@dataclass
class WorkingDay:
    """Each public method from `read_queue` on is one kind of request. A command may return the cabinet that it changes.

    `ended_cases` have whole histories. They are opened in turn, so that each has left the caches when its turn comes again.
    """

    stack: RunningStack
    casework: Casework
    ended_cases: deque[str]
    cases: list[RunningCase] = field(default_factory=list)
    reload_outcomes: Counter[str] = field(default_factory=Counter)
    _scans: list[tuple[RunningCase, str]] = field(default_factory=list)
    _random: Random = field(default_factory=lambda: Random(1))

    async def register_cases(self, case_count: int) -> None:
        """Register and assign the running cases whose pages are read and whose cabinets are open."""
        await run_cases(self.casework.register, CONCURRENT_REGISTRATIONS, case_count + CASES_AT_EACH_STEP)
        await run_cases(self.casework.assign, CONCURRENT_REGISTRATIONS, case_count)
        self.cases = list(self.casework.waiting["send"])

    @asynccontextmanager
    async def connect_everybody(self) -> AsyncIterator[Callable[[], int]]:
        """Open the cabinets and the officials' live pages. Yield a function that counts the lost connections."""
        cabinets, streams = await self._prepare_cabinets(), list[asyncio.Task[None]]()
        try:
            await asyncio.wait_for(cabinets.open(), CABINET_CREATION_TIMEOUT_SECONDS)
            for official in self.casework.officials:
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
        while any(official.running_reloads for official in self.casework.officials):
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
            self.casework.waiting["send"] = deque(sorted(self.cases, key=lambda case: ranks[case.id]))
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

    def _pick_case(self) -> RunningCase:
        return self._random.choice(self.cases)

    def _pick_case_at_first_step(self) -> RunningCase:
        return self._random.choice(self.casework.waiting["send"])

    async def read_queue(self) -> None:
        await self.casework.pick_official(Role.CHANCELLERY).open_page("/work")

    async def read_case(self) -> None:
        case = self._pick_case()
        await case.executor.open_page(f"/cases/{case.id}")

    async def read_ended_case(self) -> None:
        self.ended_cases.rotate()
        await self.casework.pick_official(Role.HEAD).open_page(f"/cases/{self.ended_cases[0]}")

    async def read_register(self) -> None:
        await self.casework.pick_official(Role.HEAD, Role.EXECUTOR).open_page("/cases")

    async def search_surname(self) -> None:
        surname = self._pick_case().planned.resident.person.name.split()[0]
        await self.casework.pick_official(Role.HEAD, Role.CHANCELLERY).open_page("/cases", {"sought": surname})

    async def print_document(self) -> None:
        position = self._random.randrange(PRINTED_DOCUMENTS_PER_CASE)
        await self.casework.pick_official(Role.HEAD).open_page(f"/cases/{self.ended_cases[0]}/papers/{position}")

    async def open_scan(self) -> None:
        case, digest = self._random.choice(self._scans)
        await case.executor.open_page(f"/cases/{case.id}/documents/{digest}")

    async def upload_scan(self) -> None:
        case = self._pick_case_at_first_step()
        path = f"{APPLICATIONS_API}/{case.id}"
        scan = build_marked_pdf(self._random.randbytes(SCAN_BYTES // 2).hex().encode())
        digest = (await case.executor.api.command(f"{path}/documents", files={"file": ("scan.pdf", scan)}))["id"]
        await case.executor.send_command(f"{path}/messages", {"text": "Анықтама", "scans": [digest]})
        self._scans.append((case, digest))

    async def write_to_applicant(self) -> RawSocketClient | None:
        case = self._pick_case_at_first_step()
        if case.cabinet:
            case.cabinet.expect_frames(1)
        await case.executor.send_command(f"{APPLICATIONS_API}/{case.id}/messages", {"text": "Анықтаманы әкеліңіз."})
        return case.cabinet


RequestSender = Callable[[WorkingDay], Awaitable[RawSocketClient | None]]


def _as_request(step: Callable[[Casework], Awaitable[None]]) -> RequestSender:
    return wraps(step)(lambda day: step(day.casework))


PAGE_MIX: dict[RequestSender, tuple[int, str]] = {
    WorkingDay.read_ended_case: (20, "a case with a whole history"),
    WorkingDay.read_case: (20, "a running case"),
    WorkingDay.read_queue: (25, "the work queue"),
    WorkingDay.read_register: (10, "the register"),
    WorkingDay.search_surname: (5, "a search for a surname"),
}
COMMAND_MIX: dict[RequestSender, tuple[int, str]] = {
    WorkingDay.print_document: (4, "a PDF"),
    WorkingDay.open_scan: (2, "opening a scan"),
    WorkingDay.upload_scan: (1, f"attaching a scan of {SCAN_BYTES // 10**6} MB"),
    WorkingDay.write_to_applicant: (5, "a message to the applicant"),
    _as_request(Casework.register): (1, "a registration"),
    _as_request(Casework.assign): (1, "an assignment"),
    _as_request(Casework.send): (1, "passing papers on"),
    _as_request(Casework.report_visit): (1, "a home visit's report"),
    _as_request(Casework.inquire): (1, "an inquiry"),
    _as_request(Casework.compute_income): (1, "an income's report"),
    _as_request(Casework.grant): (1, "a decision"),
    _as_request(Casework.notify): (1, "its notice"),
}
"""How many of 100 requests are of each kind, and the kind's name in the report."""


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
        officials.append(Official(await exits.enter_async_context(browser), account=account, role=role))
    return officials
