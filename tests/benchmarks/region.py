"""Benchmark: a working day of a region on `reglament stack`, with the figures from which an installation is sized."""

import sys
import time
from collections import Counter
from contextlib import AsyncExitStack
from dataclasses import dataclass
from statistics import median

from shared.web.connection_capacity import raise_open_file_limit
from tests.benchmarks.framework import Metric, Report, RunOptions, percentile
from tests.benchmarks.office import fill_office
from tests.benchmarks.postgres import temporary_folder
from tests.benchmarks.region_agencies import AGENCY_COUNT, Agencies
from tests.benchmarks.region_archive import measure_table_bytes, store_copies
from tests.benchmarks.region_day import COMMAND_MIX, PAGE_MIX, WorkingDay, create_officials
from tests.benchmarks.region_stack import RunningStack, run_stack
from tests.benchmarks.region_trial import CABINET_TIMEOUT_SECONDS, PERCENTILE, Trial, run_trial, search_rates
from tests.support.webhooks import run_receiver

API_PROCESS_TITLES = {1: "one API process", 2: "two API processes"}
WARM_UP_RATE = 4


@dataclass(frozen=True)
class RegionSize:
    officials: int
    cabinets: int
    real_cases: int
    stored_cases: int
    first_rate: float
    trial_seconds: float
    max_trials: int


FULL_SIZE = RegionSize(200, 2_000, 60, 100_000, first_rate=4, trial_seconds=30, max_trials=5)
QUICK_SIZE = RegionSize(10, 20, 12, 1_000, first_rate=4, trial_seconds=5, max_trials=2)


@dataclass
class RateSearch:
    """The trials with one number of API processes. `idle` had the open connections but no requests."""

    title: str
    idle: Trial
    trials: list[Trial]
    memory_megabytes: Counter[str]

    @property
    def best(self) -> Trial | None:
        return max((trial for trial in self.trials if trial.has_passed), key=lambda trial: trial.rate, default=None)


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


async def store_ended_cases(stack: RunningStack, agencies: Agencies, case_count: int) -> None:
    """Store the copies, and check that they cause no work."""
    events_before, bytes_before = await agencies.catch_up(), stack.read_kafka_event_bytes()
    await store_copies(stack.postgres, case_count)
    # Not zero, because a real case may miss a deadline meanwhile.
    assert await agencies.catch_up() - events_before < case_count / 10, "the copies reached the agencies"
    assert stack.read_kafka_event_bytes() - bytes_before < case_count * 100, "the copies reached Kafka"


async def search_highest_rate(day: WorkingDay, agencies: Agencies, size: RegionSize, apis: int) -> RateSearch:
    await day.stack.scale_apis(apis)
    async with day.connect_everybody() as count_lost_connections:

        async def run_with_agencies(rate: float, seconds: float = size.trial_seconds) -> Trial:
            await agencies.catch_up()  # The workers have then finished with the previous trial.
            async with agencies.poll_feeds() as polls:
                trial = await run_trial(day, rate, seconds)
                lost = {
                    "feed poll failed": sum(poll.done() for poll in polls),
                    "connection lost": count_lost_connections(),
                }
            trial.errors += Counter(lost)
            return trial

        await run_with_agencies(WARM_UP_RATE * apis, size.trial_seconds / 3)
        idle = await run_with_agencies(0, size.trial_seconds / 3)
        trials = await search_rates(run_with_agencies, size.first_rate, size.max_trials)
        return RateSearch(API_PROCESS_TITLES[apis], idle, trials, day.stack.read_memory_megabytes())


def build_metrics(search: RateSearch) -> list[Metric]:
    idle_cpu, best = search.idle.cpu_milliseconds.total() / search.idle.duration_seconds, search.best
    figures = [("highest rate", "requests/s", best.rate if best else 0)]
    if best:
        commands = best.list_seconds(*COMMAND_MIX)
        requests = len(best.list_seconds(*PAGE_MIX)) + len(commands)
        figures += [
            ("a page, median", "ms", 1000 * median(best.list_seconds(*PAGE_MIX))),
            ("a page, 99th percentile", "ms", 1000 * best.page_percentile_seconds),
            ("a command, 99th percentile", "ms", 1000 * percentile(commands, PERCENTILE)),
            ("from a command to the cabinet, median", "ms", 1000 * median(best.cabinet_seconds or [0])),
            ("CPU per request", "ms", (best.cpu_milliseconds.total() - idle_cpu * best.duration_seconds) / requests),
            ("CPU of the load generator", "ms per second", best.generator_cpu_milliseconds / best.duration_seconds),
        ]
    figures += [("CPU without requests", "ms per second", idle_cpu), ("memory", "MB", search.memory_megabytes.total())]
    return [Metric(f"{search.title}: {name}", unit, product_values=[value]) for name, unit, value in figures]


def describe_search(search: RateSearch) -> list[str]:
    memory = ", ".join(f"{name} {megabytes}" for name, megabytes in search.memory_megabytes.most_common())
    notes = [
        f"Trials with {search.title}, with a page's 99th percentile: {'; '.join(map(Trial.describe, search.trials))}.",
        f"Memory with {search.title}, in MB: {memory}.",
    ]
    if best := search.best:
        total = best.cpu_milliseconds.total()
        shares = ", ".join(f"{name} {used / total:.0%}" for name, used in best.cpu_milliseconds.most_common())
        notes.append(f"Shares of the CPU time with {search.title}: {shares}.")
    return notes


def build_report(size: RegionSize, searches: list[RateSearch], disk: list[Metric]) -> Report:
    mix = ", ".join(f"{share} × {name}" for share, name in (PAGE_MIX | COMMAND_MIX).values())
    return Report(
        "A working day of a region",
        "",
        f"`reglament stack` with one broker, one worker per service and {size.stored_cases:,} ended cases of one office. "
        f"{size.officials} officials each have a live page open and work on {size.cabinets:,} running cases, whose cabinets "
        f"are open. {AGENCY_COUNT} agencies get webhooks and poll the feed every second.",
        [*(metric for search in searches for metric in build_metrics(search)), *disk],
        [
            f"Of 20 requests: {mix}. Pages come from the portal, and commands go to the API.",
            f"Requests arrive at random for {size.trial_seconds:g} s per trial, and are timed from when they were due. A trial "
            "passes if a page's 99th percentile is under a second, nothing fails, and each changed cabinet is updated within "
            f"{CABINET_TIMEOUT_SECONDS:g} s. The other figures are those of the best trial.",
            "CPU per request covers all processes, less their CPU without requests. The load generator shares their cores.",
            f"Disk per case is the growth of the compacted tables over {size.real_cases} real cases, with few scans.",
            *(note for search in searches for note in describe_search(search)),
        ],
    )


async def measure(scale: RunOptions) -> Report:
    size, searches = QUICK_SIZE if scale.quick else FULL_SIZE, []
    raise_open_file_limit()
    async with AsyncExitStack() as exits:
        receiver = await exits.enter_async_context(run_receiver())
        stack = await exits.enter_async_context(run_stack(exits.enter_context(temporary_folder()) / "home"))
        agencies = await Agencies.add(stack.operator, receiver)
        _announce(f"running {size.real_cases} real cases")
        disk = await fill_with_real_cases(stack, agencies, size.real_cases)
        _announce(f"storing {size.stored_cases:,} ended cases")
        await store_ended_cases(stack, agencies, size.stored_cases)
        _announce(f"registering {size.cabinets:,} running cases")
        day = WorkingDay(stack, await create_officials(exits, stack, size.officials))
        await day.register_cases(size.cabinets)
        for apis, title in API_PROCESS_TITLES.items():
            _announce(f"searching for the highest rate with {title}")
            searches.append(await search_highest_rate(day, agencies, size, apis))
    return build_report(size, searches, disk)
