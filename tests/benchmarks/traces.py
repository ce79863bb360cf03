"""Benchmark: what the span store adds to a whole case."""

import asyncio
from contextlib import AsyncExitStack
from functools import partial

from tests.benchmarks.costs import CONCURRENCY_LEVELS, build_cost_metrics, make_cpu_measurer
from tests.benchmarks.framework import Goal, Metric, Report, RunOptions, record_values
from tests.benchmarks.releases import CHECKOUT
from tests.benchmarks.sample_case import BODIES
from tests.benchmarks.usage import track_peak_memory
from tests.benchmarks.whole import MEMORY_METRIC, Installation, run_cases_and_settle, start_installation

SWITCHED_OFF = "switched off"


async def _measure_round(pid: int, installation: Installation, concurrency: int, count: int) -> dict[str, float]:
    async with track_peak_memory(pid) as peak:
        values = await make_cpu_measurer(pid, partial(run_cases_and_settle, installation), count, [concurrency])()
    return {**values, MEMORY_METRIC: peak.total()}


async def measure(scale: RunOptions) -> Report:
    goal, count, bodies = Goal(1.05, lower_is_better=True), scale.pick_int(32, 16), scale.pick_int(BODIES, 8)
    lines = [*build_cost_metrics(SWITCHED_OFF, goal, goal), Metric(MEMORY_METRIC, "MB", beside=SWITCHED_OFF)]
    async with AsyncExitStack() as stack:
        sides = [
            await start_installation(stack, bodies, CHECKOUT, TRACE_STORE_HOURS="0"),
            await start_installation(stack, bodies, CHECKOUT),
        ]
        for number in range(1 + 2 * scale.rounds):
            for concurrency in CONCURRENCY_LEVELS:
                off, on = await asyncio.gather(*(_measure_round(*side, concurrency, count) for side in sides))
                if number:  # The first round warms up.
                    record_values(lines, off, is_baseline=True)
                    record_values(lines, on, is_baseline=False)
    return Report(
        "Keeping traces",
        "`reglament run` with `TRACE_STORE_HOURS=0`.",
        "`reglament run` with its span store, as by default. Both run the whole case of the first benchmark.",
        lines,
        ["Both sides run at the same time, because the machine's speed changes more between rounds than they differ."],
    )
