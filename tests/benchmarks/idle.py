"""Benchmark: CPU use of an idle multi-process installation with Kafka."""

import asyncio
from asyncio.subprocess import DEVNULL
from contextlib import AsyncExitStack
from pathlib import Path

from tests.benchmarks.framework import DEFAULT_BASELINE_NAME, Goal, Metric, Report, RunOptions, record_values
from tests.benchmarks.postgres import temporary_folder
from tests.benchmarks.processes import read_cpu_by_name, start_process
from tests.benchmarks.releases import CHECKOUT, extract_release

METRIC_NAME = "CPU of all processes"


async def _start_idle_stack(stack: AsyncExitStack, release: Path) -> int:
    """Start `reglament stack`, wait until it is ready, and return the supervisor's process id."""
    folder = stack.enter_context(temporary_folder())
    environment = {"REGLAMENT_HOME": str(folder), "PORT": "0", "DEMO": "0"}
    process = await stack.enter_async_context(
        start_process("reglament", "stack", release=release, stdout=DEVNULL, **environment)
    )
    while not (folder / "serving.json").exists():
        assert process.returncode is None
        await asyncio.sleep(0.1)
    return process.pid


async def measure(scale: RunOptions) -> Report:
    settle_seconds, seconds = scale.pick_float(60, 5), scale.pick_float(30, 5)
    line = Metric(
        METRIC_NAME,
        "ms per second",
        scale.goal_if_first_release(Goal(0.6, 0.3, lower_is_better=True)),
        beside=scale.beside or DEFAULT_BASELINE_NAME,
    )
    async with AsyncExitStack() as stack:
        pids = [await _start_idle_stack(stack, CHECKOUT)]
        if scale.beside:
            pids.append(await _start_idle_stack(stack, stack.enter_context(extract_release(scale.beside))))
        await asyncio.sleep(settle_seconds)
        for _ in range(scale.rounds):
            before = [read_cpu_by_name(pid) for pid in pids]
            await asyncio.sleep(seconds)
            after = [read_cpu_by_name(pid) for pid in pids]
            for number, (now, then) in enumerate(zip(after, before, strict=True)):
                record_values([line], {METRIC_NAME: (now.total() - then.total()) / seconds}, is_baseline=number > 0)
    by_name = ", ".join(f"{name} {spent / seconds:.0f}" for name, spent in (after[0] - before[0]).most_common())
    return Report(
        "An idle installation over Kafka",
        "",
        "`reglament stack` runs a new installation that is not a demo: workers, API processes, PostgreSQL and one "
        "broker.",
        [line],
        [
            f"CPU time by process in the last round, in milliseconds per second: {by_name}.",
            f"Each round lasts {seconds:g} s, and the first starts {settle_seconds:g} s after the stack is ready. The compared "
            "installations run at the same time.",
        ],
    )
