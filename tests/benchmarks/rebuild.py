"""Benchmark: rebuild the cabinet read model from a million events."""

import time

from services.notification.cabinet.projections import APPLICATION_STATE_PROJECTION
from shared.kernel.projections.projection import Projector
from shared.kernel.projections.rebuild import rebuild_read_model
from tests.benchmarks.framework import Metric, Report, RunOptions
from tests.benchmarks.postgres import server
from tests.benchmarks.seeds import load_public_template
from tests.benchmarks.town import town


async def measure(scale: RunOptions) -> Report:
    target_events = scale.pick_int(1_000_000, 20_000)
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
            started_at = time.perf_counter()
            await rebuild_read_model(Projector(APPLICATION_STATE_PROJECTION, store, vault))
            rate = events / (time.perf_counter() - started_at)
    return Report(
        f"Rebuilding the cabinet's read model from {target_events:,} events",
        "",
        "The rebuild reads, decrypts and validates every event, calculates each case's full cabinet state, and "
        "writes it to a new table next to the live one.",
        [Metric("rebuild", "events/s", product_values=[rate])],
        [f"The event store holds {cases:,} interleaved cases of {len(seed.rows)} events each."],
    )
