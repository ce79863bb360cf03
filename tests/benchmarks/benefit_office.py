"""An office that grants and pays monthly benefits, in a demo installation of any release."""

import asyncio
import json
from asyncio.subprocess import DEVNULL
from collections.abc import AsyncIterator, Awaitable, Callable, Mapping
from contextlib import asynccontextmanager
from dataclasses import dataclass
from pathlib import Path
from uuid import UUID, uuid4

import httpx
import yaml

from reglament.client.client import Client
from reglament.demo.environment import make_fictional_iban
from reglament.demo.people import DEMO_OFFICIALS
from reglament.demo.seed_data import create_accounts
from reglament.storage.home import SAMPLE_CASE_PLAYED_MARKER_FILE, InstallationHome
from shared.identity.roles import Role
from tests.benchmarks.framework import Metric, record_values
from tests.benchmarks.people import HTTP_TIMEOUT_SECONDS
from tests.benchmarks.processes import CpuMeter, start_process
from tests.benchmarks.releases import CHECKOUT, extract_release
from tests.benchmarks.town import make_access_token
from tests.benchmarks.usage import measure_cost, read_megabytes_by_name, track_peak_memory, wait_until_idle
from tests.support.law_today import shorten_hardship

ACT_CODE = "benefits"
PROCEDURE = f"{ACT_CODE}/hardship"
PROVIDER = "benefits-office"
YEAR = 2040
"""No bundled figure reaches this year, so the next year's months wait for their index."""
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

    async def enter_mci(self, year: int, tenge: int) -> None:
        figure = {"figure": "mci", "tenge": str(tenge), "since": f"{year}-01-01", "source": "Invented"}
        await self.operator.command(f"{INTAKE_API}/acts/{ACT_CODE}/figures", figure)

    async def open_year(self, month: int) -> None:
        await self.move_clock(month)
        await self.enter_mci(YEAR, MCI_TENGE)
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


def write_act(release: Path, folder: Path, **benefit: object) -> None:
    """Write a copy of Sozak's act in which the head decides alone on one monthly benefit, with these further fields."""
    source = release / "shared" / "regulations" / "sozak-2015"
    act, procedure = (yaml.safe_load((source / f"{name}.yaml").read_text()) for name in ("act", "hardship"))
    act |= {"code": ACT_CODE, "in_force": {"since": "2015-04-27", "assumed": True}, "sections": []}
    del act["repealed_by"], act["units"], act["offices"]
    shorten_hardship(procedure)
    procedure["provider"] |= {"code": PROVIDER, "number_prefix": "BEN"}
    procedure["gives"]["what"] = [next(one for one in procedure["gives"]["what"] if one.get("every")) | benefit]
    (folder / "act").mkdir()
    for name, content in {"act": act, "hardship": procedure}.items():
        (folder / "act" / f"{name}.yaml").write_text(yaml.safe_dump(content, allow_unicode=True))


@asynccontextmanager
async def run_office(release: Path, folder: Path, **settings: str) -> AsyncIterator[BenefitOffice]:
    """Run the installation in this folder. Start it anew before measuring memory, because a process reuses what it freed."""
    serving = folder / "home" / "serving.json"
    serving.unlink(missing_ok=True)
    environment = {"REGLAMENT_HOME": str(serving.parent), "REGLAMENT_REGULATIONS": str(folder / "act"), "PORT": "0"}
    async with start_process(
        "reglament", "run", "--demo", release=release, stdout=DEVNULL, **environment, **settings
    ) as process:
        while not (serving.exists() and serving.with_name(SAMPLE_CASE_PLAYED_MARKER_FILE).exists()):
            assert process.returncode is None
            await asyncio.sleep(0.05)
        url = json.loads(serving.read_text())["url"]
        async with httpx.AsyncClient(base_url=url, timeout=HTTP_TIMEOUT_SECONDS, trust_env=False) as http:
            home = InstallationHome.open(serving.parent)
            operator = Client(http, make_access_token(home.private_key, uuid4(), Role.OPERATOR, provider=None))
            people = [person for person in DEMO_OFFICIALS if person.handle in ROLE_BY_OFFICIAL]
            accounts = await create_accounts(operator, people, [PROVIDER])
            officials = {
                name: Client(http, make_access_token(home.private_key, UUID(accounts[name]), role, provider=PROVIDER))
                for name, role in ROLE_BY_OFFICIAL.items()
            }
            await officials["executor"].get(
                f"{COMMISSION_API}/payments"
            )  # The first request builds a service's routes.
            yield BenefitOffice(process.pid, operator, **officials)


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
