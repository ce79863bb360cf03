"""Benchmark: import, grant and pay a list of 50,000 beneficiaries, and the installation's peak memory meanwhile."""

import asyncio
import json
import time
from asyncio.subprocess import DEVNULL
from collections import Counter
from collections.abc import AsyncIterator, Awaitable, Callable, Iterator
from contextlib import asynccontextmanager
from dataclasses import dataclass
from datetime import timedelta
from io import BytesIO
from itertools import cycle, product
from pathlib import Path

import httpx
from openpyxl import Workbook

from reglament.client.client import Client
from reglament.demo.driver import ExampleCaseDriver
from reglament.demo.environment import DemoEnvironment
from reglament.demo.people import make_valid_iin_or_bin
from reglament.examples.format import parse_local_time
from reglament.examples.loading import load_example_case
from reglament.storage.home import SAMPLE_CASE_PLAYED_MARKER_FILE, InstallationHome
from shared.tables.xlsx import XLSX_MEDIA_TYPE
from tests.benchmarks.framework import (
    DEFAULT_BASELINE_NAME,
    Metric,
    Report,
    RunOptions,
    percentile,
    record_values,
)
from tests.benchmarks.postgres import temporary_folder
from tests.benchmarks.processes import CpuMeter, start_process
from tests.benchmarks.releases import CHECKOUT, extract_release
from tests.benchmarks.usage import measure_cost, track_peak_memory

LIST_PROCEDURE = "sozak-2015/memorial-days"
BACKGROUND_PROCEDURE = "sozak-2015/hardship"
BENEFICIARY_COUNT = 50_000
HTTP_TIMEOUT_SECONDS = 1800.0
POLL_SECONDS = 0.5
IMPORT_PHASE = "import the table"
GRANT_PHASE = "grant the benefit to everyone"
PAYMENT_PHASE = "show the payment in every cabinet"
BANK_TABLE_PHASE = "download the bank's table"
PHASES = IMPORT_PHASE, GRANT_PHASE, PAYMENT_PHASE, BANK_TABLE_PHASE
MEMORY_METRIC = "peak memory of all processes"
SYLLABLES = ("ба", "ге", "ді", "жұ", "қа", "ли", "ма", "нұ", "ра", "се", "тө", "ша", "ер", "ай", "ос")


@dataclass
class ListCase:
    """The case of one list in a running demonstration. It has one method for each phase."""

    pid: int
    stage: DemoEnvironment
    driver: ExampleCaseDriver

    async def register(self) -> None:
        budget = f"/api/commission/v1/budgets/{self.stage.provider_code}/2016"
        await (await self.stage.get_client("head")).command(budget, {"amount": "1000000000.00"}, method="PUT")
        act, applicant = self.driver.example_case.acts[0], self.driver.applicant
        registration = {
            "procedure": LIST_PROCEDURE,
            "what": act.what,
            "receipt": self.driver.parse_local_time(act.at).isoformat(),
            "unit": next(iter(self.stage.published.edition.act.units)),
            "applicant": applicant.to_payload(),
            "project": applicant.project,
            "consent": True,
            "documents": [{"code": "list", "sheets": 1}],
        }
        clerk = await self.stage.get_client("clerk")
        self.driver.application = (await clerk.command("/api/intake/v1/applications", registration))["id"]

    async def import_table(self, table: bytes) -> None:
        path = f"/api/intake/v1/applications/{self.driver.application}/people"
        clerk = await self.stage.get_client("clerk")
        await clerk.command(path, files={"table": ("list.xlsx", table, XLSX_MEDIA_TYPE)})

    async def grant(self) -> None:
        """Admit and approve the list, and wait until it can be paid."""
        _, admission, approval, *_ = self.driver.example_case.acts
        await self.driver.intake.check_documents(admission)
        await self.driver.results.grant_or_refuse_application(approval)
        path = f"/api/commission/v1/applications/{self.driver.application}/commands"
        executor = await self.stage.get_client("executor")
        async with asyncio.timeout(HTTP_TIMEOUT_SECONDS):
            while not any(offer["name"] == "pay-list" and not offer["blocked"] for offer in await executor.get(path)):
                await asyncio.sleep(POLL_SECONDS)

    async def pay(self, count: int) -> None:
        path = f"/api/commission/v1/lists/{self.driver.application}/payment"
        after = await self.driver.send_confirmed_command("executor", path, {})
        assert (await self.driver.fetch_case_state(after))["people"]["paid"] == count

    async def download_bank_table(self) -> None:
        executor = await self.stage.get_client("executor")
        await executor.file(f"/api/commission/v1/lists/{self.driver.application}/pay-list.xlsx")


async def measure(scale: RunOptions) -> Report:
    count, beside = scale.pick_int(BENEFICIARY_COUNT, 500), scale.beside or DEFAULT_BASELINE_NAME
    units = {f"{phase}, {kind}": "s" for phase in PHASES for kind in ("CPU", "waiting time")} | {MEMORY_METRIC: "MB"}
    lines = [Metric(name, unit, beside=beside) for name, unit in units.items()]
    table = build_people_table(count)
    if scale.beside:
        with extract_release(scale.beside) as earlier:
            sides = (_measure_phases(release, table, count) for release in (earlier, CHECKOUT))
            (baseline, _), (values, memory) = await asyncio.gather(*sides)
        record_values(lines, baseline, is_baseline=True)
    else:
        values, memory = await _measure_phases(CHECKOUT, table, count)
    record_values(lines, values, is_baseline=False)
    durations = await _time_registrations_during_list(table, count)
    lines.append(
        Metric(
            "a registration meanwhile, p99", "ms", product_values=[1000 * percentile(durations, 0.99)], beside=beside
        )
    )
    return Report(
        "Processing a list of people while other cases continue",
        "",
        f"A new embedded installation receives the commands for a list of {count:,} people through the API. The list is "
        "a workbook with each person's IIN, name, address and bank account.",
        lines,
        [
            "The CPU time includes PostgreSQL, and the work that follows the commands in all services. Two releases run at "
            "the same time.",
            "Memory is the proportional set size, which counts shared memory once. At the peak, in MB: "
            f"{', '.join(f'{name} {megabytes}' for name, megabytes in memory.most_common())}.",
            f"The last row is from a further run, in which {len(durations)} applications were registered one after another.",
        ],
    )


async def _measure_phases(release: Path, table: bytes, count: int) -> tuple[dict[str, float], Counter[str]]:
    """Return the values of the metrics for one release, and its peak memory by process name."""
    async with start_list_case(release) as case, track_peak_memory(case.pid) as memory:
        meter = await CpuMeter.calibrate(case.pid)
        costs = {
            IMPORT_PHASE: await measure_cost(meter, case.import_table(table)),
            GRANT_PHASE: await measure_cost(meter, case.grant()),
            PAYMENT_PHASE: await measure_cost(meter, case.pay(count)),
            BANK_TABLE_PHASE: await measure_cost(meter, case.download_bank_table()),
        }
    values = {f"{phase}, CPU": cost.cpu_seconds for phase, cost in costs.items()}
    values |= {f"{phase}, waiting time": cost.wait_seconds for phase, cost in costs.items()}
    return values | {MEMORY_METRIC: memory.total()}, memory


async def _time_registrations_during_list(table: bytes, count: int) -> list[float]:
    """Process the list again while other applications are registered, and return the seconds of each registration."""
    durations = list[float]()
    async with start_list_case(CHECKOUT) as case, asyncio.TaskGroup() as tasks:
        registering = tasks.create_task(_register_continuously(await _prepare_registrations(case), durations))
        await case.import_table(table)
        await case.grant()
        await case.pay(count)
        await case.download_bank_table()
        registering.cancel()
    return durations


@asynccontextmanager
async def start_list_case(release: Path) -> AsyncIterator[ListCase]:
    """Start a new demonstration of a release, and register an application that waits for its list."""
    published, example_case = load_example_case(LIST_PROCEDURE, "granted")
    with temporary_folder() as folder:
        environment = {"REGLAMENT_HOME": str(folder), "PORT": "0"}
        async with start_process(
            "reglament", "run", "--demo", release=release, stdout=DEVNULL, **environment
        ) as process:
            while not (folder / SAMPLE_CASE_PLAYED_MARKER_FILE).exists():
                assert process.returncode is None
                await asyncio.sleep(0.05)
            url = json.loads((folder / "serving.json").read_text())["url"]
            async with httpx.AsyncClient(base_url=url, timeout=HTTP_TIMEOUT_SECONDS, trust_env=False) as http:
                stage = DemoEnvironment(
                    http, Client(http, InstallationHome.open(folder).issue_operator_token()), published
                )
                await stage.prepare_demo_data(parse_local_time(example_case.acts[0].at, stage.time_zone))
                case = ListCase(process.pid, stage, ExampleCaseDriver(stage, example_case))
                await case.register()
                yield case


async def _prepare_registrations(case: ListCase) -> Callable[[], Awaitable[str]]:
    """Return a function that registers a new application, an hour after the list's, as the clock must not go back."""
    published, example_case = load_example_case(BACKGROUND_PROCEDURE, "granted")
    registration = case.driver.example_case.acts[0]
    stage = DemoEnvironment(case.stage.http, case.stage.operator, published)
    await stage.prepare_demo_data(parse_local_time(registration.at, stage.time_zone) + timedelta(hours=1))
    return lambda: ExampleCaseDriver(stage, example_case).intake.file_application(registration)


async def _register_continuously(register: Callable[[], Awaitable[str]], durations: list[float]) -> None:
    """Register applications and record each duration, until cancelled."""
    while True:
        started_at = time.perf_counter()
        await register()
        durations.append(time.perf_counter() - started_at)
        await asyncio.sleep(0.1)


def build_people_table(count: int) -> bytes:
    """Return a workbook in which every person has another name, address and account, as in a real list."""
    book, file = Workbook(), BytesIO()
    sheet = book.worksheets[0]
    sheet.append(["ЖСН", "Аты-жөні", "Мекенжайы", "Банк шоты"])
    surnames = cycle("".join(syllables).capitalize() + "ова" for syllables in product(SYLLABLES, repeat=4))
    for index, (number, surname) in enumerate(zip(generate_iins(count), surnames, strict=False)):
        address, account = f"Шолаққорған, Абай көшесі, {index // 100 + 1}-үй, {index % 100 + 1}-пәтер", f"6010{number}"
        sheet.append(
            [number, f"{surname} Айгүл Серікқызы", address, f"KZ{98 - int(account + '203500') % 97:02d}{account}"]
        )
    book.save(file)
    return file.getvalue()


def generate_iins(count: int) -> Iterator[str]:
    """Yield IINs, 5,000 per birth year from 1940, because one birth date has too few IINs for more."""
    number = ""
    for index in range(count):
        number = make_valid_iin_or_bin(str(int(number[:11]) + 1) if index % 5000 else f"{40 + index // 5000}010130000")
        yield number
