"""Measure the CPU time per command across all processes, with cases run one at a time or concurrently."""

import asyncio
import time
from collections.abc import Awaitable, Callable

from tests.benchmarks.framework import Metric, RoundRunner
from tests.benchmarks.processes import read_cpu_milliseconds

CONCURRENCY_LEVELS = 1, 16
COMMANDS_PER_CASE = 9

CaseRunner = Callable[[int, int], Awaitable[float]]
"""Function that takes the concurrency and the number of cases, runs them, and returns cases per second."""


async def run_cases(case: Callable[[], Awaitable[object]], concurrency: int, count: int) -> float:
    remaining = iter(range(count))

    async def clerk() -> None:
        for _ in remaining:
            await case()

    started_at = time.perf_counter()
    await asyncio.gather(*(clerk() for _ in range(concurrency)))
    return count / (time.perf_counter() - started_at)


def make_cpu_measurer(pid: int, run: CaseRunner, count: int) -> RoundRunner:
    """Return a function that runs `count` cases and measures the rate and the CPU time of a process tree."""

    async def measure_round() -> dict[str, float]:
        values = {}
        for n in CONCURRENCY_LEVELS:
            before = read_cpu_milliseconds(pid)
            values[f"{n} at once"] = await run(n, count)
            values[_get_cost_metric_name(n)] = (read_cpu_milliseconds(pid) - before) / count / COMMANDS_PER_CASE
        return values

    return measure_round


def build_cost_metrics(beside: str) -> list[Metric]:
    """Return the CPU-per-command metric of each concurrency, compared with the named baseline or release."""
    return [Metric(_get_cost_metric_name(n), "ms", beside=beside) for n in CONCURRENCY_LEVELS]


def _get_cost_metric_name(concurrency: int) -> str:
    return f"CPU per command, all processes, {concurrency} at once"
