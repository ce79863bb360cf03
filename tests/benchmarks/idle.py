"""An installation of many processes over Kafka for which nobody does anything."""

import asyncio
from asyncio.subprocess import DEVNULL
from contextlib import AsyncExitStack
from pathlib import Path

from tests.benchmarks.frame import FLOOR, Goal, Line, Report, Scale, note
from tests.benchmarks.postgres import home
from tests.benchmarks.processes import cpu_by_name, started
from tests.benchmarks.releases import CHECKOUT, released

MEASURE = "CPU of all processes"


async def _idle(stack: AsyncExitStack, release: Path) -> int:
    """Its first process, once everything in it is ready."""
    folder = stack.enter_context(home())
    given = {"REGLAMENT_HOME": str(folder), "PORT": "0", "DEMO": "0"}
    process = await stack.enter_async_context(started("reglament", "stack", release=release, stdout=DEVNULL, **given))
    while not (folder / "serving.json").exists():
        assert process.returncode is None
        await asyncio.sleep(0.1)
    return process.pid


async def measure(scale: Scale) -> Report:
    settled, seconds = scale.of(60, 5), scale.of(30, 5)
    line = Line(
        MEASURE, "ms per second", scale.beside_the_first(Goal(0.6, 0.3, fewer=True)), beside=scale.beside or FLOOR
    )
    async with AsyncExitStack() as stack:
        pids = [await _idle(stack, CHECKOUT)]
        if scale.beside:
            pids.append(await _idle(stack, stack.enter_context(released(scale.beside))))
        await asyncio.sleep(settled)
        for _ in range(scale.rounds):
            before = [cpu_by_name(pid) for pid in pids]
            await asyncio.sleep(seconds)
            after = [cpu_by_name(pid) for pid in pids]
            for number, (now, then) in enumerate(zip(after, before, strict=True)):
                note([line], {MEASURE: (now.total() - then.total()) / seconds}, on_floor=number > 0)
    by_name = ", ".join(f"{name} {spent / seconds:.0f}" for name, spent in (after[0] - before[0]).most_common())
    return Report(
        "An idle installation over Kafka",
        "",
        "`reglament stack` runs a new installation that is not a demo: workers, API processes, PostgreSQL and one "
        "broker.",
        [line],
        [
            f"CPU time by process in the last round, in milliseconds per second: {by_name}.",
            f"Each round lasts {seconds:g} s, and the first starts {settled:g} s after the stack is ready. The compared "
            "installations run at the same time.",
        ],
    )
