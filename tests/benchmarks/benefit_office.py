"""An office that grants and pays monthly benefits, in a demo installation of any release."""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable, Mapping
from contextlib import asynccontextmanager
from dataclasses import dataclass, replace
from pathlib import Path
from uuid import UUID, uuid4

import httpx
import yaml

from reglament.client.client import Client
from reglament.demo.environment import make_fictional_iban
from reglament.demo.people import DEMO_OFFICIALS
from reglament.demo.seed_data import create_accounts
from reglament.demo.step_requests import confirm_waiting_requests
from reglament.storage.home import InstallationHome
from shared.contracts.payment_orders import build_pay_list_order_path
from shared.identity.roles import Role
from tests.benchmarks.framework import Metric, record_values
from tests.benchmarks.people import HTTP_TIMEOUT_SECONDS, generate_iins
from tests.benchmarks.processes import CpuMeter
from tests.benchmarks.recipients_table import import_with_approval, write_recipients_table
from tests.benchmarks.releases import CHECKOUT, extract_release
from tests.benchmarks.town import make_access_token
from tests.benchmarks.usage import measure_cost, read_megabytes_by_name, track_peak_memory, wait_until_idle
from tests.support.agencies import AddedAgency
from tests.support.earlier_release import EMBEDDED_DEMO, serve
from tests.support.law_today import shorten_hardship

ACT_CODE = "benefits"
PROCEDURE = f"{ACT_CODE}/hardship"
PROVIDER = "benefits-office"
YEAR = 2040
"""No bundled figure reaches this year, so the benchmark enters the MCI."""
MCI_TENGE = 5000
INTAKE_API = "/api/intake/v1"
COMMISSION_API = "/api/commission/v1"
ROLE_BY_OFFICIAL = {"clerk": Role.CHANCELLERY, "executor": Role.EXECUTOR, "head": Role.HEAD}


@dataclass
class BenefitOffice:
    pid: int
    operator: Client
    clerk: Client
    executor: Client
    head: Client

    async def move_clock(self, month: int) -> None:
        await self.operator.put("/api/demonstration/v1/clock", {"now": f"{YEAR}-{month:02d}-17T11:00:00+05:00"})

    async def open_year(self) -> None:
        await self.move_clock(month=1)
        figure = {"figure": "mci", "tenge": str(MCI_TENGE), "since": f"{YEAR}-01-01", "source": "Invented"}
        await self.operator.command(f"{INTAKE_API}/acts/{ACT_CODE}/figures", figure)
        for year in (YEAR, YEAR + 1):
            await self.head.command(
                f"{COMMISSION_API}/budgets/{PROVIDER}/{year}", {"amount": "1000000000"}, method="PUT"
            )
        await wait_until_idle(self.pid)

    async def grant_benefit(self, number: str, **contacts: str) -> str:
        """Return the id of the application, which still awaits its notice."""
        applicant = {"kind": "citizen", "number": number, "name": "Үлгіова Айгүл", "phone": "+77015550123"}
        registration = {
            "procedure": PROCEDURE,
            "applicant": applicant | {"language": "kk", **contacts},
            "project": {"title": "Үйде оқыту"},
            "payment": {"iban": make_fictional_iban(number)},
            "consent": True,
            "documents": [{"code": "identity", "sheets": 1, "compared": True}],
        }
        registered = await self.clerk.command(f"{INTAKE_API}/applications", registration)
        await self.head.command(f"{COMMISSION_API}/determinations/{registered['id']}/grant", {"what": "taught-at-home"})
        return str(registered["id"])

    async def import_benefits(self, folder: Path, count: int) -> None:
        file = folder / "recipients.xlsx"
        write_recipients_table(
            file, generate_iins(count), paid_through="none", decided_on=f"10.01.{YEAR}", tenge=MCI_TENGE, village=None
        )
        await import_with_approval(self.head, self.executor, PROVIDER, file)

    async def draw_pay_list(self, month: int, count: int) -> str:
        """Return the path of its payment order."""
        await self.move_clock(month)
        drawn = await self.executor.command(f"{COMMISSION_API}/payments/{PROVIDER}/pay-lists", {"most": count})
        await confirm_waiting_requests(self.head, PROVIDER, None)
        return build_pay_list_order_path(PROVIDER, drawn["id"])

    async def report_paid(self, treasury: AddedAgency, order: str, month: int, count: int) -> None:
        lines = [{"line": line, "outcome": "paid", "on": f"{YEAR}-{month:02d}-17"} for line in range(1, count + 1)]
        client = await replace(treasury, operator=self.operator).log_in()
        await client.command(f"{order}/outcomes", {"lines": lines})

    async def settle(self) -> None:
        """On a busy machine, an installation can look idle for a moment while it waits for the disk."""
        for _ in range(5):
            await wait_until_idle(self.pid)

    async def measure(self, work: Awaitable[object]) -> tuple[float, float]:
        """Return the CPU seconds of all processes, and the megabytes that the work adds outside PostgreSQL."""

        async def finish_work() -> None:
            await work
            await self.settle()

        await self.settle()
        meter = await CpuMeter.calibrate(self.pid)
        before = read_megabytes_by_name(self.pid)
        async with track_peak_memory(self.pid, without="postgres") as peak:
            cost = await measure_cost(meter, finish_work())
        return cost.cpu_seconds, peak.total() - (before.total() - before["postgres"])


def write_act(release: Path, folder: Path) -> None:
    """Write a copy of Sozak's act in which the head decides alone on one monthly benefit."""
    source = release / "shared" / "regulations" / "sozak-2015"
    act, procedure = (yaml.safe_load((source / f"{name}.yaml").read_text()) for name in ("act", "hardship"))
    act |= {"code": ACT_CODE, "in_force": {"since": "2015-04-27", "assumed": True}, "sections": []}
    del act["repealed_by"], act["units"], act["offices"]
    shorten_hardship(procedure)
    procedure["provider"] |= {"code": PROVIDER, "number_prefix": "BEN"}
    procedure["gives"]["what"] = [next(one for one in procedure["gives"]["what"] if one.get("every"))]
    (folder / "act").mkdir()
    for name, content in {"act": act, "hardship": procedure}.items():
        (folder / "act" / f"{name}.yaml").write_text(yaml.safe_dump(content, allow_unicode=True))


@asynccontextmanager
async def run_office(
    release: Path, folder: Path, command: tuple[str, ...] = EMBEDDED_DEMO, **settings: str
) -> AsyncIterator[BenefitOffice]:
    """Run the installation in this folder. Start it anew before measuring memory, because a process reuses what it freed."""
    home = InstallationHome.open(folder / "home", demonstration=True)
    home.mark_sample_case_played()
    async with serve(release, home.path, command, REGLAMENT_REGULATIONS=str(folder / "act"), **settings) as served:
        pid, http = served[0], served[1].http
        http.timeout = httpx.Timeout(HTTP_TIMEOUT_SECONDS)
        operator = Client(http, make_access_token(home.private_key, uuid4(), Role.OPERATOR, provider=None))
        people = [person for person in DEMO_OFFICIALS if person.handle in ROLE_BY_OFFICIAL]
        accounts = await create_accounts(operator, people, [PROVIDER])
        officials = {
            name: Client(http, make_access_token(home.private_key, UUID(accounts[name]), role, provider=PROVIDER))
            for name, role in ROLE_BY_OFFICIAL.items()
        }
        await officials["executor"].get(f"{COMMISSION_API}/payments")  # The first request builds a service's routes.
        yield BenefitOffice(pid, operator, **officials)


async def measure_side_by_side(
    lines: list[Metric], beside: str, measure_release: Callable[[Path], Awaitable[Mapping[str, float]]]
) -> None:
    """Measure this checkout and the release `beside`, if one is named, at the same time."""
    if beside:
        with extract_release(beside) as earlier:
            baseline, values = await asyncio.gather(measure_release(earlier), measure_release(CHECKOUT))
        record_values(lines, baseline, is_baseline=True)
    else:
        values = await measure_release(CHECKOUT)
    record_values(lines, values, is_baseline=False)
