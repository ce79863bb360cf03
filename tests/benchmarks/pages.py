"""Benchmark: the CPU time of an executor's case page, compared with an earlier release."""

import re
from contextlib import AsyncExitStack
from functools import partial
from pathlib import Path

import httpx

from tests.benchmarks.framework import (
    DEFAULT_BASELINE_NAME,
    Goal,
    Metric,
    Report,
    RoundRunner,
    RunOptions,
    record_values,
)
from tests.benchmarks.processes import CpuMeter
from tests.benchmarks.releases import CHECKOUT, extract_release
from tests.benchmarks.whole import Installation, start_installation

CASE_MAKER_BY_STAGE = {
    "a new case": Installation.register_case,
    "a case that awaits a sitting": Installation.admit_case,
    "a decided case": Installation.run_case,
}
PICTURE_ADDRESS_PATTERN = re.compile(r'src="(/diagrams/wide\.svg[^"]+)"')
WITHOUT_PICTURE = ", without the diagram's image"


async def start_visitor(stack: AsyncExitStack, release: Path, case_count: int) -> RoundRunner:
    """Run a release with some cases at each stage. Return a function that opens them all and gives the CPU per page."""
    pid, installation = await start_installation(stack, 4, release)
    cases = {
        stage: [await make(installation) for _ in range(case_count)] for stage, make in CASE_MAKER_BY_STAGE.items()
    }
    browser = await stack.enter_async_context(
        httpx.AsyncClient(
            base_url=installation.http.base_url, cookies={"session": installation.executor.token}, timeout=60
        )
    )

    meter = await CpuMeter.calibrate(pid)

    pictures = list[str]()

    async def open_case(case: str) -> None:
        page = (await browser.get(f"/cases/{case}")).raise_for_status()
        pictures.extend(PICTURE_ADDRESS_PATTERN.findall(page.text))

    async def load_picture(address: str) -> None:
        (await browser.get(address)).raise_for_status()

    async def open_cases() -> dict[str, float]:
        values = dict[str, float]()
        for stage, ids in cases.items():
            pictures.clear()
            page_cost = await meter.measure_calls([partial(open_case, case) for case in ids])
            assert release != CHECKOUT or len(pictures) == len(ids)
            picture_cost = await meter.measure_calls([partial(load_picture, p) for p in pictures]) if pictures else 0
            values |= {stage: page_cost + picture_cost, f"{stage}{WITHOUT_PICTURE}": page_cost}
        return values

    return open_cases


async def measure(scale: RunOptions) -> Report:
    goal = Goal(0.65, 0.4, lower_is_better=True) if scale.beside == "dd443b40" else Goal()
    beside = scale.beside or DEFAULT_BASELINE_NAME
    lines = [Metric(stage, "ms", goal, beside=beside) for stage in CASE_MAKER_BY_STAGE]
    lines += [Metric(f"{stage}{WITHOUT_PICTURE}", "ms", beside=beside) for stage in CASE_MAKER_BY_STAGE]
    async with AsyncExitStack() as stack:
        releases = [CHECKOUT, stack.enter_context(extract_release(scale.beside))] if scale.beside else [CHECKOUT]
        sides = [(release, await start_visitor(stack, release, scale.pick_int(20, 6))) for release in releases]
        for _, warm_up in sides:
            await warm_up()
        for number in range(scale.rounds):
            for release, open_cases in sides[:: 1 if number % 2 else -1]:
                record_values(lines, await open_cases(), is_baseline=release != CHECKOUT)
    return Report(
        "An official's case page",
        "",
        "An executor opens different cases of `reglament run`, one after another. The figure is the CPU time of all "
        "processes for one page, PostgreSQL included, less what they use when idle. "
        "Each release shows its whole page, and a browser loads today's diagram when the user scrolls to it.",
        lines,
    )
