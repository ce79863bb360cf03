"""A long chaos test of an installation with three brokers: `python -m tests.faults.torture --kills 200`.

It prints one line of JSON with the kills per process and the damage by kind, and exits with 1 if there is damage.
`--seed` repeats a run, as far as timing allows.
"""

import argparse
import asyncio
import json
import random
import signal
import sys
import tempfile
import time
from pathlib import Path
from typing import Any

from tests.faults.journal import Journal
from tests.faults.stack import StackProcess
from tests.faults.stack_chaos import (
    Operation,
    StackChaosRun,
    count_damage_by_kind,
    keep_down,
    rolling_restart,
    scale_workers,
)

LONG_RUN_KILLS = 100
"""From this many kills on, server outages last a full minute and every service is restarted."""


async def run_torture(kills: int, brokers: int, seed: int, folder: Path) -> tuple[dict[str, Any], list[str]]:
    outage_seconds = 60 if kills >= LONG_RUN_KILLS else 5
    services = () if kills >= LONG_RUN_KILLS else ("intake",)
    operations: tuple[Operation, ...] = (
        lambda stack: scale_workers(stack, "notification", 3, 1, 2),
        lambda stack: rolling_restart(stack, *services),
        lambda stack: keep_down(stack, "database", outage_seconds),
        lambda stack: keep_down(stack, "broker", outage_seconds),
    )
    with StackProcess(folder / "home", brokers) as stack, Journal(folder / "journal") as journal:
        chaos_run = StackChaosRun(stack, journal, random.Random(seed))
        await stack.wait_until_ready()
        progress_task = asyncio.ensure_future(print_progress(chaos_run))
        await chaos_run.run(kills, operations)
        progress_task.cancel()
        problems = await chaos_run.find_damage()
        await stack.run_cli("down")
        problems += [f"process {leftover.pid} is left" for leftover in await stack.find_leftover_processes()]
    summary = {
        "kills": dict(chaos_run.kills),
        "cases": len(chaos_run.cases),
        "facts": chaos_run.event_count,
        **count_damage_by_kind(problems),
    }
    return summary | {
        "longest_recovery_seconds": round(max(chaos_run.recoveries, default=0), 1),
        "seed": seed,
    }, problems


async def print_progress(chaos_run: StackChaosRun) -> None:
    """Print the run's progress to standard error every ten seconds."""
    while True:
        command_count = len(chaos_run.journal.list_commands())
        print(
            f"{sum(chaos_run.kills.values())} kills, {len(chaos_run.cases)} cases, {command_count} commands",
            file=sys.stderr,
            flush=True,
        )
        await asyncio.sleep(10)


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m tests.faults.torture")
    parser.add_argument("--kills", type=int, default=200)
    parser.add_argument("--brokers", type=int, default=3, choices=(1, 3))
    parser.add_argument("--seed", type=int, default=int(time.time()))
    arguments = parser.parse_args()
    # otherwise the stack, which has its own session, would keep running
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    with tempfile.TemporaryDirectory(prefix="torture-") as folder:
        summary, problems = asyncio.run(run_torture(arguments.kills, arguments.brokers, arguments.seed, Path(folder)))
    print("\n".join(problems), file=sys.stderr)
    print(json.dumps(summary))
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
