"""Benchmark: what a case costs a stack's workers, and how soon one takes over from another."""

import asyncio
import os
import signal
import time
from pathlib import Path

from deploy.postgres.embedded import EmbeddedPostgres
from reglament.client.client import Client
from reglament.stack.control import read_stack_state
from tests.benchmarks.case_copies import connect_to_service
from tests.benchmarks.framework import Metric, Report, RunOptions
from tests.benchmarks.office import fill_office
from tests.benchmarks.postgres import temporary_folder
from tests.benchmarks.processes import IDLE_SAMPLE_SECONDS, read_cpu_milliseconds
from tests.benchmarks.releases import CHECKOUT
from tests.journeys.installation import CASE_SERVICES
from tests.support.earlier_release import serve
from tests.support.waiting import eventually

COMMISSION_DUTY_COUNT = 4
"""The projections with the reactions, the journal, the reviews and the relay."""
DUTY_HOLDERS_SQL = """select array_agg(pid) from pg_locks join pg_database on pg_database.oid = database
  where locktype = 'advisory' and classid = 7162006 and datname = current_database()"""


def list_workers(home: Path, service: str) -> list[int]:
    processes = read_stack_state(home).processes
    return [one.pid for one in processes if one.pid and (one.service, one.role) == (service, "worker")]


def read_workers_cpu(home: Path) -> dict[str, float]:
    return {service: sum(map(read_cpu_milliseconds, list_workers(home, service))) for service in CASE_SERVICES}


async def measure_cases(home: Path, operator: Client, case_count: int) -> dict[str, float]:
    """Return each service's CPU milliseconds per case, without what its workers use when idle."""
    before = read_workers_cpu(home)
    started_at = time.monotonic()
    await fill_office(operator, case_count)
    await asyncio.sleep(IDLE_SAMPLE_SECONDS)  # The workers finish their batches.
    after = read_workers_cpu(home)
    samples = (time.monotonic() - started_at) / IDLE_SAMPLE_SECONDS
    await asyncio.sleep(IDLE_SAMPLE_SECONDS)
    idle = {service: used - after[service] for service, used in read_workers_cpu(home).items()}
    return {service: (after[service] - before[service] - idle[service] * samples) / case_count for service in after}


async def measure_takeover(home: Path, stop_signal: signal.Signals) -> float:
    """Stop one of commission's two workers, and return the seconds until its duties are held again.

    A killed worker is restarted, and may take some of them before the other does.
    """
    database = await connect_to_service(EmbeddedPostgres(home), "commission")

    async def find_holders_of_all_duties() -> set[int]:
        holders = await database.fetchval(DUTY_HOLDERS_SQL) or []
        return set(holders) if len(holders) == COMMISSION_DUTY_COUNT else set()

    async def are_duties_shared() -> bool:
        return len(await find_holders_of_all_duties()) == 2

    async def are_duties_taken_over() -> bool:
        return await find_holders_of_all_duties() not in (set(), before)

    await eventually(are_duties_shared)
    before = await find_holders_of_all_duties()
    pid = list_workers(home, "commission")[0]
    started_at = time.monotonic()
    os.kill(pid, stop_signal)
    try:
        await eventually(are_duties_taken_over)
        return time.monotonic() - started_at
    finally:
        if stop_signal == signal.SIGSTOP:
            os.kill(pid, signal.SIGCONT)
        await database.close()


async def measure(scale: RunOptions) -> Report:
    case_count = scale.pick_int(20, 5)
    with temporary_folder() as home:
        async with serve(CHECKOUT, home, ("stack",)) as (_, operator):
            one = await measure_cases(home, operator, case_count)
    with temporary_folder() as home:
        async with serve(CHECKOUT, home, ("stack", "--workers", "2")) as (_, operator):
            two = await measure_cases(home, operator, case_count)
            takeovers = {
                "frozen": await measure_takeover(home, signal.SIGSTOP),
                "killed": await measure_takeover(home, signal.SIGKILL),
            }
    metrics = [Metric(f"{name}: CPU per case", "ms", [one[name]], [two[name]], "one worker") for name in one]
    metrics += [
        Metric(f"takeover from a {name} worker", "s", product_values=[seconds]) for name, seconds in takeovers.items()
    ]
    return Report(
        "Two workers for each service",
        "",
        f"`reglament stack --workers 2` fills a demo's office with {case_count} cases. The CPU time is that of both workers, "
        "without PostgreSQL and Kafka.",
        metrics,
        [
            "The figures include setting the office up, and a demo never pauses to gather larger batches.",
            "A takeover ends when all subscriptions are held again. Kafka moves the partitions separately.",
        ],
    )
