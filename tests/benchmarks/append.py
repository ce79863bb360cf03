"""Benchmark: append one domain event and one integration event, with many concurrent writers in one process."""

import asyncio
import gc
import time
from collections.abc import Awaitable, Callable, Iterable, Mapping
from datetime import UTC, datetime
from typing import Any, cast
from uuid import UUID, uuid4

import asyncpg
from eventsourcing.domain import event

from shared.calendar.clock import SystemClock
from shared.contracts.common import PublicFact, StepDone
from shared.contracts.intake import ApplicationAdmitted
from shared.kernel.commands.aggregate import Aggregate, DomainEvent, EventRegistry
from shared.kernel.commands.unit_of_work import SYSTEM_ACTOR, ServiceDefinition, UnitOfWork
from shared.kernel.store.event_store import EventAppendBatch, EventStore
from shared.kernel.store.vault import KeyVault
from tests.benchmarks.framework import Goal, Metric, Report, RunOptions, run_alternating_rounds
from tests.benchmarks.postgres import baseline_database, create_empty_store, run_pgbench, server

MAX_EXPECTED_RATE = 40_000
"""Commands per second for which event batches are prepared in advance."""
GOAL_BY_WRITERS = {1: Goal(0.6, 0.8), 16: Goal(1.0, 1.3), 64: Goal(1.2, 1.6)}


class SampleApplication(Aggregate):
    """Minimal aggregate that each benchmark command creates."""

    class Admitted(Aggregate.Created):
        application: UUID
        step: str
        at: datetime

    @staticmethod
    def create_id(application: UUID) -> str:
        return f"application:{application}"

    @event(Admitted)
    def __init__(self, application: UUID, step: str, at: datetime) -> None:
        self.application, self.at = application, at


def publish(_: DomainEvent, aggregate: Any, __: UnitOfWork) -> Iterable[tuple[str, PublicFact]]:
    at = aggregate.at
    step = StepDone(
        step="check",
        action="check",
        paragraph="§5.2",
        outcome="admitted",
        role="executor",
        happened_at=at,
        since=at,
        due=at,
        rests_on=(aggregate.application,),
    )
    yield str(aggregate.application), ApplicationAdmitted(happened_at=at, step=step)


SERVICE = ServiceDefinition(
    "intake", EventRegistry(cast("Mapping[str, type[Any]]", {"checked": SampleApplication.Admitted})), publish
)


async def prepare_command(store: EventStore, vault: KeyVault) -> UnitOfWork:
    """Return a unit of work that admits a new application, with its domain event and integration event."""
    work = UnitOfWork(store, SERVICE, vault, await SystemClock().now(), SYSTEM_ACTOR, correlation=str(uuid4()))
    work.save_aggregate(SampleApplication(uuid4(), "check", datetime.now(UTC)))
    return work


def clone_batch(sample: EventAppendBatch) -> EventAppendBatch:
    """Return a copy of the batch with new event ids and new streams."""
    name = str(uuid4())
    rows = (row._replace(id=uuid4(), stream=f"{row.stream.partition(':')[0]}:{name}") for row in sample.rows)
    return EventAppendBatch(tuple(row._replace(subject=name) if row.subject else row for row in rows))


async def measure_rate(writers: int, seconds: float, write_one: Callable[[], Awaitable[None]]) -> float:
    """Run concurrent writers for the given time and return the commands per second."""
    deadline, done = time.perf_counter() + seconds, 0

    async def write() -> None:
        nonlocal done
        while time.perf_counter() < deadline:
            await write_one()
            done += 1

    started_at = time.perf_counter()
    await asyncio.gather(*(write() for _ in range(writers)))
    return done / (time.perf_counter() - started_at)


async def measure(scale: RunOptions) -> Report:
    prepared_lines = {n: Metric(f"{n} writers", "commands/s", goal) for n, goal in GOAL_BY_WRITERS.items()}
    full_lines = {n: Metric(f"{n} writers, including event creation", "commands/s") for n in GOAL_BY_WRITERS}
    lines, seconds = [*prepared_lines.values(), *full_lines.values()], scale.pick_float(2, 1)
    with server() as postgres:
        store = await create_empty_store(postgres, "intake")
        vault = KeyVault(cast("asyncpg.Pool[asyncpg.Record]", store.pool))
        sample = (await prepare_command(store, vault)).build_append_batch()
        payload = sum(len(row.data) + len(row.meta) for row in sample.rows)

        def make_appender() -> Callable[[], Awaitable[None]]:
            ready_events = iter([clone_batch(sample) for _ in range(int(seconds * MAX_EXPECTED_RATE))])
            gc.freeze()

            async def append() -> None:
                await store.append(next(ready_events, None) or clone_batch(sample))

            return append

        async def command() -> None:
            await (await prepare_command(store, vault)).commit()

        async def run_baseline() -> dict[str, float]:
            values = {n: await run_pgbench(postgres, n, seconds, payload) for n in GOAL_BY_WRITERS}
            return {lines[n].name: value for lines in (prepared_lines, full_lines) for n, value in values.items()}

        async def run_product() -> dict[str, float]:
            rates = {prepared_lines[n].name: await measure_rate(n, seconds, make_appender()) for n in GOAL_BY_WRITERS}
            return rates | {full_lines[n].name: await measure_rate(n, seconds, command) for n in GOAL_BY_WRITERS}

        await measure_rate(16, 1, command)
        async with baseline_database(postgres):
            await run_alternating_rounds(scale.rounds, lines, run_baseline, run_product)
        await store.close()
    return Report(
        "Append one domain event and one integration event",
        f"`pgbench -n -M prepared -c WRITERS -j 1 -T {seconds:g}` runs `insert into facts values "
        f"(gen_random_uuid()::text, 1, :data)`. The row has {payload} bytes, as much as the two events together.",
        "The event store appends two prepared events in one statement, with a version check and group commit. The "
        'rows "including event creation" also create and validate the domain event, translate it into the '
        "integration event, and add metadata and hashes.",
        lines,
        [
            "pgbench is a C program that sends prepared text. In Python, creating the events costs more than appending "
            "them.",
            "The ids of the prepared events are generated before timing starts. The baseline generates its ids while it"
            " is timed.",
        ],
    )
