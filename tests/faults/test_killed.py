"""The whole system is killed at random while cases run. Nothing acknowledged is lost, duplicated, altered or stuck.

FAULTS_SEED repeats a run, as far as timing allows. FAULTS_TIMES=10 makes it ten times as long.
"""

import os
import random
import signal
import time
from pathlib import Path

import pytest

from deploy.postgres.embedded import EmbeddedPostgres
from tests.faults import damage
from tests.faults.journal import Journal
from tests.faults.outcomes import find_deviations
from tests.faults.process import SystemProcess
from tests.faults.system_chaos import SystemChaosRun, open_nodes
from tests.support.prepared_databases import copy_prepared_databases
from tests.support.variations import exhaustive_case
from tests.support.waiting import TEST_TIMEOUT_SECONDS

pytestmark = pytest.mark.server


@pytest.mark.parametrize(("mode", "rounds", "clients"), [("embedded", 1, 2), exhaustive_case("kafka", 2, 5)])
async def test_random_kills_lose_no_command_and_every_case_ends_as_expected(
    mode: str, rounds: int, clients: int, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("reglament.client.client.PATIENCE", TEST_TIMEOUT_SECONDS)
    monkeypatch.setattr("reglament.demo.scripted_case.PATIENCE", TEST_TIMEOUT_SECONDS)
    seed, started_at = int(os.environ.get("FAULTS_SEED") or time.time()), time.monotonic()
    print(f"FAULTS_SEED={seed}")
    await copy_prepared_databases(tmp_path / "home")
    with SystemProcess(tmp_path / "home", mode) as system, Journal(tmp_path / "journal") as journal:
        chaos_run = SystemChaosRun(system, journal, random.Random(seed))
        await system.wait_until_ready()
        await chaos_run.run(rounds * int(os.environ.get("FAULTS_TIMES") or 1), clients)
        assert await system.stop(signal.SIGTERM) == 0
        assert await system.find_leftover_processes() == set()
        commands = journal.list_commands()
    with EmbeddedPostgres(system.home) as postgres:
        async with open_nodes(postgres) as nodes:
            stores = {service: node.store for service, node in nodes.items()}
            problems = await damage.find_damage(stores, commands)
            problems += [line for node in nodes.values() for line in await damage.check_read_models(node)]
            problems += await find_deviations(stores, chaos_run.states)
            event_counts = await damage.count_own_events(stores)
    print(
        f"{mode}: killed {dict(chaos_run.kills)}; {len(commands)} commands, {journal.retry_count} times sent again for want"
    )
    print(f"of an answer; {len(chaos_run.states)} cases; facts {event_counts}; {time.monotonic() - started_at:.0f} s")
    assert problems == []
