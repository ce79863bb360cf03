"""Benchmark: rebuild the cabinet read model from a million events, compared with one SQL statement that groups them."""

import time
from collections.abc import Awaitable, Callable

import asyncpg

from deploy.postgres.embedded import EmbeddedPostgres
from services.notification.cabinet.projections import APPLICATION_STATE_PROJECTION
from shared.kernel.projections.projection import Projector
from shared.kernel.projections.rebuild import rebuild_read_model
from shared.kernel.store.event_store import EventStore
from shared.kernel.store.vault import KeyVault
from tests.benchmarks.framework import Goal, Metric, Report, RunOptions, run_alternating_rounds
from tests.benchmarks.postgres import server
from tests.benchmarks.seeds import load_public_template
from tests.benchmarks.town import town

GROUP_BY_CASE_SQL = (
    "create table grouped as select subject, count(*)::int as version, max(tx) as tx, max(position) as position,"
    " jsonb_agg(data::jsonb order by stream, version) as state from events where subject is not null group by subject"
)


def _make_round_runners(
    postgres: EmbeddedPostgres, store: EventStore, vault: KeyVault, events: int
) -> tuple[Callable[[], Awaitable[dict[str, float]]], Callable[[], Awaitable[dict[str, float]]]]:
    async def run_baseline() -> dict[str, float]:
        connection = await asyncpg.connect(postgres.build_database_dsn("reglament_notification"), command_timeout=600)
        await connection.execute("drop table if exists grouped")
        await connection.execute("set transaction_timeout = 0")
        started_at = time.perf_counter()
        await connection.execute(GROUP_BY_CASE_SQL)
        seconds = time.perf_counter() - started_at
        await connection.close()
        return {"rebuild": events / seconds}

    async def run_product() -> dict[str, float]:
        started_at = time.perf_counter()
        await rebuild_read_model(Projector(APPLICATION_STATE_PROJECTION, store, vault))
        return {"rebuild": events / (time.perf_counter() - started_at)}

    return run_baseline, run_product


async def measure(scale: RunOptions) -> Report:
    target_events = scale.pick_int(1_000_000, 20_000)
    line = Metric("rebuild", "events/s", Goal(0.3, 0.45))
    with server() as postgres:
        async with town(postgres) as system:
            application = await system.run_example_case()
            await system.quiet()
            store, vault = system.get_store("notification"), system.vaults["notification"]
            seed = await load_public_template(store, application)
            cases = target_events // len(seed.rows)
            await seed.insert_clones(postgres.build_database_dsn("reglament_notification"), 1, cases)
            await seed.vacuum_and_checkpoint(postgres.build_database_dsn("reglament_notification"))
            events = await store.pool.fetchval("select count(*) from events where subject is not null")
            await run_alternating_rounds(
                1 if target_events > 500_000 else scale.rounds,
                [line],
                *_make_round_runners(postgres, store, vault, events),
            )
    return Report(
        f"Rebuilding the cabinet's read model from {target_events:,} events",
        f"`{GROUP_BY_CASE_SQL}`",
        "The rebuild reads, decrypts and validates every event, calculates each case's full cabinet state, and "
        "writes it to a new table next to the live one.",
        [line],
        [f"The event store holds {cases:,} interleaved cases of {len(seed.rows)} events each."],
    )
