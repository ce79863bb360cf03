"""Measure what one piece of work costs an installation: the caller's wait, the CPU time and the peak memory."""

import asyncio
import re
import time
from collections import Counter
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager, suppress
from pathlib import Path
from typing import NamedTuple

from tests.benchmarks.processes import CpuMeter, list_process_tree, read_cpu_milliseconds

IDLE_CHECK_SECONDS = 0.5
MAX_IDLE_CPU_MILLISECONDS = 30
"""An installation is idle if it uses no more CPU time than this between two checks."""
MAX_IDLE_CHECKS = 1200
MEMORY_SAMPLE_SECONDS = 0.25


class Cost(NamedTuple):
    """How long the caller waited, and the CPU time of all processes until the work that followed was done too."""

    wait_seconds: float
    cpu_seconds: float


async def measure_cost(meter: CpuMeter, work: Awaitable[object]) -> Cost:
    """Await `work` once the installation is idle. The CPU time that it would have used anyway is not counted."""
    cpu_before, started_at = await wait_until_idle(meter.pid), time.perf_counter()
    await work
    wait_seconds = time.perf_counter() - started_at
    used = await wait_until_idle(meter.pid) - cpu_before
    idle = meter.idle_milliseconds_per_second * (time.perf_counter() - started_at)
    return Cost(wait_seconds, (used - idle) / 1000)


async def wait_until_idle(pid: int) -> float:
    """Wait until a process tree is idle, and return its CPU milliseconds so far."""
    used = read_cpu_milliseconds(pid)
    for _ in range(MAX_IDLE_CHECKS):
        await asyncio.sleep(IDLE_CHECK_SECONDS)
        before, used = used, read_cpu_milliseconds(pid)
        if used - before <= MAX_IDLE_CPU_MILLISECONDS:
            return used
    raise TimeoutError("the installation does not become idle")


@asynccontextmanager
async def track_peak_memory(
    pid: int, without: str = "", read: Callable[[int], Counter[str]] | None = None
) -> AsyncIterator[Counter[str]]:
    """Yield a counter that holds a process tree's megabytes by process name, at the moment when their sum was highest."""
    peak = Counter[str]()

    async def sample_forever() -> None:
        while True:
            sample = await asyncio.to_thread(read or read_megabytes_by_name, pid)
            del sample[without]
            if sample.total() > peak.total():
                peak.clear()
                peak.update(sample)
            await asyncio.sleep(MEMORY_SAMPLE_SECONDS)

    async with asyncio.TaskGroup() as tasks:
        sampling = tasks.create_task(sample_forever())
        yield peak
        sampling.cancel()


def read_megabytes_by_name(pid: int) -> Counter[str]:
    """Return the proportional set size (PSS), which counts a shared page once by dividing it among its processes."""
    kilobytes = Counter[str]()
    for member_pid in list_process_tree(pid):
        with suppress(OSError):  # The process has just exited.
            name = Path(f"/proc/{member_pid}/comm").read_text().strip()
            if match := re.search(r"^Pss: +(\d+)", Path(f"/proc/{member_pid}/smaps_rollup").read_text(), re.MULTILINE):
                kilobytes[name] += int(match[1])
    return Counter({name: size // 1024 for name, size in kilobytes.items()})
