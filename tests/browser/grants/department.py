"""A real, empty installation whose calendar a test can move, and its users' sessions."""

import re
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from pathlib import Path
from unittest.mock import patch

import httpx

from reglament.client.first_operator import told_if_needed
from reglament.demo.people import DEMO_PASSWORD
from reglament.storage.home import InstallationHome
from services.notification.queues.remind import send_due_reminders
from tests.browser.plain_page import PlainPage
from tests.journeys.installation import CASE_SERVICES, Installation
from tests.journeys.links import PartitionableSystem
from tests.support.law_today import local_time
from tests.support.login_attempts import generate_totp_code
from tests.support.stores import run_postgres_without_fsync
from tests.support.whole_system import serve_on_free_port

CODE_PATTERN = re.compile(r"\w{5}-\w{5}-\w{3}")
NEW_SUBJECTS_SQL = "select distinct subject from events where subject is not null and at >= $1"


async def set_up_second_factor(page: PlainPage) -> None:
    await page.submit({"code": generate_totp_code(page.read("main code").replace(" ", ""))})
    assert len(page.select("main code")) == 10
    await page.submit()


@dataclass
class ShiftedClock:
    shift: timedelta = timedelta()

    async def now(self) -> datetime:
        return datetime.now(UTC) + self.shift

    def move_to(self, moment: str) -> None:
        self.shift = local_time(moment) - datetime.now(UTC)


@dataclass
class Department:
    """`shown` lists every page that anybody has been sent, and `forms` every form that anybody has submitted."""

    installation: Installation
    clock: ShiftedClock
    transport: httpx.AsyncHTTPTransport
    pages: dict[str, PlainPage] = field(default_factory=dict)
    shown: list[str] = field(default_factory=list)
    forms: list[str] = field(default_factory=list)
    _settled_at: datetime = field(default_factory=lambda: datetime.now(UTC))

    async def open(self, user: str, address: str = "/") -> PlainPage:
        """Open a page, once all services know what has happened so far."""
        await self.settle()
        if user not in self.pages:
            http = httpx.AsyncClient(
                base_url=self.installation.url,
                transport=self.transport,
                headers={"Accept-Language": "en"},
                event_hooks={"response": [self._count]},
                follow_redirects=True,
                timeout=120,
            )
            self.pages[user] = PlainPage(http)
        await self.pages[user].goto(address)
        return self.pages[user]

    async def choose_password(self, user: str, number: str, code: str) -> None:
        page = await self.open(user, "/password")
        await page.submit({"number": number, "code": code, "password": DEMO_PASSWORD})

    async def read_first_code(self) -> str:
        return CODE_PATTERN.findall(await told_if_needed(self.installation.url, self.installation.home))[-1]

    async def pass_time(self, until: str) -> None:
        await self.settle()
        self.clock.move_to(until)
        await send_due_reminders(self.installation.system.nodes["notification"])

    async def settle(self) -> None:
        since, self._settled_at = self._settled_at, datetime.now(UTC)
        pools = [self.installation.system.nodes[service].store.pool for service in CASE_SERVICES]
        for subject in {row["subject"] for pool in pools for row in await pool.fetch(NEW_SUBJECTS_SQL, since)}:
            await self.installation.wait_until_consistent(subject)

    async def _count(self, response: httpx.Response) -> None:
        if response.request.method == "POST":
            self.forms.append(response.url.path)
        if response.headers.get("content-type", "").startswith("text/html"):
            self.shown.append(response.url.path)


@asynccontextmanager
async def run_department(folder: Path, moment: str) -> AsyncIterator[Department]:
    home, clock = InstallationHome.open(folder, demonstration=False), ShiftedClock()
    clock.move_to(moment)
    with run_postgres_without_fsync(folder) as postgres:
        system = PartitionableSystem(home, postgres)
        try:
            with patch("reglament.embedded.system.SystemClock", return_value=clock):
                app = await system.start()
            transport = httpx.AsyncHTTPTransport(limits=httpx.Limits(max_keepalive_connections=0))
            async with serve_on_free_port(app) as url, httpx.AsyncClient(base_url=url, transport=transport) as http:
                yield Department(Installation("embedded", url, home, system, http, stage=None), clock, transport)
        finally:
            await system.stop()
