"""Benchmark: a region's working day on a real installation with ten offices, as `reglament stack`."""

import asyncio
import os
import sys
import time
from collections import Counter
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path

from shared.web.connection_capacity import raise_open_file_limit
from tests.benchmarks.day_agencies import AGENCY_COUNT
from tests.benchmarks.day_archive import store_copies
from tests.benchmarks.day_casework import STAGES
from tests.benchmarks.day_filling import FillingSize, run_region
from tests.benchmarks.day_offices import POSTS_OF_AN_OFFICE
from tests.benchmarks.day_requests import (
    ENDED_CASE,
    OWN_CASE,
    REGISTER,
    REQUEST_KINDS,
    WAITING_CASE,
    WORK,
    RequestKind,
    WorkingDay,
)
from tests.benchmarks.day_trial import Trial, run_timed_trial, run_trial_beside, search_highest_rate
from tests.benchmarks.framework import DEFAULT_BASELINE_NAME, Metric, Report, RunOptions
from tests.benchmarks.processes import CpuMeter
from tests.benchmarks.releases import CHECKOUT, PREVIOUS_VERSION, extract_release

COST_RATE = 5.0
"""Reloads and batches make a request's cost depend on the rate, so both releases are measured at this one."""
FIRST_TRIAL_CPU_SHARE = 0.35
"""The search starts at the rate whose requests would take this share of the cores."""
MEASURED_PAGES = (WAITING_CASE, ENDED_CASE, OWN_CASE, WORK, REGISTER)


@dataclass(frozen=True)
class DaySize:
    """`rest_seconds` is a multiple of the sockets' heartbeat interval, and `cost_seconds` gives a whole set of requests.

    There is at least one cabinet for each case.
    """

    filling: FillingSize
    copies: int
    cabinets: int
    rest_seconds: float
    views_per_page: int
    cost_seconds: float


FULL_SIZE = DaySize(
    FillingSize(10, dict.fromkeys(STAGES, 6) | {"send": 30, "grant": 8, "ended": 12}, pay_lists=5, pay_list_lines=300),
    copies=20_000,
    cabinets=2_000,
    rest_seconds=40,
    views_per_page=35,
    cost_seconds=60,
)
QUICK_SIZE = DaySize(
    FillingSize(2, dict.fromkeys(STAGES, 3), pay_lists=1, pay_list_lines=10),
    copies=100,
    cabinets=60,
    rest_seconds=3,
    views_per_page=3,
    cost_seconds=8,
)


def compute_cpu_per_second(trial: Trial) -> float:
    return trial.cpu_milliseconds.total() / trial.duration_seconds


def compute_request_cpu(trial: Trial, rest: Trial) -> float:
    return (
        trial.cpu_milliseconds.total() - compute_cpu_per_second(rest) * trial.duration_seconds
    ) / trial.request_count


def _announce(stage: str) -> None:
    print(f"{time.strftime('%H:%M:%S')}   {stage}", file=sys.stderr, flush=True)


@dataclass
class DayRunner:
    """Measures one release, and keeps its figures."""

    day: WorkingDay
    size: DaySize
    count_lost_connections: Callable[[], int]
    rest: Trial = field(init=False)
    cost: Trial = field(init=False)
    megabytes: int = field(init=False)
    milliseconds_by_page: dict[str, float] = field(default_factory=dict)
    pay_runs: list[Trial] = field(default_factory=list)

    async def warm_up(self) -> None:
        for kind in REQUEST_KINDS:
            await kind.send(self.day)

    async def measure_rest(self) -> None:
        self.rest = await self._run(partial(run_timed_trial, self.day, 0, self.size.rest_seconds))

    async def measure_page(self, kind: RequestKind) -> None:
        """Open one kind of page in a row. Each case is opened for the first time."""
        meter = CpuMeter(self.day.region.stack.pid, compute_cpu_per_second(self.rest))
        async with self.day.region.agencies.poll_feeds():
            views = [partial(kind.send, self.day)] * self.size.views_per_page
            self.milliseconds_by_page[kind.title] = await meter.measure_calls(views)

    async def measure_cost(self) -> None:
        self.cost = await self._run(partial(run_timed_trial, self.day, COST_RATE, self.size.cost_seconds))
        self.megabytes = self.day.region.stack.read_memory_megabytes().total()

    async def run_pay_runs(self) -> None:
        _announce("paying")
        day, filling, payers = self.day, self.size.filling, iter(self.day.region.offices)
        spare_cpu = 1000 * (os.cpu_count() or 1) * FIRST_TRIAL_CPU_SHARE
        first_rate = spare_cpu / compute_request_cpu(self.cost, self.rest)

        async def run_beside_pay_run(rate: float) -> Trial:
            return await self._run(lambda: run_trial_beside(day, rate, day.pay(next(payers), filling.pay_list_lines)))

        self.pay_runs = await search_highest_rate(run_beside_pay_run, first_rate, filling.pay_lists)

    def list_figures(self) -> list[tuple[str, str, float]]:
        """If no trial passed, the highest rate is the lowest one tried, which is an upper bound."""
        by_rate = sorted(self.pay_runs, key=lambda trial: trial.rate)
        passed = [trial for trial in by_rate if trial.has_passed] or by_rate[:1]
        return [
            ("highest rate during a pay run", "requests/s", passed[-1].rate),
            ("CPU per request", "ms", compute_request_cpu(self.cost, self.rest)),
            ("CPU at rest", "ms/s", compute_cpu_per_second(self.rest)),
            ("memory", "MB", self.megabytes),
            *((f"CPU of {title}", "ms", used) for title, used in self.milliseconds_by_page.items()),
        ]

    def describe(self, title: str) -> list[str]:
        used = self.cost.cpu_milliseconds
        shares = ", ".join(f"{name} {share / used.total():.0%}" for name, share in used.most_common())
        verdict = "" if any(trial.has_passed for trial in self.pay_runs) else " None passed."
        return [
            f"{title}, pay runs: {'; '.join(map(Trial.describe, self.pay_runs))}.{verdict}",
            f"{title}, shares of the CPU beside {self.cost.reloads} reloads and {self.cost.errors.total()} errors: {shares}.",
        ]

    async def _run(self, run_trial: Callable[[], Awaitable[Trial]]) -> Trial:
        """Begin when the workers and the browsers have finished with the previous trial."""
        region = self.day.region
        await region.agencies.catch_up()
        while region.browsers.count_running_reloads():
            await asyncio.sleep(1)
        async with region.agencies.poll_feeds() as polls:
            trial = await run_trial()
            failed_polls = sum(poll.done() for poll in polls)
        trial.errors += Counter({"feed poll failed": failed_polls, "connection lost": self.count_lost_connections()})
        _announce(trial.describe())
        return trial


@asynccontextmanager
async def start_day(release: Path, size: DaySize) -> AsyncIterator[DayRunner]:
    _announce("starting a copy of the filled installation; the day's first run fills it")
    async with run_region(release, size.filling) as region:
        day = WorkingDay(region)
        await region.agencies.catch_up()
        _announce(f"storing {size.copies:,} ended cases")
        await store_copies(region.stack.postgres, [case.id for case in day.list_cases("ended")], size.copies)
        async with day.connect_everybody(size.cabinets) as count_lost_connections:
            yield DayRunner(day, size, count_lost_connections)


async def measure_costs(*sides: DayRunner) -> None:
    """Measure all sides at the same time, because a machine's speed drifts by more than the releases differ."""
    _announce("warming up, and measuring the rest, the pages and the cost of a request")
    pages = [partial(DayRunner.measure_page, kind=kind) for kind in MEASURED_PAGES]
    for step in (DayRunner.warm_up, DayRunner.measure_rest, *pages, DayRunner.measure_cost):
        await asyncio.gather(*map(step, sides))


async def measure(scale: RunOptions) -> Report:
    raise_open_file_limit()
    size, beside, earlier = QUICK_SIZE if scale.quick else FULL_SIZE, scale.beside or DEFAULT_BASELINE_NAME, None
    async with start_day(CHECKOUT, size) as today:
        if scale.beside:
            with extract_release(scale.beside) as release:
                async with start_day(release, size) as earlier:
                    await measure_costs(today, earlier)
                    await earlier.run_pay_runs()
        else:
            await measure_costs(today)
        await today.run_pay_runs()
    metrics = [Metric(name, unit, product_values=[value], beside=beside) for name, unit, value in today.list_figures()]
    for metric, (*_, value) in zip(metrics, earlier.list_figures() if earlier else (), strict=False):
        metric.baseline_values.append(value)
    notes = [*(earlier.describe(beside) if earlier else ()), *today.describe("Reglament")]
    return Report(
        "A working day of ten offices", "", _describe_region(size), metrics, [*_describe_method(size), *notes]
    )


def _describe_region(size: DaySize) -> str:
    filling = size.filling
    cases, officials = filling.offices * sum(filling.cases_by_stage.values()), filling.offices * len(POSTS_OF_AN_OFFICE)
    return (
        f"A real installation as `reglament stack`, with a mail server. {filling.offices} offices have "
        f"{cases:,} cases at all stages, which {PREVIOUS_VERSION} has entered, and {size.copies:,} SQL copies of the ended ones. "
        f"{officials} officials have a live page open, and applicants {size.cabinets:,} cabinets. {AGENCY_COUNT} agencies get "
        "webhooks and poll the feed every second."
    )


def _describe_method(size: DaySize) -> list[str]:
    mix = ", ".join(f"{kind.share} × {kind.title}" for kind in REQUEST_KINDS)
    return [
        f"Of {sum(kind.share for kind in REQUEST_KINDS)} requests: {mix}. Pages come from the portal, and commands use the API.",
        f"In a pay run, a list of {size.filling.pay_list_lines} imported benefits is drawn and downloaded, and a treasury reads "
        "and confirms it. It ends when the cabinets show that. Meanwhile requests arrive at random, and are timed from when they "
        "were due. A rate passes if 99 % of the pages take under a second and nothing fails. The time for messages is the "
        "longest that one took to reach an open cabinet.",
        f"CPU per request and memory are measured at {COST_RATE:g} requests a second. The CPU time is that of all processes, "
        "less what they use at rest. It includes the live pages' reloads. The load generator shares the cores.",
        "Two releases are measured at the same time, which nearly fills two cores. Only their pay runs follow each other: "
        "first the earlier release's, while the other one rests, and then today's alone.",
    ]
