"""A long chaos test of an installation with three brokers: `python -m tests.faults.torture --kills 200`.

It prints one line of JSON with the kills per process, the work that was done, and the damage by area and kind. If there
is damage, it exits with 1 and keeps its folder, with the databases, the logs and the clients' journal. `--seed` repeats
a run, as far as timing allows.
"""

import argparse
import asyncio
import json
import random
import shutil
import signal
import sys
import tempfile
import time
from pathlib import Path
from typing import Any

from tests.faults.damage import count_damage_by_kind
from tests.faults.journal import Journal
from tests.faults.stack import StackProcess
from tests.faults.stack_chaos import (
    MAX_SECONDS_BETWEEN_KILLS,
    Operation,
    StackChaosRun,
    keep_down,
    rolling_restart,
    scale_workers,
    start_chaos_run,
)
from tests.support.waiting import run_in_background

LONG_RUN_KILLS = 100
"""From this many kills on, server outages last a full minute and every service is restarted."""
MAX_SECONDS_BESIDE_KILLS = 1800
"""How long a run may take beside the killing itself: to start, to finish its cases and to check them."""


def list_operations(kills: int) -> tuple[Operation, ...]:
    outage_seconds = 60 if kills >= LONG_RUN_KILLS else 5
    services = () if kills >= LONG_RUN_KILLS else ("intake",)
    return (
        lambda stack: scale_workers(stack, "notification", 3, 1, 2),
        lambda stack: rolling_restart(stack, *services),
        lambda stack: keep_down(stack, "database", outage_seconds),
        lambda stack: keep_down(stack, "broker", outage_seconds),
    )


async def run_torture(
    kills: int, commands_per_kill: int, brokers: int, seed: int, folder: Path
) -> tuple[dict[str, Any], list[str]]:
    started_at = time.monotonic()
    with StackProcess(folder / "home", brokers) as stack, Journal(folder / "journal") as journal:
        async with (
            asyncio.timeout(kills * MAX_SECONDS_BETWEEN_KILLS + MAX_SECONDS_BESIDE_KILLS),
            start_chaos_run(stack, journal, random.Random(seed)) as chaos_run,
            run_in_background(print_progress(chaos_run, started_at)),
        ):
            await chaos_run.run(kills, list_operations(kills), commands_per_kill)
            problems_by_area = await chaos_run.find_damage()
        await stack.run_cli("down")
        problems_by_area["processes"] += [
            f"process {left.pid} is left" for left in await stack.find_leftover_processes()
        ]
    problems = [line for lines in problems_by_area.values() for line in lines]
    return {
        "kills": dict(chaos_run.kills),
        "total_kills": chaos_run.kills.total(),
        **chaos_run.workload.count_work(),
        "facts": chaos_run.event_count,
        **count_damage_by_kind(problems),
        "damage_by_area": {area: count_damage_by_kind(lines) for area, lines in problems_by_area.items()},
        "longest_recovery_seconds": round(max(chaos_run.recoveries, default=0), 1),
        "seconds": round(time.monotonic() - started_at),
        "seed": seed,
    }, problems


async def print_progress(chaos_run: StackChaosRun, started_at: float) -> None:
    """Print the run's progress to standard error every ten seconds."""
    while True:
        work = chaos_run.workload.count_work()
        counts = ", ".join(f"{work[name]} {name}" for name in ("commands", "cases", "pay_lists", "webhook_events"))
        seconds = time.monotonic() - started_at
        print(f"{seconds:.0f} s: {chaos_run.kills.total()} kills, {counts}", file=sys.stderr, flush=True)
        await asyncio.sleep(10)


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m tests.faults.torture")
    parser.add_argument("--kills", type=int, default=200)
    parser.add_argument(
        "--commands-per-kill", type=int, default=10, help="fewer make the run shorter and its work less"
    )
    parser.add_argument("--brokers", type=int, default=3, choices=(1, 3))
    parser.add_argument("--seed", type=int, default=int(time.time()))
    arguments = parser.parse_args()
    # otherwise the stack, which has its own session, would keep running
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    folder = Path(tempfile.mkdtemp(prefix="torture-"))
    print(f"Seed {arguments.seed}. Unless the run ends without damage, {folder} is kept.", file=sys.stderr)
    summary, problems = asyncio.run(run_torture(**vars(arguments), folder=folder))
    if problems:
        (folder / "damage.txt").write_text("\n".join([*problems, json.dumps(summary), ""]))
        print(*problems, f"The databases and logs are in {folder}.", sep="\n", file=sys.stderr)
    else:
        shutil.rmtree(folder)
    print(json.dumps(summary))
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
