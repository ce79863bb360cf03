"""Builds a new release's read models while the old release serves, and swaps them in at the next start.

The tables are `views.prepared_NAME`: no release backs that schema up, and the old one needs `views_next` for its own
rebuilds. A finished table's fingerprint is stored beside the live ones, so whatever invalidates those, such as a restore
or a migration, invalidates it too. The triggers of `PREPARATION_MIGRATION` apply erasures and the expiry.
"""

import asyncio
from collections.abc import Sequence
from contextlib import suppress
from datetime import timedelta

from asyncpg import SyntaxOrAccessError

from shared.kernel.migrate import KERNEL_MIGRATIONS_DIR
from shared.kernel.postgres.pool import DbConnection
from shared.kernel.projections import rebuild
from shared.kernel.projections.full_pass import (
    ComputedRows,
    compute_chunk,
    group_by_subject_kind,
    run_full_pass,
    split_into_chunks,
)
from shared.kernel.projections.projection import Projector, insert_rows
from shared.kernel.projections.runner import run_projections
from shared.kernel.runtime.cancellation import run_until_first_coroutine_ends
from shared.kernel.store.event_store import EventStore, EventStorePosition
from shared.kernel.subscriptions.subscription import get_or_create_checkpoint
from shared.progress import track_progress
from shared.telemetry.log import log

PREPARATION_MIGRATION = KERNEL_MIGRATIONS_DIR / "0012_prepared_read_models.sql"
PREPARATION_LIFETIME = timedelta(hours=48)
PREPARATION_LOCK = "preparation"
CATCHING_UP_MARK = "catching up"
TABLE_PREFIX = "prepared_"
CATCH_UP_POLL_SECONDS = 0.05
CREATE_TABLES_SQL = """create table views.preparation(
  name text primary key, person_column text, tx xid8 not null, position bigint not null, expires_at timestamptz not null
);
create table views.preparation_erased(person uuid not null);
create table views.preparation_pending(name text not null, subject text not null)"""
"""A pending subject has no rows, because it was erased, failed or waits for an event. The next start computes it."""
HAS_PREPARATION_SQL = "select to_regclass('views.preparation') is not null"
DISCARD_SQL = "select discard_preparation()"
REGISTER_SQL = "insert into views.preparation values ($1, $2, $3, $4, now() + $5)"
UNREGISTER_SQL = "delete from views.preparation where name = $1 returning tx, position"
INSERT_PENDING_SQL = "insert into views.preparation_pending select $1, unnest($2::text[])"
SELECT_PENDING_SQL = "select array(select distinct subject from views.preparation_pending where name = $1)"
WAIT_FOR_ERASURES_SQL = "lock table views.preparation_erased in share mode"
DELETE_ERASED_SQL = "select delete_erased_from_preparation($1)"
DELETE_FINGERPRINT_SQL = "delete from views where name = $1"
SELECT_INDEXES_SQL = (
    "select array(select indexname::text from pg_indexes where schemaname = 'views_next' and tablename = $1)"
)


async def prepare_read_models(store: EventStore, projectors: Sequence[Projector]) -> list[Projector]:
    """Replace any earlier preparation. Return the read models that it has built: all but those that need a migration."""
    async with rebuild.lock_read_models(store, [PREPARATION_LOCK]) as connection:
        await connection.execute(DISCARD_SQL)
        await connection.execute(CREATE_TABLES_SQL)
        head = await store.get_head_position()
        prepared = [projector for projector in projectors if await _try_to_create_table(connection, projector, head)]
        if prepared:
            with suppress(SyntaxOrAccessError):
                await _fill_tables(connection, prepared)
                return prepared
        await connection.execute(DISCARD_SQL)
        return []


async def _try_to_create_table(connection: DbConnection, projector: Projector, head: EventStorePosition) -> bool:
    projection = projector.projection
    try:
        async with connection.transaction():
            await rebuild.create_table(connection, projection, "views", _get_table_name(projector))
            await connection.execute(
                REGISTER_SQL, projection.name, projection.person_column, *head, PREPARATION_LIFETIME
            )
    except SyntaxOrAccessError:
        return False
    return True


async def _fill_tables(connection: DbConnection, projectors: Sequence[Projector]) -> None:
    fingerprints = {_get_table_name(projector): rebuild.format_fingerprint(projector) for projector in projectors}
    await run_full_pass(connection, projectors, _write_chunk)
    for table, fingerprint in fingerprints.items():
        await connection.execute(f"analyze views.{table}")
        await connection.execute(rebuild.SAVE_PROJECTION_FINGERPRINT_SQL, table, fingerprint)


async def _write_chunk(connection: DbConnection, subjects: list[str], computed: list[ComputedRows]) -> None:
    """A person may have been erased since the chunk's keys were read, when the trigger found no rows yet."""
    async with connection.transaction():
        for projector, json_rows, holds in computed:
            await insert_rows(connection, f"views.{_get_table_name(projector)}", json_rows)
            if holds:
                await connection.execute(
                    INSERT_PENDING_SQL, projector.projection.name, [hold.subject for hold in holds]
                )
        await connection.execute(WAIT_FOR_ERASURES_SQL)
        await connection.execute(DELETE_ERASED_SQL, subjects)


async def adopt_prepared_read_models(store: EventStore, projectors: Sequence[Projector]) -> None:
    """Swap in the prepared tables that fit this release, bring them up to date, and discard the others.

    A start that needs no new read model is not the upgrade, and leaves the preparation alone.
    """
    if await store.pool.fetchval(HAS_PREPARATION_SQL) and await rebuild.list_outdated(projectors):
        await _swap_all_in(store, projectors)
    if await is_catching_up(store):
        built = [projector for projector in projectors if await rebuild.is_read_model_built(projector)]
        with track_progress(f"Updating the prepared read models of {store.service}"):
            for group in group_by_subject_kind(built):
                await run_until_first_coroutine_ends(run_projections(group), _wait_until_caught_up(group))
        await store.pool.execute(DELETE_FINGERPRINT_SQL, CATCHING_UP_MARK)


async def is_catching_up(store: EventStore) -> bool:
    """Return whether adopted tables still lack the events since their preparation. No process is ready until then."""
    return bool(await rebuild.load_fingerprint(store, CATCHING_UP_MARK))


async def _swap_all_in(store: EventStore, projectors: Sequence[Projector]) -> None:
    names = [projector.projection.name for projector in projectors]
    async with rebuild.lock_read_models(store, [PREPARATION_LOCK, *names]) as connection:
        adopted = [projector for projector in await rebuild.list_outdated(projectors) if await _is_prepared(projector)]
        await connection.execute(rebuild.SAVE_PROJECTION_FINGERPRINT_SQL, CATCHING_UP_MARK, "yes")
        for projector in adopted:
            await _swap_in(connection, projector)
        await connection.execute(DISCARD_SQL)
    log("prepared-read-models-adopted", service=store.service, count=len(adopted))


async def _is_prepared(projector: Projector) -> bool:
    """A later amendment of the calendar outdates only the read models that may hold deadlines."""
    stored = await rebuild.load_fingerprint(projector.store, _get_table_name(projector))
    if projector.projection.inputs_version:
        return stored == rebuild.format_fingerprint(projector)
    return stored.partition("+")[0] == projector.projection.definition_fingerprint


async def _swap_in(connection: DbConnection, projector: Projector) -> None:
    name = projector.projection.name
    async with connection.transaction():
        [head] = await connection.fetch(UNREGISTER_SQL, name)
        await connection.execute(DELETE_FINGERPRINT_SQL, _get_table_name(projector))
        await _turn_into_shadow_table(connection, name)
        pending = await connection.fetchval(SELECT_PENDING_SQL, name)
    for chunk in await split_into_chunks(projector, pending):
        await rebuild.write_shadow_rows(connection, chunk, await compute_chunk([projector], chunk))
    await rebuild.swap_in_shadow_table(
        connection, projector, rebuild.format_fingerprint(projector), EventStorePosition(*head)
    )


async def _turn_into_shadow_table(connection: DbConnection, name: str) -> None:
    """The indexes lose their prefix too, because the next preparation needs those names."""
    await rebuild.drop_shadow_table(connection, name)
    await connection.execute(f"alter table views.{TABLE_PREFIX}{name} set schema views_next")
    await connection.execute(f"alter table views_next.{TABLE_PREFIX}{name} rename to {name}")
    for index in await connection.fetchval(SELECT_INDEXES_SQL, name):
        if index.startswith(TABLE_PREFIX):
            await connection.execute(f"alter index views_next.{index} rename to {index.removeprefix(TABLE_PREFIX)}")


async def _wait_until_caught_up(group: Sequence[Projector]) -> None:
    store = group[0].store
    head = await store.get_head_position(group[0].projection.event_filter)
    for projector in group:
        while await get_or_create_checkpoint(store, projector.projection.name) < head:  # noqa: ASYNC110 - another worker may move it
            await asyncio.sleep(CATCH_UP_POLL_SECONDS)


def _get_table_name(projector: Projector) -> str:
    return TABLE_PREFIX + projector.projection.name
