"""Any process of a multi-process installation is killed at random. Nothing acknowledged is lost, duplicated or stuck.

FAULTS_SEED repeats a run, as far as timing allows. `make torture KILLS=200` is the long version.
"""

import os
import random
import time
from pathlib import Path

import pytest

from tests.faults.journal import Journal
from tests.faults.stack import StackProcess
from tests.faults.stack_chaos import Operation, keep_down, rolling_restart, scale_workers, start_chaos_run

pytestmark = [pytest.mark.alone, pytest.mark.exhaustive]  # CI kills the embedded system, in test_killed.py

KILL_COUNT = 12
OPERATIONS: tuple[Operation, ...] = (
    lambda stack: keep_down(stack, "database", 5),
    lambda stack: scale_workers(stack, "notification", 3, 1, 2),
    lambda stack: rolling_restart(stack, "commission"),
)


async def test_random_stack_kills_lose_no_command_and_every_case_ends_as_expected(
    tmp_path: Path,
) -> None:
    seed = int(os.environ.get("FAULTS_SEED") or time.time())
    print(f"FAULTS_SEED={seed}")
    with StackProcess(tmp_path / "home") as stack, Journal(tmp_path / "journal") as journal:
        async with start_chaos_run(stack, journal, random.Random(seed)) as chaos_run:
            await chaos_run.run(KILL_COUNT, OPERATIONS)
            problems_by_area = await chaos_run.find_damage()
        print(f"killed {dict(chaos_run.kills)}, the longest recovery {max(chaos_run.recoveries):.1f} s")
        print(chaos_run.workload.count_work())
        await stack.run_cli("down")
        assert await stack.find_leftover_processes() == set()
    assert {area: problems for area, problems in problems_by_area.items() if problems} == {}
