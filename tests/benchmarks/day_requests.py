"""Part of the `day` benchmark: the requests of a working day, their shares, and the connections that stay open."""

import asyncio
import time
from collections import Counter
from collections.abc import AsyncIterator, Awaitable, Callable, Iterator
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from functools import partial
from itertools import cycle, islice, zip_longest
from random import Random
from typing import NamedTuple
from uuid import UUID

from reglament.demo.people import DEMO_PASSWORD
from reglament.demo.step_requests import COMMISSION_PATH, confirm_waiting_requests, get_application_path
from shared.contracts.payment_orders import build_pay_list_order_path
from shared.documents.sample_scan import build_marked_pdf
from shared.kernel.runtime.cancellation import cancel_and_wait
from tests.benchmarks.case_copies import connect_to_service
from tests.benchmarks.crowd import ClientPool, RawSocketClient
from tests.benchmarks.day_casework import POST_BY_STAGE, STAGES, Case, Casework
from tests.benchmarks.day_filling import RunningRegion
from tests.benchmarks.day_offices import POSTS_OF_AN_OFFICE, get_today
from tests.benchmarks.day_people import REQUEST_TIMEOUT_SECONDS

CABINET_SOCKET = "/api/cabinet/v1/live"
CABINET_TIMEOUT_SECONDS = 60
SCAN_BYTES = 2_000_000
PRINTED_DOCUMENTS_PER_CASE = 4
CASES_PER_SITTING = 3
STEP_STAGES = tuple(stage for stage in STAGES if stage not in ("sitting", "ended"))


@dataclass
class WorkingDay:
    """Each public method from `open_waiting_case` on is one kind of request. The offices take turns at each kind."""

    region: RunningRegion
    reload_outcomes: Counter[str] = field(default_factory=Counter)
    cabinet_seconds: list[float] = field(default_factory=list)
    _random: Random = field(default_factory=lambda: Random(1))
    _accounts: dict[str, UUID] = field(default_factory=dict)
    _cabinets: dict[str, RawSocketClient] = field(default_factory=dict)
    _scans: list[tuple[Case, str]] = field(default_factory=list)
    _turns: Counter[str] = field(default_factory=Counter)

    def __post_init__(self) -> None:
        self._browsers, offices = self.region.browsers, self.region.offices
        ended = zip_longest(*([(casework, case) for case in casework.waiting["ended"]] for casework in offices))
        self._ended_cases = cycle(one for row in ended for one in row if one)
        self._waiting_stages = cycle(STAGES[1:-1])

    def list_cases(self, *stages: str) -> Iterator[Case]:
        return (case for casework in self.region.offices for stage in stages for case in casework.waiting[stage])

    @asynccontextmanager
    async def connect_everybody(self, cabinet_count: int) -> AsyncIterator[Callable[[], int]]:
        """Open the cabinets and the officials' live pages. Yield a function that counts the lost connections."""
        self._accounts = await self._fetch_applicants_accounts()
        accounts = islice(cycle(self._accounts.values()), cabinet_count)
        hellos = [{"token": self._browsers.make_applicant_token(account)} for account in accounts]
        cabinets, streams = ClientPool(self.region.stack.url.port or 0, CABINET_SOCKET, hellos), []
        self._cabinets = dict(zip(self._accounts, cabinets.readers, strict=False))
        try:
            await cabinets.open()
            for casework in self.region.offices:
                streams += await self._watch_pages(casework)
            yield lambda: sum(s.done() for s in streams) + sum(c.transport is None for c in cabinets.readers)
        finally:
            cabinets.drop()
            await cancel_and_wait(*streams)

    async def _fetch_applicants_accounts(self) -> dict[str, UUID]:
        connection = await connect_to_service(self.region.stack.postgres, "notification")
        try:
            ids = [case.id for case in self.list_cases(*STAGES)]
            rows = await connection.fetch("select subject, account from views.cabinet where subject = any($1)", ids)
        finally:
            await connection.close()
        assert len(rows) == len(ids)
        return {row["subject"]: row["account"] for row in sorted(rows, key=lambda row: ids.index(row["subject"]))}

    async def _watch_pages(self, casework: Casework) -> list[asyncio.Task[None]]:
        """Every second official has one of the office's cases open, if they may. The others have their work open."""
        streams = []
        for place, official in enumerate(casework.office.officials):
            case = f"/cases/{self._random.choice(casework.waiting['send']).id}"
            watches_case = place % 2 and official.post in ("clerk", "executor")
            page, stream = (case, f"{case}/live") if watches_case else ("/work", "/live")
            watching = self._browsers.get(official).watch_page(
                page, stream, opened := asyncio.Event(), self.reload_outcomes
            )
            streams.append(asyncio.create_task(watching))
            await asyncio.wait_for(opened.wait(), REQUEST_TIMEOUT_SECONDS)
        return streams

    def _take_turn(self, kind: str) -> Casework:
        self._turns[kind] += 1
        return self.region.offices[self._turns[kind] % len(self.region.offices)]

    async def _open_as(self, kind: str, posts: tuple[str, ...], path: str, form: dict[str, str] | None = None) -> None:
        await self._browsers.get(self._take_turn(kind).pick_official(*posts)).open_page(path, form)

    async def open_waiting_case(self) -> None:
        """Its stage changes with every request, and its place in the queue with every round of the offices."""
        stage = next(self._waiting_stages)
        casework = self._take_turn(f"open at {stage}")
        cases = casework.waiting[stage]
        case = cases[self._turns[f"open at {stage}"] // len(self.region.offices) % len(cases)]
        await self._browsers.get(casework.pick_responsible(case, stage)).open_page(f"/cases/{case.id}")

    async def open_ended_case(self) -> None:
        casework, case = next(self._ended_cases)
        await self._browsers.get(casework.pick_official(POST_BY_STAGE["ended"])).open_page(f"/cases/{case.id}")

    async def open_own_case(self) -> None:
        case, account = self._random.choice(list(self._accounts.items()))
        await self._browsers.open_as_applicant(account, f"/cases/{case}")

    async def open_own_applications(self) -> None:
        await self._browsers.open_as_applicant(self._random.choice(list(self._accounts.values())), "/")

    async def open_work(self) -> None:
        await self._open_as("work", POSTS_OF_AN_OFFICE, "/work")

    async def open_register(self) -> None:
        await self._open_as("register", ("head", "executor"), "/cases")

    async def search_surname(self) -> None:
        surname = next(self._ended_cases)[1].planned.resident.person.name.split()[0]
        await self._open_as("search", ("head", "clerk"), "/cases", {"sought": surname})

    async def log_in(self) -> None:
        form = {"number": self._take_turn("login").pick_official("clerk").number, "password": DEMO_PASSWORD}
        async with self._browsers.create_client() as http:
            response = await http.post("/login", data=form)
        if not response.is_redirect:
            response.raise_for_status()
        assert "session" in response.cookies

    async def print_document(self) -> None:
        (casework, case), position = next(self._ended_cases), self._random.randrange(PRINTED_DOCUMENTS_PER_CASE)
        await self._browsers.get(casework.pick_official("head")).open_page(f"/cases/{case.id}/papers/{position}")

    async def upload_scan(self) -> None:
        case = self._take_turn("upload").waiting["send"][-1]
        path, executor = get_application_path(case.id), self._browsers.get(case.executor)
        scan = build_marked_pdf(self._random.randbytes(SCAN_BYTES // 2).hex().encode())
        digest = (await executor.api.command(f"{path}/documents", files={"file": ("scan.pdf", scan)}))["id"]
        await executor.send_command(f"{path}/messages", {"text": "Анықтама", "scans": [digest]})
        self._scans.append((case, digest))

    async def open_scan(self) -> None:
        case, digest = self._random.choice(self._scans)
        await self._browsers.get(case.executor).open_page(f"/cases/{case.id}/documents/{digest}")

    async def write_to_applicant(self) -> None:
        """Wait until the applicant's open cabinet shows it."""
        case = self._random.choice(self._take_turn("message").waiting["send"])
        message, cabinet, sent_at = {"text": "Анықтаманы әкеліңіз."}, self._cabinets[case.id], time.perf_counter()
        cabinet.expect_frames(1)
        await self._browsers.get(case.executor).send_command(f"{get_application_path(case.id)}/messages", message)
        await asyncio.wait_for(cabinet.target_reached.wait(), CABINET_TIMEOUT_SECONDS)
        self.cabinet_seconds.append(time.perf_counter() - sent_at)

    async def register(self) -> None:
        await self._take_turn("registration").register(self._browsers)

    async def take_step(self, stage: str) -> None:
        await self._take_turn(stage).take_step(self._browsers, stage)

    async def hold_sitting(self) -> None:
        await self._take_turn("sitting").hold_sitting(self._browsers, CASES_PER_SITTING, signs_with_eds=True)

    async def pay(self, casework: Casework, line_count: int) -> None:
        """Draw and download a list, and let the treasury read and confirm it. Return when the cabinets show that."""
        provider, executor = casework.office.code, self._browsers.get(casework.pick_official("executor"))
        drawn = await executor.api.command(f"{COMMISSION_PATH}/payments/{provider}/pay-lists", {"most": line_count})
        await confirm_waiting_requests(self._browsers.get(casework.pick_official("head")).api, provider, None)
        await executor.open_page(f"/payments/{provider}/pay-lists/{drawn['id']}.xlsx")
        treasury, order = await self.region.treasury.log_in(), build_pay_list_order_path(provider, drawn["id"])
        lines = [line async for page in treasury.pages(order) for line in page["items"]]
        assert len(lines) == line_count
        outcomes = [{"line": line["line"], "outcome": "paid", "on": get_today().isoformat()} for line in lines]
        after = (await treasury.command(f"{order}/outcomes", {"lines": outcomes}))["after"]
        await executor.wait_for_read_model(f"/api/notification/v1/applications/{lines[-1]['application']}", after)


class RequestKind(NamedTuple):
    """`share` says how many of 300 requests are of this kind."""

    title: str
    share: int
    send: Callable[[WorkingDay], Awaitable[None]]
    is_page: bool = False


WAITING_CASE = RequestKind("a case that waits for its reader", 48, WorkingDay.open_waiting_case, is_page=True)
ENDED_CASE = RequestKind("an ended case", 27, WorkingDay.open_ended_case, is_page=True)
OWN_CASE = RequestKind("an applicant's case", 48, WorkingDay.open_own_case, is_page=True)
WORK = RequestKind("My work", 60, WorkingDay.open_work, is_page=True)
REGISTER = RequestKind("the register", 24, WorkingDay.open_register, is_page=True)
REQUEST_KINDS = (
    WAITING_CASE,
    ENDED_CASE,
    OWN_CASE,
    RequestKind("an applicant's list", 21, WorkingDay.open_own_applications, is_page=True),
    WORK,
    REGISTER,
    RequestKind("a search for a surname", 12, WorkingDay.search_surname, is_page=True),
    RequestKind("a login", 6, WorkingDay.log_in),
    RequestKind("a PDF", 12, WorkingDay.print_document),
    RequestKind(f"attaching a scan of {SCAN_BYTES // 10**6} MB", 3, WorkingDay.upload_scan),
    RequestKind("opening a scan", 5, WorkingDay.open_scan),
    RequestKind("a message to the applicant", 9, WorkingDay.write_to_applicant),
    RequestKind("a registration", 3, WorkingDay.register),
    *(RequestKind(f"the step `{stage}`", 3, partial(WorkingDay.take_step, stage=stage)) for stage in STEP_STAGES),
    RequestKind(f"a whole sitting on {CASES_PER_SITTING} cases, signed with EDS", 1, WorkingDay.hold_sitting),
)
