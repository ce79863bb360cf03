"""Benchmark: sustained event throughput from one service's store via Kafka to another's, with and without reactions."""

import asyncio
import time
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass

import asyncpg

from shared.kernel.store.event_store import EventStore
from shared.transport.cluster import KafkaCluster, create_topics
from tests.benchmarks.framework import Goal, Metric, Report, RunOptions, record_values
from tests.benchmarks.kafka import create_topic, measure_consumer_rate, measure_producer_rate, temporary_broker
from tests.benchmarks.postgres import baseline_database, server
from tests.benchmarks.seeds import CaseTemplate, load_public_template
from tests.benchmarks.serve import start_server_process
from tests.benchmarks.town import InProcessSystem, town

HEADER_BYTES = 300
"""Size of a Kafka record's CloudEvents headers, in addition to the event's data and metadata."""
AVERAGE_EVENT_SIZE_SQL = (
    "select avg(length(data) + length(meta))::int from events where subject is not null and origin is null"
)
COUNT_COPIES_SQL = "select count(*) from events where origin = $1"
COUNT_OWN_EVENTS_SQL = "select count(*) from events where origin is null"
BASELINE_COPY_SQL = "copy facts from stdin"


@dataclass
class EventRoute:
    """The route of events from a source service to a subscriber. `last` is the number of the last seeded case."""

    town: InProcessSystem
    source: str
    reader: str
    seed: CaseTemplate
    reaction_events: int
    """Number of domain and integration events that the subscriber's reactions write per case."""
    last: int = 0

    async def measure_throughput(self, cases: int) -> float:
        """Seed cases and return events per second, from their commit until all have arrived and been reacted to."""
        dsn = self.town.postgres.build_database_dsn(f"reglament_{self.source}")
        copies_before, own_before, position = (
            await self._count_copies(),
            await self._count_own_events(),
            (await self.store.get_head_position()).position,
        )
        await self.seed.insert_clones(dsn, self.last + 1, self.last + cases)
        started_at, events = time.perf_counter(), cases * len(self.seed.rows)
        self.last += cases
        # Polling the head is cheaper than counting.
        while (await self.store.get_head_position()).position < position + events + cases * self.reaction_events:
            await asyncio.sleep(0.05)
        while (
            await self._count_copies() < copies_before + events
            or await self._count_own_events() < own_before + cases * self.reaction_events
        ):
            await asyncio.sleep(0.1)
        return events / (time.perf_counter() - started_at)

    @property
    def store(self) -> EventStore:
        return self.town.get_store(self.reader)

    async def _count_copies(self) -> int:
        return int(await self.store.pool.fetchval(COUNT_COPIES_SQL, self.source))

    async def _count_own_events(self) -> int:
        return int(await self.store.pool.fetchval(COUNT_OWN_EVENTS_SQL)) if self.reaction_events else 0


async def measure(scale: RunOptions) -> Report:
    copied = Metric("copied", "events/s", Goal(0.3, 0.6))
    reacted = Metric("with a reaction each", "events/s", Goal(0.15, 0.4))
    size, events = await _measure_route(scale, copied, "commission", "intake", cases=scale.pick_int(5000, 500))
    await _measure_route(scale, reacted, "intake", "notification", cases=scale.pick_int(2000, 200), reaction_events=2)
    return Report(
        "Delivering events to another service through Kafka",
        f"Three tools run one after another, and their times are added: `ProducerPerformance --record-size {size} "
        f"--throughput -1 acks=all`, `ConsumerPerformance` on the same topic, and `{BASELINE_COPY_SQL}` with as many rows of "
        f"{size} bytes in one transaction.",
        "One process runs the outbox relay while another receives, validates and stores the events. The time runs "
        f'from the commit until the last event is stored. The row "copied" sends the commission\'s {events} events of '
        'each case to intake. The row "with a reaction each" sends registrations and admissions to notification, '
        "which loads each case and writes two events to notify the applicant.",
        [copied, reacted],
    )


async def _measure_route(
    scale: RunOptions, line: Metric, source: str, reader: str, *, cases: int, reaction_events: int = 0
) -> tuple[int, int]:
    """Measure one route on fresh stores and a fresh broker. Return the record size and the events per case."""
    with server() as postgres, temporary_broker() as kafka:
        await create_topics(KafkaCluster(kafka.bootstrap_servers))
        async with town(postgres) as system, baseline_database(postgres) as dsn:
            application = await system.run_example_case()
            await system.quiet()
            seed = await load_public_template(system.get_store(source), application, owner=source)
            size = int(await system.get_store(source).pool.fetchval(AVERAGE_EVENT_SIZE_SQL)) + HEADER_BYTES
            route = EventRoute(system, source, reader, seed, reaction_events)
            async with _run_relay_and_consumer(route, kafka.bootstrap_servers):
                await route.measure_throughput(100)
                for _ in range(scale.rounds):
                    floor = await _measure_baseline(kafka.bootstrap_servers, dsn, size, scale.pick_int(60_000, 6000))
                    record_values([line], {line.name: floor}, is_baseline=True)
                    record_values([line], {line.name: await route.measure_throughput(cases)}, is_baseline=False)
            return size, len(seed.rows)


@asynccontextmanager
async def _run_relay_and_consumer(route: EventRoute, bootstrap: str) -> AsyncIterator[None]:
    home = str(route.town.postgres.home)
    reading = {"service": route.reader, "reacting": bool(route.reaction_events)}
    async with (
        start_server_process("relaying", service=route.source, home=home, bootstrap=bootstrap),
        start_server_process("receiving", home=home, bootstrap=bootstrap, **reading),
    ):
        yield


async def _measure_baseline(bootstrap: str, dsn: str, size: int, records: int) -> float:
    name = f"floor-{time.monotonic_ns()}"
    await create_topic(bootstrap, name)
    sending = records / await measure_producer_rate(bootstrap, name, records, size)
    fetching = records / await measure_consumer_rate(bootstrap, name, records)
    return records / (sending + fetching + await _time_bulk_copy(dsn, size, records))


async def _time_bulk_copy(dsn: str, size: int, records: int) -> float:
    """Return the seconds that PostgreSQL's COPY needs for this many rows."""
    rows = [(f"{time.monotonic_ns()}:{n}", 1, "x" * size) for n in range(records)]
    connection = await asyncpg.connect(dsn)
    started_at = time.perf_counter()
    await connection.copy_records_to_table("facts", records=rows)
    seconds = time.perf_counter() - started_at
    await connection.close()
    return seconds
