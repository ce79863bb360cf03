"""Benchmark: a working day of a region on `reglament stack`, with the figures from which an installation is sized."""

import asyncio
import os
import sys
import time
from collections import Counter, deque
from collections.abc import Callable
from contextlib import AsyncExitStack
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path
from statistics import median

from shared.kernel.runtime.cancellation import cancel_and_wait
from shared.web.connection_capacity import raise_open_file_limit
from tests.benchmarks.framework import DEFAULT_BASELINE_NAME, Goal, Metric, Report, RunOptions, percentile
from tests.benchmarks.office import fill_office
from tests.benchmarks.postgres import temporary_folder
from tests.benchmarks.region_agencies import AGENCY_COUNT, Agencies
from tests.benchmarks.region_archive import list_ended_demo_cases, measure_table_bytes, store_copies
from tests.benchmarks.region_casework import CASES_PER_SITTING, Casework
from tests.benchmarks.region_day import COMMAND_MIX, PAGE_MIX, WorkingDay, create_officials
from tests.benchmarks.region_pay_run import PayRun
from tests.benchmarks.region_stack import RunningStack, run_stack
from tests.benchmarks.region_trial import CABINET_TIMEOUT_SECONDS, PERCENTILE, RateSearch, Trial, run_trial
from tests.benchmarks.releases import CHECKOUT, build_speed_goal, extract_release
from tests.support.agencies import add_agency
from tests.support.webhooks import run_receiver

COST_RATE = 2.5
"""The rate at which the releases' CPU time is compared. Reloads and batches make a request's cost depend on the rate."""
WARM_UP_REQUEST_COUNT = 20
FIRST_TRIAL_CPU_SHARE = 0.8
DAY_RATE_SHARE = 0.75
"""A day is tried at this share of the best short trial's rate, or of the rate of a day that failed."""
HIGHEST_RATE, REQUEST_CPU, IDLE_CPU, MEMORY = "highest rate", "CPU per request", "CPU without requests", "memory"
GOALS = {
    HIGHEST_RATE: Goal(3, 7),
    REQUEST_CPU: Goal(0.45, 0.25, lower_is_better=True),
    IDLE_CPU: Goal(0.7, 0.35, lower_is_better=True),
    MEMORY: Goal(1, 0.8, lower_is_better=True),
}


@dataclass(frozen=True)
class RegionSize:
    """`idle_seconds` is a multiple of the sockets' heartbeat interval, and `cost_seconds` gives whole sets of 100 requests."""

    officials: int
    cabinets: int
    real_cases: int
    stored_cases: int
    idle_seconds: float
    cost_seconds: float
    day_seconds: float
    pay_list_lines: int
    search: RateSearch


FULL_SIZE = RegionSize(
    200, 2_000, 400, 100_000, 20, 40, 600, 1_000, RateSearch(400, 30, lowest_rate=1.5, budget_seconds=120)
)
QUICK_SIZE = RegionSize(10, 50, 12, 1_000, 3, 8, 35, 20, RateSearch(16, 3, lowest_rate=4, budget_seconds=0))


@dataclass
class MeasuredDay:
    """One release's results. `idle` had the open connections but no requests, and `cost` ran at COST_RATE."""

    idle: Trial
    cost: Trial
    memory_megabytes: Counter[str]
    trials: list[Trial] = field(default_factory=list)
    days: list[Trial] = field(default_factory=list)
    disk: list[Metric] = field(default_factory=list)

    @property
    def best(self) -> Trial | None:
        return max((trial for trial in self.days if trial.has_passed), key=lambda trial: trial.rate, default=None)

    @property
    def idle_cpu(self) -> float:
        """Milliseconds per second."""
        return self.idle.cpu_milliseconds.total() / self.idle.duration_seconds

    def compute_request_cpu(self, trial: Trial) -> float:
        return (trial.cpu_milliseconds.total() - self.idle_cpu * trial.duration_seconds) / trial.request_count


def _announce(stage: str) -> None:
    print(f"{time.strftime('%H:%M:%S')}   {stage}", file=sys.stderr, flush=True)


async def fill_with_real_cases(stack: RunningStack, agencies: Agencies, case_count: int) -> list[Metric]:
    """Fill the demonstration's office, and return the disk space that one of its cases takes."""
    before, kafka_before = await measure_table_bytes(stack.postgres), stack.read_kafka_event_bytes()
    await fill_office(stack.operator, case_count)
    await agencies.catch_up()
    added = await measure_table_bytes(stack.postgres) - before
    parts = {
        "events and read models": added["records"],
        "documents": added["documents"],
        "Kafka, per replica": stack.read_kafka_event_bytes() - kafka_before,
    }
    return [
        Metric(f"disk per case: {name}", "KB", product_values=[size / case_count / 1000])
        for name, size in parts.items()
    ]


async def store_ended_cases(stack: RunningStack, agencies: Agencies, case_count: int) -> list[str]:
    """Store the copies, check that they cause no work, and return their originals."""
    events_before, bytes_before = await agencies.catch_up(), stack.read_kafka_event_bytes()
    originals = await list_ended_demo_cases(stack.postgres)
    await store_copies(stack.postgres, originals, case_count)
    # Not zero, because a real case may miss a deadline meanwhile.
    assert await agencies.catch_up() - events_before < case_count / 10, "the copies reached the agencies"
    assert stack.read_kafka_event_bytes() - bytes_before < case_count * 100, "the copies reached Kafka"
    return originals


@dataclass
class TrialRunner:
    day: WorkingDay
    agencies: Agencies
    pay_run: PayRun
    count_lost_connections: Callable[[], int]

    async def run(self, rate: float, seconds: float, *, ends_at_failure: bool = False) -> Trial:
        await self.agencies.catch_up()  # The workers have then finished with the previous trial.
        await self.day.wait_for_reloads()
        async with self.agencies.poll_feeds() as polls:
            trial = await run_trial(self.day, rate, seconds, ends_at_failure=ends_at_failure)
            lost = {
                "feed poll failed": sum(poll.done() for poll in polls),
                "connection lost": self.count_lost_connections(),
            }
        trial.errors += Counter(lost)
        return trial

    async def run_days(self, rate: float, size: RegionSize) -> list[Trial]:
        """Lower the rate until a whole day passes. The pay run comes early, so that a day which it spoils ends soon."""
        days = list[Trial]()
        while not days or (not days[-1].has_passed and rate >= size.search.lowest_rate):
            await self.pay_run.import_recipients()
            await self.agencies.catch_up()
            paying = asyncio.create_task(self.pay_run.pay_after(size.day_seconds / 20))
            days.append(await self.run(rate, size.day_seconds, ends_at_failure=True))
            _announce(days[-1].describe())
            days[-1].pay_run_seconds = await paying
            rate *= DAY_RATE_SHARE
        return days

    async def measure(self, size: RegionSize) -> MeasuredDay:
        _announce("measuring the CPU time without requests, and per request")
        # First, because reloads follow a change for some time. Twice, because a vacuum may follow the filling.
        idle = min(
            [await self.run(0, size.idle_seconds) for _ in range(2)], key=lambda trial: trial.cpu_milliseconds.total()
        )
        await self.run(COST_RATE, WARM_UP_REQUEST_COUNT / COST_RATE)
        cost = await self.run(COST_RATE, size.cost_seconds)
        measured = MeasuredDay(idle, cost, self.day.stack.read_memory_megabytes())
        _announce("searching for the highest rate")
        spare_cpu = 1000 * (os.cpu_count() or 1) * FIRST_TRIAL_CPU_SHARE - measured.idle_cpu
        first_rate = spare_cpu / measured.compute_request_cpu(measured.cost)
        measured.trials = await size.search.run(partial(self.run, ends_at_failure=True), first_rate)
        _announce("running whole days")
        peak = max((trial.rate for trial in measured.trials if trial.has_passed), default=size.search.lowest_rate)
        measured.days = await self.run_days(peak * DAY_RATE_SHARE, size)
        return measured


async def run_working_day(day: WorkingDay, agencies: Agencies, size: RegionSize) -> MeasuredDay:
    treasury = await add_agency(day.stack.operator, "pay", procedures=[day.casework.office.procedure])
    pay_run = PayRun(day.casework, treasury, size.pay_list_lines)
    async with day.connect_everybody() as count_lost_connections, asyncio.TaskGroup() as tasks:
        await day.casework.stock_every_step()
        await day.upload_scan()
        sittings = tasks.create_task(day.casework.hold_sittings())
        measured = await TrialRunner(day, agencies, pay_run, count_lost_connections).measure(size)
        await cancel_and_wait(sittings)
    return measured


async def measure_release(release: Path, size: RegionSize) -> MeasuredDay:
    async with AsyncExitStack() as exits:
        receiver = await exits.enter_async_context(run_receiver())
        stack = await exits.enter_async_context(run_stack(exits.enter_context(temporary_folder()) / "home", release))
        agencies = await Agencies.add(stack.operator, receiver)
        _announce(f"running {size.real_cases} real cases")
        disk = await fill_with_real_cases(stack, agencies, size.real_cases)
        _announce(f"storing {size.stored_cases:,} ended cases")
        ended = await store_ended_cases(stack, agencies, size.stored_cases)
        _announce(f"registering {size.cabinets:,} running cases")
        casework = Casework(stack.operator, await create_officials(exits, stack, size.officials))
        day = WorkingDay(stack, casework, deque(ended))
        await day.register_cases(size.cabinets)
        measured = await run_working_day(day, agencies, size)
        measured.disk = disk
        return measured


def list_compared_figures(day: MeasuredDay) -> list[tuple[str, str, float]]:
    """If no day passed, the highest rate is the lowest one tried, which is an upper bound."""
    return [
        (HIGHEST_RATE, "requests/s", day.best.rate if day.best else min(trial.rate for trial in day.days)),
        (REQUEST_CPU, "ms", day.compute_request_cpu(day.cost)),
        (IDLE_CPU, "ms per second", day.idle_cpu),
        (MEMORY, "MB", day.memory_megabytes.total()),
        *((metric.name, metric.unit, metric.value) for metric in day.disk),
    ]


def build_metrics(today: MeasuredDay, earlier: MeasuredDay | None, beside: str) -> list[Metric]:
    metrics = [
        Metric(
            name, unit, build_speed_goal(beside, GOALS.get(name, Goal())), [], [value], beside or DEFAULT_BASELINE_NAME
        )
        for name, unit, value in list_compared_figures(today)
    ]
    if earlier:
        for metric, (*_, value) in zip(metrics, list_compared_figures(earlier), strict=True):
            metric.baseline_values.append(value)
    if passed := [trial.rate for trial in today.trials if trial.has_passed]:
        metrics.append(
            Metric("highest rate of a short trial, without a pay run", "requests/s", product_values=[max(passed)])
        )
    if best := today.best:
        figures = [
            ("a page, median", "ms", 1000 * median(best.list_seconds(*PAGE_MIX))),
            ("a page, 99th percentile", "ms", 1000 * best.page_percentile_seconds),
            (
                "a command or a file, 99th percentile",
                "ms",
                1000 * percentile(best.list_seconds(*COMMAND_MIX), PERCENTILE),
            ),
            ("from a command to the cabinet, median", "ms", 1000 * median(best.cabinet_seconds or [0])),
            ("from a command to the cabinet, longest", "s", max(best.cabinet_seconds, default=0)),
            ("the pay run", "s", best.pay_run_seconds or 0),
            (REQUEST_CPU, "ms", today.compute_request_cpu(best)),
            ("CPU of the load generator", "ms per second", best.generator_cpu_milliseconds / best.duration_seconds),
        ]
        metrics += [Metric(f"at the highest rate: {name}", unit, product_values=[n]) for name, unit, n in figures]
    return metrics


def describe_day(title: str, day: MeasuredDay) -> list[str]:
    def describe_shares(trial: Trial) -> str:
        used = trial.cpu_milliseconds
        return ", ".join(f"{name} {share / used.total():.0%}" for name, share in used.most_common())

    memory = ", ".join(f"{name} {megabytes}" for name, megabytes in day.memory_megabytes.most_common())
    verdict = "" if day.best else " None passed, so the highest rate is below the one in the table."
    return [
        f"{title}, slow pages in each short trial: {'; '.join(map(Trial.describe, day.trials))}.",
        f"{title}, slow pages in each day: {'; '.join(map(Trial.describe, day.days))}.{verdict}",
        f"{title}, slow pages at {day.cost.describe()}. Browsers reloaded {day.cost.reloads} more pages. "
        f"Shares of the CPU time: {describe_shares(day.cost)}.",
        f"{title}, shares of the CPU time without requests: {describe_shares(day.idle)}.",
        f"{title}, memory in MB: {memory}.",
    ]


def build_report(size: RegionSize, today: MeasuredDay, earlier: MeasuredDay | None, beside: str) -> Report:
    mix = ", ".join(f"{share} × {name}" for share, name in (PAGE_MIX | COMMAND_MIX).values())
    return Report(
        "A working day of a region",
        "",
        "`reglament stack` with one broker and one process of each kind. "
        f"{size.officials} officials each have a live page open and work on {size.cabinets:,} running cases, whose cabinets "
        f"are open. {AGENCY_COUNT} agencies get webhooks and poll the feed every second.",
        build_metrics(today, earlier, beside),
        [
            f"The demo plays {size.real_cases} cases of one office through the API. The granted and refused ones are opened in "
            f"turn. {size.stored_cases:,} SQL copies of them fill the lists and indexes, but cannot be opened.",
            f"The highest rate is that of a day of {size.day_seconds / 60:.0f} minutes. Beside its requests, a commission sits "
            f"on every {CASES_PER_SITTING} cases, and a pay list of {size.pay_list_lines:,} imported benefits is drawn, "
            "downloaded, and read and confirmed by a treasury. Nothing is signed with EDS.",
            f"Of 100 requests: {mix}. Pages come from the portal, and commands go to the API.",
            "Browsers also reload a live page after each change that the portal announces. A fifth of the officials are "
            "clerks, who watch one queue and take their steps from its top. Nobody waits for these reloads, so "
            "they are not timed and do not count as requests, but their CPU time is included.",
            f"Requests arrive at random, and are timed from when they were due. A trial has at least {size.search.min_pages} "
            "pages. It passes if 99 % of them take under a second, nothing fails, and each changed cabinet is updated within "
            f"{CABINET_TIMEOUT_SECONDS:g} s. It ends as soon as it has failed.",
            f"CPU per request and memory are measured at {COST_RATE:g} requests a second. The CPU time is that of all "
            "processes, less what they use without requests. The load generator shares their cores.",
            f"Disk per case is the growth of the compacted tables over {size.real_cases} real cases, with few scans.",
            *(["The releases run one after the other, because even an idle stack takes CPU time."] if earlier else []),
            *describe_day("Reglament", today),
            *(describe_day(beside, earlier) if earlier else []),
        ],
    )


async def measure(scale: RunOptions) -> Report:
    size, earlier = QUICK_SIZE if scale.quick else FULL_SIZE, None
    raise_open_file_limit()
    today = await measure_release(CHECKOUT, size)
    if scale.beside:
        _announce(f"starting {scale.beside}")
        with extract_release(scale.beside) as release:
            earlier = await measure_release(release, size)
    return build_report(size, today, earlier, scale.beside)
