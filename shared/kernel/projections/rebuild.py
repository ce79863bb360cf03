"""Rebuild a service's read models from the event store, in shadow tables.

A shadow table replaces the live one at the end, so readers never see a half-built read model.
"""

import asyncio
from collections.abc import AsyncIterator, Iterable, Sequence
from contextlib import asynccontextmanager, suppress

from shared.calendar.amendments import get_amendments
from shared.kernel.postgres import connections
from shared.kernel.postgres.collation import enforce_code_point_collation
from shared.kernel.postgres.pool import DbConnection
from shared.kernel.projections.full_pass import ComputedRows, run_full_pass
from shared.kernel.projections.projection import Projection, Projector, insert_rows
from shared.kernel.runtime.priority import work_without_pauses
from shared.kernel.store.event_store import EventStore, EventStorePosition
from shared.kernel.subscriptions.held_events import save_held_back_events

SELECT_PROJECTION_FINGERPRINT_SQL = "select form from views where name = $1"
TRY_REBUILD_LOCK_SQL = "select pg_try_advisory_lock(7162003, hashtext($1))"
SELECT_BUILD_PROGRESS_SQL = """select regexp_match(application_name, '^building ([0-9]+) of ([0-9]+)$')::int[]
  from pg_locks join pg_stat_activity using (pid)
  where locktype = 'advisory' and classid = 7162003 and objid = hashtext($1)::oid and datname = current_database()"""
SAVE_PROJECTION_FINGERPRINT_SQL = (
    "insert into views(name, form) values($1, $2) on conflict (name) do update set form = excluded.form"
)
SET_CHECKPOINT_SQL = (
    "insert into cursors(name, tx, position) values($1, $2, $3)"
    " on conflict (name) do update set tx = excluded.tx, position = excluded.position"
)
DELETE_HELD_BACK_EVENTS_SQL = "delete from held where reader = $1"
MOVE_HELD_BACK_EVENTS_TO_SUBSCRIPTION_SQL = "update held set reader = $1 where reader = $2"
NOT_BUILT_REASON = "NotBuilt"
"""What /ready says of a read model that is missing, or was built from another definition."""
SILENT_BUILDER_TIMEOUT = "90s"
"""PostgreSQL then releases the locks of a frozen process. It is longer than any of the builder's reads may take."""


async def ensure_read_model_built(*projectors: Projector) -> None:
    """Build each of a service's read models that is missing or has a new definition. Concurrent calls take turns."""
    if outdated := await list_outdated(projectors):  # the usual case needs no connection for the lock
        async with lock_read_models(outdated[0].store, (p.projection.name for p in outdated)) as connection:
            if outdated := await list_outdated(outdated):
                with work_without_pauses():  # The service cannot answer until then.
                    await _build_and_swap(connection, outdated)


async def rebuild_read_model(*projectors: Projector) -> int:
    """Rebuild one or more of a service's read models, and return the number of their rows."""
    async with lock_read_models(projectors[0].store, (p.projection.name for p in projectors)) as connection:
        return await _build_and_swap(connection, projectors)


async def find_build_progress(projector: Projector) -> tuple[int, int]:
    """Return the finished subjects and all subjects of the read model's running build, in any process, or zeros."""
    done, total = await projector.store.pool.fetchval(SELECT_BUILD_PROGRESS_SQL, projector.projection.name) or (0, 0)
    return done, total


async def list_outdated(projectors: Iterable[Projector]) -> list[Projector]:
    return [projector for projector in projectors if not await is_read_model_built(projector)]


async def is_read_model_built(projector: Projector) -> bool:
    """Return True if the read model's table exists and was built from the projection's current definition."""
    stored = await load_fingerprint(projector.store, projector.projection.name)
    return stored.partition("+")[0] == projector.projection.definition_fingerprint


async def has_current_amendments(projector: Projector) -> bool:
    """Return whether the read model was built with all amendments of the calendar. Until it is, it still serves."""
    return await load_fingerprint(projector.store, projector.projection.name) == format_fingerprint(projector)


async def load_fingerprint(store: EventStore, table: str) -> str:
    return await store.pool.fetchval(SELECT_PROJECTION_FINGERPRINT_SQL, table) or ""


def format_fingerprint(projector: Projector) -> str:
    count = len(get_amendments().entries)
    return projector.projection.definition_fingerprint + (f"+{count}" if count else "")


async def _build_and_swap(connection: DbConnection, projectors: Sequence[Projector]) -> int:
    fingerprints = [format_fingerprint(projector) for projector in projectors]
    head = await projectors[0].store.get_head_position()
    for projector in projectors:
        await drop_shadow_table(connection, projector.projection.name)
        await create_table(connection, projector.projection, "views_next", projector.projection.name)
    await run_full_pass(connection, projectors, write_shadow_rows)
    row_count = 0
    for projector, fingerprint in zip(projectors, fingerprints, strict=True):
        # without statistics, queries are planned as if the table were empty until autovacuum runs
        await connection.execute(f"analyze views_next.{projector.projection.name}")
        row_count += await connection.fetchval(f"select count(*) from views_next.{projector.projection.name}")
        await swap_in_shadow_table(connection, projector, fingerprint, head)
    return row_count


async def create_table(connection: DbConnection, projection: Projection, schema: str, name: str) -> None:
    await connection.execute(projection.table_ddl.format(table=f"{schema}.{name}", name=name))
    await enforce_code_point_collation(connection, schema, name)


async def drop_shadow_table(connection: DbConnection, name: str) -> None:
    await connection.execute(f"drop table if exists views_next.{name}")
    await connection.execute(DELETE_HELD_BACK_EVENTS_SQL, f"views_next.{name}")


async def write_shadow_rows(connection: DbConnection, _subjects: list[str], computed: list[ComputedRows]) -> None:
    async with connection.transaction():
        for projector, json_rows, holds in computed:
            table = f"views_next.{projector.projection.name}"
            await insert_rows(connection, table, json_rows)
            await save_held_back_events(connection, table, holds)


async def swap_in_shadow_table(
    connection: DbConnection, projector: Projector, fingerprint: str, head: EventStorePosition
) -> None:
    """The checkpoint goes back to `head`, where the build began, so the subscription replays the later events."""
    name = projector.projection.name
    totals = projector.projection.totals
    if totals:
        await connection.execute(totals.format_create_sql(name))
    async with connection.transaction():
        await connection.execute(f"drop table if exists views.{name}")
        await connection.execute(f"alter table views_next.{name} set schema views")
        if totals:
            await connection.execute(totals.format_swap_sql(name))
        await connection.execute(DELETE_HELD_BACK_EVENTS_SQL, name)
        await connection.execute(MOVE_HELD_BACK_EVENTS_TO_SUBSCRIPTION_SQL, name, f"views_next.{name}")
        await connection.execute(SAVE_PROJECTION_FINGERPRINT_SQL, name, fingerprint)
        await connection.execute(SET_CHECKPOINT_SQL, name, *head)
    projector.store.notify_commit()


@asynccontextmanager
async def lock_read_models(store: EventStore, names: Iterable[str]) -> AsyncIterator[DbConnection]:
    """Prevent concurrent builds of these read models, and yield the connection that holds the locks.

    Write only on that connection. If it is lost, another process may begin to build, and the `with` block is
    interrupted with TimeoutError.
    """
    connection = await connections.connect(store.dsn, idle_session_timeout=SILENT_BUILDER_TIMEOUT)
    try:
        for name in sorted(names):
            while not await connection.fetchval(TRY_REBUILD_LOCK_SQL, name):  # noqa: ASYNC110 - a blocking statement would time out
                await asyncio.sleep(0.1)
        async with asyncio.timeout(None) as scope:
            connection.add_termination_listener(lambda _: _trigger_timeout_now(scope))
            yield connection
    finally:
        await connection.close()


def _trigger_timeout_now(scope: asyncio.Timeout) -> None:
    with suppress(RuntimeError):  # its `with` block has already ended
        scope.reschedule(asyncio.get_running_loop().time())
