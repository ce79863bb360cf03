"""Rebuild a read model from the event store, in a temporary (shadow) table.

The shadow table replaces the live one at the end, so readers never see a half-built read model.
"""

import asyncio
import os
from collections import deque
from collections.abc import AsyncIterator
from concurrent.futures import ProcessPoolExecutor
from contextlib import asynccontextmanager, suppress

from shared.calendar.amendments import get_amendments
from shared.kernel.commands.cache import BYPASS_CACHE
from shared.kernel.postgres import connections
from shared.kernel.postgres.collation import enforce_code_point_collation
from shared.kernel.projections.fold import (
    compute_read_model_rows_in_worker,
    start_worker_process_pool,
    to_picklable_events,
)
from shared.kernel.projections.projection import Projector
from shared.kernel.runtime.cancellation import cancel_and_wait
from shared.progress import Progress, track_progress

SELECT_PROJECTION_FINGERPRINT_SQL = "select form from views where name = $1"
TRY_REBUILD_LOCK_SQL = "select pg_try_advisory_lock(7162003, hashtext($1))"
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
SUBJECTS_PER_REBUILD_CHUNK = 200
MAX_CONCURRENT_QUERIES = 3
"""Limits a rebuild's queries, so that connections remain for commands and readers."""
MIN_ROWS_FOR_WORKER_PROCESSES = 2_000
"""A read model rebuild starts worker processes only after this many rows.

Fewer rows are computed faster than the workers can start.
"""


async def ensure_read_model_built(projector: Projector) -> None:
    """Build the read model if its table is missing or its definition has changed. Concurrent calls take turns."""
    if await is_read_model_built(projector):  # the usual case needs no connection for the lock
        return
    async with _hold_lock_for_rebuilding_read_model(projector):
        if not await is_read_model_built(projector):
            await _build_and_swap_read_model(projector)


async def is_read_model_built(projector: Projector) -> bool:
    """Return True if the read model's table exists and was built from the projection's current definition."""
    return (await _load_fingerprint(projector)).partition("+")[0] == projector.projection.definition_fingerprint


async def has_current_amendments(projector: Projector) -> bool:
    """Return whether the read model was built with all amendments of the calendar. Until it is, it still serves."""
    return await _load_fingerprint(projector) == _format_fingerprint(projector)


async def _load_fingerprint(projector: Projector) -> str:
    return await projector.store.pool.fetchval(SELECT_PROJECTION_FINGERPRINT_SQL, projector.projection.name) or ""


def _format_fingerprint(projector: Projector) -> str:
    count = len(get_amendments().entries)
    return projector.projection.definition_fingerprint + (f"+{count}" if count else "")


async def rebuild_read_model(projector: Projector) -> int:
    """Rebuild the read model in a shadow table and swap it in. Return the number of rows."""
    async with _hold_lock_for_rebuilding_read_model(projector):
        return await _build_and_swap_read_model(projector)


async def _build_and_swap_read_model(projector: Projector) -> int:
    """Build the read model in a temporary (shadow) table, replace the live table with it, and return the number of
    rows.

    The checkpoint is reset to the position noted at the start, so the subscription replays the events that arrived
    meanwhile.
    """
    projection, store = projector.projection, projector.store
    name, shadow_table = projection.name, f"views_next.{projection.name}"
    fingerprint, head = _format_fingerprint(projector), await store.get_head_position()
    await store.pool.execute(f"drop table if exists {shadow_table}")
    await store.pool.execute(projection.table_ddl.format(table=shadow_table, name=name))
    await enforce_code_point_collation(store.pool, "views_next", name)
    await store.pool.execute(DELETE_HELD_BACK_EVENTS_SQL, shadow_table)
    with track_progress(f"Building the read model {name}", unit="rows") as progress:
        count = await _fill_shadow_table(projector, shadow_table, progress)
    # without statistics, queries are planned as if the table were empty until autovacuum runs
    await store.pool.execute(f"analyze {shadow_table}")
    if projection.totals:
        await store.pool.execute(projection.totals.format_create_sql(name))
    async with store.pool.acquire() as connection, connection.transaction():
        await connection.execute(f"drop table if exists views.{name}")
        await connection.execute(f"alter table {shadow_table} set schema views")
        if projection.totals:
            await connection.execute(projection.totals.format_swap_sql(name))
        await connection.execute(DELETE_HELD_BACK_EVENTS_SQL, name)
        await connection.execute(MOVE_HELD_BACK_EVENTS_TO_SUBSCRIPTION_SQL, name, shadow_table)
        await connection.execute(SAVE_PROJECTION_FINGERPRINT_SQL, name, fingerprint)
        await connection.execute(SET_CHECKPOINT_SQL, name, *head)
    store.notify_commit()  # the subscription must replay the events since `head`
    return count


async def _fill_shadow_table(projector: Projector, shadow_table: str, progress: Progress) -> int:
    """Compute all rows of the read model, write them to the temporary (shadow) table and return their number.

    Several chunks are read, computed and written at the same time. Large read models are computed in worker processes.
    """
    last, cores = "", len(os.sched_getaffinity(0))
    query_slots, tasks = asyncio.Semaphore(MAX_CONCURRENT_QUERIES), deque[asyncio.Task[int]]()
    workers: ProcessPoolExecutor | None = None
    try:
        while subjects := await projector.list_event_subject_ids(last, SUBJECTS_PER_REBUILD_CHUNK):
            last = subjects[-1]
            tasks.append(
                asyncio.create_task(_rebuild_read_model_chunk(projector, shadow_table, subjects, query_slots, workers))
            )
            if len(tasks) > (cores + 1 if workers else 2):
                progress.done += await tasks.popleft()
            if progress.done > MIN_ROWS_FOR_WORKER_PROCESSES and cores > 1 and not workers:
                workers = start_worker_process_pool(cores)
        while tasks:
            progress.done += await tasks.popleft()
    finally:
        await cancel_and_wait(*tasks)
        if workers:
            workers.shutdown(wait=False, cancel_futures=True)
    return progress.done


async def _rebuild_read_model_chunk(
    projector: Projector,
    shadow_table: str,
    subjects: list[str],
    query_slots: asyncio.Semaphore,
    workers: ProcessPoolExecutor | None,
) -> int:
    """Rebuild one chunk of a read model: read the events, compute the rows and write them.

    Return the number of rows. Each chunk runs in its own task.
    """
    BYPASS_CACHE.set(True)
    async with query_slots:
        fold_input = await projector.load_projection_input(subjects)
    if workers:
        future = workers.submit(
            compute_read_model_rows_in_worker,
            projector.projection.fold,
            to_picklable_events(fold_input.events_by_subject),
            fold_input.context,
        )
        # Shielded, because a process pool that breaks fails on cancelled futures.
        json_rows, holds = await asyncio.shield(asyncio.wrap_future(future))
    else:
        json_rows, holds = await projector.compute_read_model_rows(fold_input)
    async with query_slots:
        await projector.write_rows(shadow_table, json_rows, holds)
    return len(json_rows)


@asynccontextmanager
async def _hold_lock_for_rebuilding_read_model(projector: Projector) -> AsyncIterator[None]:
    """Hold the lock that prevents concurrent builds of this read model.

    It is released when its own connection closes. If that connection is lost, another process may begin to build, so
    the `with` block is interrupted with TimeoutError.
    """
    connection = await connections.connect(projector.store.dsn)
    try:
        while not await connection.fetchval(TRY_REBUILD_LOCK_SQL, projector.projection.name):  # noqa: ASYNC110 - a blocking statement would time out
            await asyncio.sleep(0.1)
        async with asyncio.timeout(None) as scope:
            connection.add_termination_listener(lambda _: _trigger_timeout_now(scope))
            yield
    finally:
        await connection.close()


def _trigger_timeout_now(scope: asyncio.Timeout) -> None:
    with suppress(RuntimeError):  # its `with` block has already ended
        scope.reschedule(asyncio.get_running_loop().time())
