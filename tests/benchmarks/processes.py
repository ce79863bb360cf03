"""Start processes and measure the CPU time of whole process trees."""

import asyncio
import os
import re
import signal
import sys
import time
from collections import Counter
from collections.abc import AsyncIterator, Awaitable, Callable, Sequence
from contextlib import asynccontextmanager, suppress
from dataclasses import dataclass
from pathlib import Path

from deploy.child import exit_with_parent

TICKS_PER_SECOND = os.sysconf("SC_CLK_TCK")
IDLE_SAMPLE_SECONDS = 5


@asynccontextmanager
async def start_process(
    *command: str | Path, release: Path, stdout: int = asyncio.subprocess.PIPE, **environment: str
) -> AsyncIterator[asyncio.subprocess.Process]:
    """Run a program of this virtual environment with the given release's code, and stop it when the block ends."""
    inherited = {name: value for name, value in os.environ.items() if name != "KAFKA_BOOTSTRAP"}
    process = await asyncio.create_subprocess_exec(
        Path(sys.executable).parent / command[0],
        *command[1:],
        env={**inherited, "PYTHONPATH": str(release), **environment},
        stdin=asyncio.subprocess.PIPE,
        stdout=stdout,
        preexec_fn=exit_with_parent(signal.SIGTERM),
    )
    try:
        yield process
    finally:
        with suppress(ProcessLookupError):
            process.terminate()
        await process.communicate()


@dataclass(frozen=True)
class CpuMeter:
    """Measures the CPU time that calls cost a process tree, without what the tree uses anyway.

    On a busy machine a call takes long, and the polling of an idle installation would outweigh it.
    """

    pid: int
    idle_milliseconds_per_second: float

    @classmethod
    async def calibrate(cls, pid: int) -> CpuMeter:
        """Take the lower of two samples, because work that follows the last command may still run in the first."""
        samples = []
        for _ in range(2):
            before, started_at = read_cpu_milliseconds(pid), time.monotonic()
            await asyncio.sleep(IDLE_SAMPLE_SECONDS)
            samples.append((read_cpu_milliseconds(pid) - before) / (time.monotonic() - started_at))
        return cls(pid, min(samples))

    async def measure_calls(self, calls: Sequence[Callable[[], Awaitable[object]]]) -> float:
        """Make the calls one after another, and return the average CPU milliseconds of one."""
        before, started_at = read_cpu_milliseconds(self.pid), time.monotonic()
        for call in calls:
            await call()
        idle_milliseconds = self.idle_milliseconds_per_second * (time.monotonic() - started_at)
        return (read_cpu_milliseconds(self.pid) - before - idle_milliseconds) / len(calls)


def list_process_tree(pid: int) -> list[int]:
    """Return the ids of a process and all its descendants."""
    children = list[int]()
    with suppress(OSError):  # The process has just exited.
        children = [int(c) for task in Path(f"/proc/{pid}/task").glob("*/children") for c in task.read_text().split()]
    return [pid, *(p for child in children for p in list_process_tree(child))]


def read_cpu_milliseconds(pid: int) -> float:
    """Return the total CPU time of a process tree, including system time and children that have exited."""
    return sum(read_cpu_by_name(pid).values())


def read_cpu_by_name(pid: int) -> Counter[str]:
    """Return the CPU milliseconds of a process tree, by process name."""
    used = Counter[str]()
    for member_pid in list_process_tree(pid):
        with suppress(OSError):  # The process has just exited; its time now counts for its parent.
            _, name, fields = re.split(r" \((.*)\) ", Path(f"/proc/{member_pid}/stat").read_text())
            used[name] += 1000 * sum(map(int, fields.split()[11:15])) / TICKS_PER_SECOND
    return used
