"""Compare the memory of a stack's processes with their containers' limits in docker-compose.yml."""

import asyncio
import re
from collections import Counter
from contextlib import suppress
from pathlib import Path

import yaml

from reglament.stack.compose import COMPOSE_FILE
from reglament.stack.control import StackNotRunning, read_stack_state
from tests.benchmarks.processes import list_process_tree

SAMPLE_SECONDS = 0.3
MEBIBYTES_BY_UNIT = {"M": 1, "G": 1024}


def read_memory_limits() -> dict[str, int]:
    """Return each Compose service's limit in MiB."""
    services = yaml.safe_load(COMPOSE_FILE.read_text())["services"]
    limits = {name: service["deploy"]["resources"]["limits"]["memory"] for name, service in services.items()}
    return {name: int(limit[:-1]) * MEBIBYTES_BY_UNIT[limit[-1]] for name, limit in limits.items()}


async def record_peak_memory(home: Path, peaks: Counter[str]) -> None:
    """Keep the highest MiB of each Compose service in `peaks`, whenever a stack runs in `home`."""
    while True:
        with suppress(StackNotRunning):
            for process in read_stack_state(home).processes:
                if process.pid:
                    peaks |= {re.sub(r"-\d+$", "", process.name): _measure_kibibytes(process.pid) // 1024}
        await asyncio.sleep(SAMPLE_SECONDS)


def _measure_kibibytes(pid: int) -> int:
    """Count the children and the temporary files too, because a container's /tmp is in memory.

    The kernel's high-water mark catches the process's own peaks between two samples.
    """
    children = sum(_read_status(child, "RssAnon") for child in list_process_tree(pid)[1:])
    files = 0
    with suppress(OSError):
        for descriptor in Path(f"/proc/{pid}/fd").iterdir():
            with suppress(OSError):
                file = descriptor.stat()
                files += 0 if file.st_nlink else file.st_size // 1024
    return max(_read_status(pid, "VmHWM"), _read_status(pid, "VmRSS") + children + files)


def _read_status(pid: int, name: str) -> int:
    with suppress(OSError):  # The process has just exited.
        if match := re.search(rf"{name}:\s+(\d+)", Path(f"/proc/{pid}/status").read_text()):
            return int(match[1])
    return 0
