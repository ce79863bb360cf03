"""Benchmark: the CPU time of the most used pages, beside a conventional page and an earlier release."""

import asyncio
import re
from collections.abc import Awaitable, Callable
from contextlib import AsyncExitStack
from functools import partial
from html import unescape
from math import ceil
from pathlib import Path
from typing import NamedTuple

import httpx
import jwt

from deploy.postgres.embedded import EmbeddedPostgres
from reglament.demo.filling.office import load_demo_office
from reglament.storage.home import InstallationHome
from tests.benchmarks import table
from tests.benchmarks.case_copies import connect_to_service
from tests.benchmarks.framework import Metric, Report, RoundRunner, RunOptions, run_alternating_rounds
from tests.benchmarks.office import DEMONSTRATION_API, create_filled_home, start_demonstration, time_milliseconds
from tests.benchmarks.office_pages import list_office_pages
from tests.benchmarks.postgres import temporary_folder
from tests.benchmarks.processes import CpuMeter, start_process
from tests.benchmarks.releases import CHECKOUT, extract_release
from tests.benchmarks.usage import wait_until_idle
from tests.benchmarks.whole import run_baseline_case

CASE_COUNT, QUICK_CASE_COUNT = 300, 30
OPENED_CASE_COUNT = 10
ROUND_MILLISECONDS = 700
"""A page is opened again and again for this long, because the kernel counts CPU time in steps of 10 ms."""
ROUND_COUNT = 15
"""On a shared host, one round's ratio varies by a quarter. The usual five rounds cannot tell 0.7 from 0.85."""
LATEST_CASES_SQL = (
    "select '/cases/' || subject from views.register where provider = $1 and (outcome = 'running') = $2"
    " order by received_at desc limit $3"
)
LOADED_AT_ONCE_PATTERN = re.compile(r'<(?:img|iframe)(?![^>]*loading="lazy")[^>]* src="(/(?!static/)[^"]+)"')
"""The parts of a page that a browser requests without scrolling or a click. It has the static files in its cache."""

Visit = Callable[[], Awaitable[object]]


class Page(NamedTuple):
    """A kind of page. `addresses` is one address, or the name of those that `find_addresses` looks up."""

    title: str
    visitor: str
    addresses: str


PAGES = (
    Page("a running case", "office-executor", "running"),
    Page("a decided case", "office-executor", "decided"),
    Page("the queue", "office-executor", "/work"),
    Page("the register", "office-head", "/cases"),
    Page("the cabinet", "office-applicant", "/"),
    Page("a sitting", "secretary", "sitting"),
    Page("a member's letters", "member-1", "/letters"),
)


async def open_page(browser: httpx.AsyncClient, address: str) -> None:
    page = (await browser.get(address)).raise_for_status()
    for part in LOADED_AT_ONCE_PATTERN.findall(page.text):
        (await browser.get(unescape(part))).raise_for_status()


async def measure_visits(meter: CpuMeter, visits: list[Visit]) -> float:
    """Return the CPU milliseconds of one visit, when all are made equally often."""
    repeats = ceil(ROUND_MILLISECONDS / len(visits) / await time_milliseconds(visits[0]))
    return await meter.measure_calls(visits * repeats)


async def find_addresses(folder: Path) -> dict[str, list[str]]:
    """Return the addresses of the latest running cases, decided cases and sitting of a running installation."""
    intake, provider = await connect_to_service(EmbeddedPostgres(folder), "intake"), load_demo_office().provider
    try:
        addresses = {
            name: [row[0] for row in await intake.fetch(LATEST_CASES_SQL, provider, is_running, OPENED_CASE_COUNT)]
            for name, is_running in (("running", True), ("decided", False))
        }
        pages = await list_office_pages(intake, provider)
        return addresses | {"sitting": [page.address for page in pages if page.address.startswith("/sittings/")][:1]}
    finally:
        await intake.close()


async def start_office(stack: AsyncExitStack, folder: Path, release: Path) -> tuple[int, dict[str, httpx.AsyncClient]]:
    """Run a filled demonstration. Return the id of its process, and a logged-in browser for each visitor."""
    pid, url = await start_demonstration(stack, InstallationHome.open(folder), release)
    await wait_until_idle(pid)  # An upgrade rebuilds read models.
    browsers = {}
    for visitor in dict.fromkeys(page.visitor for page in PAGES):
        browser = browsers[visitor] = await stack.enter_async_context(httpx.AsyncClient(base_url=url, timeout=60))
        session = await browser.post(f"{DEMONSTRATION_API}/people/{visitor}/sessions")
        browser.cookies["session"] = session.raise_for_status().json()["token"]
    return pid, browsers


async def prepare_round(
    pid: int, browsers: dict[str, httpx.AsyncClient], addresses: dict[str, list[str]]
) -> RoundRunner:
    meter = await CpuMeter.calibrate(pid)

    async def measure_page(page: Page) -> float:
        opened = addresses.get(page.addresses, [page.addresses])
        return await measure_visits(meter, [partial(open_page, browsers[page.visitor], address) for address in opened])

    async def measure_round() -> dict[str, float]:
        return {page.title: await measure_page(page) for page in PAGES}

    return measure_round


async def start_baseline(stack: AsyncExitStack, case_count: int) -> RoundRunner:
    """Run the conventional application. Its one page is the baseline of every page."""
    process = await stack.enter_async_context(start_process("python", "-m", "tests.benchmarks.table", release=CHECKOUT))
    assert process.stdout
    url = f"http://127.0.0.1:{int(await process.stdout.readline())}"
    headers = {"Authorization": f"Bearer {jwt.encode({'sub': 'executor'}, table.SECRET)}"}
    browser = await stack.enter_async_context(httpx.AsyncClient(base_url=url, headers=headers, timeout=60))
    cases = [await run_baseline_case(browser) for _ in range(case_count)]
    visits: list[Visit] = [partial(open_page, browser, f"/pages{case}") for case in cases[-OPENED_CASE_COUNT:]]
    meter = CpuMeter(process.pid, idle_milliseconds_per_second=0)

    async def measure_round() -> dict[str, float]:
        return dict.fromkeys((page.title for page in PAGES), await measure_visits(meter, visits))

    return measure_round


async def start_releases(stack: AsyncExitStack, releases: list[Path], case_count: int) -> list[RoundRunner]:
    """Let the last release fill an office, and run each release on a copy of it."""
    root = stack.enter_context(temporary_folder())
    folders = [root / str(number) for number in range(len(releases))]
    await create_filled_home(folders[-1], case_count, releases[-1])
    for folder in folders[:-1]:
        copying = await asyncio.create_subprocess_exec("cp", "-a", folders[-1], folder)  # keeps owners
        assert await copying.wait() == 0
    offices = [await start_office(stack, *pair) for pair in zip(folders, releases, strict=True)]
    addresses = await find_addresses(folders[0])
    return await asyncio.gather(*(prepare_round(*office, addresses) for office in offices))


async def measure(scale: RunOptions) -> Report:
    case_count = scale.pick_int(CASE_COUNT, QUICK_CASE_COUNT)
    lines = [Metric(page.title, "ms", beside=scale.beside) for page in PAGES if scale.beside]
    lines += [Metric(page.title, "ms") for page in PAGES]
    async with AsyncExitStack() as stack:
        releases = [CHECKOUT, stack.enter_context(extract_release(scale.beside))] if scale.beside else [CHECKOUT]
        subject, *earlier = await start_releases(stack, releases, case_count)
        floor = await start_baseline(stack, case_count)
        for warm_up in (floor, subject, *earlier):
            await warm_up()
        others = {scale.beside: earlier[0]} if earlier else {}
        await run_alternating_rounds(scale.pick_int(ROUND_COUNT, scale.rounds), lines, floor, subject, **others)
    return Report(
        "The most used pages",
        "One page of a conventional FastAPI, SQLAlchemy and Jinja application. It checks the token, runs five queries, "
        "logs the access and renders a case with its journal and a list of other cases.",
        f"`reglament run --demo` with {case_count} cases. The figure is the CPU time of all processes for one page, "
        "PostgreSQL included, less what they use when idle.",
        lines,
        [
            "A page counts with what a browser loads at once, but without static files and its stream of live updates.",
            f"The {OPENED_CASE_COUNT} latest cases of each kind are opened in turn. The queue is an executor's, the "
            "register the head's, and the sitting the secretary's.",
            *(["The earlier release fills the office, and today's upgrades a copy of it."] if scale.beside else []),
        ],
    )
