"""Benchmark: an office's pages as its cases grow a hundredfold, a year's report, and a large export."""

import asyncio
import time
from asyncio.subprocess import DEVNULL
from collections import defaultdict
from collections.abc import Awaitable, Callable
from contextlib import AsyncExitStack
from dataclasses import dataclass
from functools import partial
from math import ceil
from pathlib import Path
from statistics import median

import asyncpg
import httpx

from deploy.postgres.embedded import EmbeddedPostgres
from reglament.client.client import Client
from reglament.demo.filling.office import load_demo_office
from reglament.storage.home import InstallationHome
from tests.benchmarks.case_copies import connect_to_service, multiply_cases
from tests.benchmarks.framework import Metric, Report, RunOptions
from tests.benchmarks.office_pages import OFFICE_PAGES, OPERATOR, OfficePage, list_office_pages
from tests.benchmarks.postgres import temporary_folder
from tests.benchmarks.processes import CpuMeter, start_process
from tests.benchmarks.releases import CHECKOUT
from tests.benchmarks.usage import wait_until_idle

REGISTER_API = "/api/intake/v1/register"
DEMONSTRATION_API = "/api/demonstration/v1"
FILLINGS_API = f"{DEMONSTRATION_API}/fillings"
REAL_CASE_COUNT, QUICK_REAL_CASE_COUNT = 300, 100
GROWTH_FACTOR, QUICK_GROWTH_FACTOR = 100, 5
REQUESTS_PER_ROUND = 5
PAGE_ROUND_MILLISECONDS = 500
"""A page is opened again and again for this long, because the kernel counts CPU time in steps of 10 ms."""
PLAIN_AGGREGATE_SQL = """select outcome, count(*), count(*) filter (where late_after < $4), count(*) filter (where due < $4),
  sum(sum), sum(proposed) from views.register where provider = $1 and received_on between $2 and $3 group by outcome"""
EXPORT_LIMIT_SQL = "select received_on - 1 from views.register order by received_on offset $1 limit 1"

TimedCall = Callable[[], Awaitable[object]]


@dataclass
class RunningOffice:
    """A filled demonstration in a process of its own, with a logged-in browser for each visitor of the pages."""

    pid: int
    meter: CpuMeter
    intake: asyncpg.Connection[asyncpg.Record]
    browsers: dict[str, httpx.AsyncClient]

    @property
    def head(self) -> httpx.AsyncClient:
        return self.browsers["office-head"]

    async def open_page(self, page: OfficePage) -> None:
        await request(self.browsers[page.visitor], page.address, {"sought": page.sought} if page.sought else None)

    async def measure_page(self, page: OfficePage) -> float:
        """Return the CPU milliseconds that all the installation's processes spend on one visit."""
        visit = partial(self.open_page, page)
        visit_count = ceil(PAGE_ROUND_MILLISECONDS / await time_milliseconds(visit))
        return await self.meter.measure_calls([visit] * visit_count)

    def reset_peak_memory(self) -> None:
        Path(f"/proc/{self.pid}/clear_refs").write_text("5")

    def read_memory_megabytes(self, name: str) -> float:
        lines = Path(f"/proc/{self.pid}/status").read_text().splitlines()
        return next(int(line.split()[1]) for line in lines if line.startswith(f"{name}:")) / 1024


async def request(user: httpx.AsyncClient, path: str, form: dict[str, str] | None = None) -> None:
    (await user.request("POST" if form else "GET", path, data=form, follow_redirects=True)).raise_for_status()


async def time_milliseconds(call: TimedCall) -> float:
    started_at = time.perf_counter()
    await call()
    return (time.perf_counter() - started_at) * 1000


async def time_in_turns(calls: dict[str, TimedCall], rounds: int) -> dict[str, list[float]]:
    """Return each call's median milliseconds in each round, after a round that warms up caches and query plans."""
    timings = defaultdict[str, list[float]](list)
    for _ in range(rounds + 1):
        for name, call in calls.items():
            timings[name].append(median([await time_milliseconds(call) for _ in range(REQUESTS_PER_ROUND)]))
    return {name: values[1:] for name, values in timings.items()}


async def start_demonstration(
    stack: AsyncExitStack, home: InstallationHome, release: Path = CHECKOUT
) -> tuple[int, str]:
    """Run the installation until the stack closes. Return the id of its process and its URL."""
    command, environment = ("reglament", "run", "--demo"), {"REGLAMENT_HOME": str(home.path), "PORT": "0"}
    process = await stack.enter_async_context(start_process(*command, release=release, stdout=DEVNULL, **environment))
    while not (serving := home.read_running_server_info()):
        assert process.returncode is None
        await asyncio.sleep(0.05)
    return process.pid, serving[0]


async def fill_office(operator: Client, case_count: int) -> None:
    path = f"{FILLINGS_API}/{(await operator.command(FILLINGS_API, {'cases': case_count}))['id']}"
    while (state := (await operator.get(path))["state"]) == "filling":
        await asyncio.sleep(0.5)
    assert state == "ended"


async def create_filled_home(folder: Path, case_count: int, release: Path = CHECKOUT) -> None:
    home = InstallationHome.open(folder, demonstration=True)
    home.mark_sample_case_played()
    async with AsyncExitStack() as stack:
        pid, url = await start_demonstration(stack, home, release)
        http = await stack.enter_async_context(httpx.AsyncClient(base_url=url, timeout=600))
        await fill_office(Client(http, home.issue_operator_token()), case_count)
        await wait_until_idle(pid)  # The read models may be behind.


async def open_office(stack: AsyncExitStack, folder: Path) -> RunningOffice:
    home = InstallationHome.open(folder)
    pid, url = await start_demonstration(stack, home)
    browsers = {}
    for visitor in dict.fromkeys(page.visitor for page in OFFICE_PAGES):
        browser = browsers[visitor] = await stack.enter_async_context(httpx.AsyncClient(base_url=url, timeout=600))
        if visitor == OPERATOR:
            browser.cookies["session"] = home.issue_operator_token()
        else:
            session = await browser.post(f"{DEMONSTRATION_API}/people/{visitor}/sessions")
            browser.cookies["session"] = session.raise_for_status().json()["token"]
    intake = await connect_to_service(EmbeddedPostgres(home.path), "intake")
    stack.push_async_callback(intake.close)
    return RunningOffice(pid, await CpuMeter.calibrate(pid), intake, browsers)


async def measure_growth(small: RunningOffice, large: RunningOffice, rounds: int, beside: str) -> list[Metric]:
    """Open each page in both offices by turns, after a round that warms up caches and query plans."""
    lines = []
    for page in await list_office_pages(small.intake, load_demo_office().provider):
        line = Metric(page.title, "ms", beside=beside)
        sides = [(small, line.baseline_values), (large, line.product_values)]
        for number in range(-1, rounds):
            for office, values in sides[:: 1 if number % 2 else -1]:
                milliseconds = await office.measure_page(page)
                values += [milliseconds] if number >= 0 else []
        lines.append(line)
    return lines


async def measure_report(office: RunningOffice, rounds: int) -> Metric:
    demo = load_demo_office()
    first, last = demo.last_day.replace(month=1, day=1), demo.last_day.replace(month=12, day=31)
    office.head.headers["Authorization"] = f"Bearer {office.head.cookies['session']}"
    calls: dict[str, TimedCall] = {
        "report": partial(request, office.head, f"{REGISTER_API}/report?from={first}&to={last}"),
        "sql": partial(office.intake.fetch, PLAIN_AGGREGATE_SQL, demo.provider, first, last, demo.end_time),
    }
    timings = await time_in_turns(calls, rounds)
    return Metric("a year's report", "ms", timings["sql"], timings["report"])


async def measure_export(office: RunningOffice, row_count: int) -> list[Metric]:
    """Export a tenth of the rows and then all of them, while another user asks for one row of the register."""
    probe = partial(request, office.head, f"{REGISTER_API}?limit=1&late=now")
    idle = [await time_milliseconds(probe) for _ in range(50)]
    lines = list[Metric]()
    for limit in (row_count // 10, row_count):
        filters = f"to={await office.intake.fetchval(EXPORT_LIMIT_SQL, limit)}"
        rows = (await office.head.get(f"{REGISTER_API}?limit=1&{filters}")).json()["total"]
        office.reset_peak_memory()
        before, waits = office.read_memory_megabytes("VmRSS"), list[float]()
        export = asyncio.create_task(
            time_milliseconds(partial(request, office.head, f"{REGISTER_API}/export?{filters}"))
        )
        while not export.done():
            waits.append(await time_milliseconds(probe))
        growth = office.read_memory_megabytes("VmHWM") - before
        lines += [
            Metric(f"export of {rows:,} rows", "s", product_values=[export.result() / 1000]),
            Metric(f"export of {rows:,} rows: peak memory added", "MB", product_values=[growth]),
        ]
    return [
        *lines,
        Metric("another request during the export: median", "ms", [median(idle)], [median(waits)]),
        Metric("another request during the export: slowest", "ms", [max(idle)], [max(waits)]),
    ]


async def measure(scale: RunOptions) -> Report:
    real_count = scale.pick_int(REAL_CASE_COUNT, QUICK_REAL_CASE_COUNT)
    factor = scale.pick_int(GROWTH_FACTOR, QUICK_GROWTH_FACTOR)
    with temporary_folder() as folder:
        await create_filled_home(folder / "small", real_count)
        copying = await asyncio.create_subprocess_exec("cp", "-a", folder / "small", folder / "large")  # keeps owners
        assert await copying.wait() == 0
        with EmbeddedPostgres(folder / "large") as postgres:
            await multiply_cases(postgres, factor)
        return await compare_offices(folder / "small", folder / "large", real_count, real_count * factor, scale.rounds)


async def compare_offices(
    small_home: Path, large_home: Path, small_count: int, large_count: int, rounds: int
) -> Report:
    async with AsyncExitStack() as stack:
        small, large = await open_office(stack, small_home), await open_office(stack, large_home)
        lines = await measure_growth(small, large, rounds, f"at {small_count} cases")
        lines.append(await measure_report(large, rounds))
        lines += await measure_export(large, large_count * 2 // 3)
    return Report(
        "An office with many cases",
        f"For a page, the same page with {small_count} cases. For the report, one SQL statement that counts and sums the "
        "same rows by outcome only. For a request during the export, the same request without an export.",
        f"`reglament run --demo` with {large_count:,} cases in one office: the {small_count} real ones, and their copies "
        "made in SQL with their events in every service. A page's figure is the CPU time of all processes, PostgreSQL "
        "included, less what they use when idle. The other figures are waiting times.",
        lines,
        [
            "All cases were received in one year. The second office, which has the complaints and calls, grows alike.",
            "Copies keep their original's name and state, so matches of a search and open tasks grow with the cases.",
        ],
    )
