"""Benchmark: time from a cold start to the first finished case, and each process's memory at that point."""

import asyncio
import json
import os
import signal
import sys
import time
from collections.abc import Iterable
from pathlib import Path
from typing import Any

from deploy.child import exit_with_parent
from tests.benchmarks.framework import Goal, Metric, Report, RunOptions
from tests.benchmarks.postgres import temporary_folder
from tests.benchmarks.processes import list_process_tree
from tests.faults.process import find_free_port

STARTUP_TIMEOUT_SECONDS = 120.0
KILOBYTES_PER_MEGABYTE = 1024.0
KAFKA_STARTUP_GOAL = Goal(15, 8, lower_is_better=True)


async def measure(scale: RunOptions) -> Report:
    """Measure with a new data folder each time. Kafka's jars and their class archive are already installed."""
    lines = [
        Metric("`run --demo`", "s"),
        Metric("`run --demo --mode kafka`", "s", KAFKA_STARTUP_GOAL),
        Metric("`stack`, then `demo --url`", "s", KAFKA_STARTUP_GOAL),
    ]
    memory: dict[str, float] = {}
    for _ in range(scale.pick_int(3, 1)):
        lines[0].product_values.append((await _measure_run_command(["run", "--demo"]))[0])
        seconds, memory = await _measure_run_command(["run", "--demo", "--mode", "kafka"])
        lines[1].product_values.append(seconds)
        seconds, stack = await _measure_stack_command()
        lines[2].product_values.append(seconds)
    return Report(
        "Cold start to the first finished case, and memory use",
        "",
        "The command runs in a new home folder. It creates and starts the servers, migrates the databases, starts "
        "the services and runs the example case `granted` through the API.",
        lines,
        [
            f"Memory (proportional set size) with all services in one process over Kafka: {_format_memory(memory)}.",
            f"Memory of the stack: {_format_memory(stack)}.",
        ],
    )


async def _measure_run_command(arguments: list[str]) -> tuple[float, dict[str, float]]:
    with temporary_folder() as folder:
        started_at, started = time.monotonic(), await _start_cli(arguments, folder)
        try:
            await _wait_until(started, lambda: (folder / "shown").exists())
            return time.monotonic() - started_at, _measure_memory(list_process_tree(started.pid))
        finally:
            started.send_signal(signal.SIGTERM)
            await started.wait()


async def _measure_stack_command() -> tuple[float, dict[str, float]]:
    with temporary_folder() as folder:
        started_at, started = time.monotonic(), await _start_cli(["stack"], folder)
        try:
            await _wait_until(started, lambda: (folder / "serving.json").exists())
            url = json.loads((folder / "serving.json").read_text())["url"]
            demo_process = await _start_cli(["demo", "--json", "--url", url], folder)
            if await demo_process.wait():
                raise RuntimeError("the case didn't come to its end")
            seconds = time.monotonic() - started_at
            ps_process = await _start_cli(["ps", "--json"], folder, stdout=asyncio.subprocess.PIPE)
            names_by_pid = {p["pid"]: p["name"] for p in json.loads((await ps_process.communicate())[0])}
            return seconds, _measure_memory(list_process_tree(started.pid), names_by_pid)
        finally:
            started.send_signal(signal.SIGTERM)
            await started.wait()


async def _start_cli(arguments: list[str], folder: Path, **options: Any) -> asyncio.subprocess.Process:
    environment = {k: v for k, v in os.environ.items() if k != "KAFKA_BOOTSTRAP"}
    environment |= {"REGLAMENT_HOME": str(folder), "PORT": str(find_free_port())}
    quiet = {"stdout": asyncio.subprocess.DEVNULL, "stderr": asyncio.subprocess.DEVNULL, **options}
    return await asyncio.create_subprocess_exec(
        str(Path(sys.executable).parent / "reglament"),
        *arguments,
        env=environment,
        preexec_fn=exit_with_parent(signal.SIGTERM),
        **quiet,
    )


async def _wait_until(started: asyncio.subprocess.Process, condition: Any) -> None:
    async with asyncio.timeout(STARTUP_TIMEOUT_SECONDS):
        while not condition():
            if started.returncode is not None:
                raise RuntimeError(f"it ended by itself with {started.returncode}")
            await asyncio.sleep(0.02)


def _measure_memory(pids: Iterable[int], names_by_pid: dict[int, str] | None = None) -> dict[str, float]:
    """Return megabytes by process name. Shared pages are divided among the processes that share them (PSS)."""
    used: dict[str, float] = {}
    for pid in pids:
        try:
            name = (names_by_pid or {}).get(pid) or Path(f"/proc/{pid}/comm").read_text().strip()
            lines = Path(f"/proc/{pid}/smaps_rollup").read_text().splitlines()
        except OSError:
            continue
        kilobytes = next((int(line.split()[1]) for line in lines if line.startswith("Pss:")), 0)
        used[name] = used.get(name, 0) + kilobytes / KILOBYTES_PER_MEGABYTE
    return used


def _format_memory(memory: dict[str, float]) -> str:
    parts = [f"{name} {megabytes:.0f} MB" for name, megabytes in sorted(memory.items(), key=lambda m: -m[1])]
    return f"{', '.join(parts)}; {sum(memory.values()):.0f} MB in all"
