"""The pool hands on only healthy connections, whatever happens to the task that holds or awaits one."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import suppress
from functools import partial
from typing import Any

import asyncpg
import pytest

from deploy.postgres.embedded import EmbeddedPostgres
from shared.kernel.postgres.connections import connect, open_pool
from shared.kernel.postgres.pool import DatabaseConnectionPool
from shared.kernel.store.event_store import CONNECTION_ERRORS

SELECT_BACKEND_PID_SQL = "select pg_backend_pid()"
TAKE_LOCK_SQL = "select pg_advisory_xact_lock(7)"


@pytest.fixture
async def pool(postgres: EmbeddedPostgres) -> AsyncIterator[DatabaseConnectionPool[Any]]:
    """Yield a pool with a single connection, so that a leak is noticed."""
    pool = await open_pool(postgres.build_database_dsn("postgres"), 1, asyncpg.Record)
    yield pool
    await pool.close()


@pytest.fixture
async def other_connection(postgres: EmbeddedPostgres) -> AsyncIterator[Any]:
    connection = await asyncpg.connect(postgres.build_database_dsn("postgres"))
    yield connection
    await connection.close()


async def wait_until_blocked(other: Any) -> None:
    """Wait until a statement is blocked on the advisory lock."""
    while not await other.fetchval("select exists(select from pg_locks where locktype = 'advisory' and not granted)"):
        await asyncio.sleep(0.001)


async def let_tasks_run() -> None:
    """Yield to the event loop until all other tasks are blocked."""
    for _ in range(10):
        await asyncio.sleep(0)


async def test_every_query_method_returns_its_connection(pool: DatabaseConnectionPool[Any]) -> None:
    for _ in range(2):
        await pool.execute("select 1")
        assert [await pool.fetch("select 1"), await pool.fetchrow("select 1")] == [[(1,)], (1,)]
        assert await pool.fetchval("select 1") == 1


@pytest.mark.parametrize(("patience", "is_shared"), [(3600, True), (0, False)])
async def test_pool_grows_only_if_no_connection_is_back_soon(postgres, monkeypatch, patience, is_shared):
    monkeypatch.setattr("shared.kernel.postgres.pool.WAIT_BEFORE_GROWING_SECONDS", patience)
    pool = await open_pool(postgres.build_database_dsn("postgres"), 2, asyncpg.Record)
    async with pool.acquire() as connection:
        first, second = connection.get_server_pid(), asyncio.create_task(pool.fetchval(SELECT_BACKEND_PID_SQL))
        await (let_tasks_run() if is_shared else asyncio.wait([second]))
    assert (await second == first) is is_shared
    await pool.close()


async def test_connection_is_reused_after_sql_error(pool: DatabaseConnectionPool[Any]) -> None:
    before = await pool.fetchval(SELECT_BACKEND_PID_SQL)
    with pytest.raises(asyncpg.DivisionByZeroError):
        async with pool.acquire() as connection, connection.transaction():
            await connection.execute("select 1 / 0")
    assert await pool.fetchval(SELECT_BACKEND_PID_SQL) == before


async def test_lost_connection_is_not_reused(pool: DatabaseConnectionPool[Any], other_connection: Any) -> None:
    lost = await pool.fetchval(SELECT_BACKEND_PID_SQL)
    await other_connection.execute("select pg_terminate_backend($1, 10000)", lost)
    with suppress(*CONNECTION_ERRORS):  # it may have been noticed already
        await pool.fetchval(SELECT_BACKEND_PID_SQL)
    assert await pool.fetchval(SELECT_BACKEND_PID_SQL) != lost


class TestPoolCancellation:
    async def test_cancelling_a_query_leaves_a_working_connection(
        self, pool: DatabaseConnectionPool[Any], other_connection: Any
    ) -> None:
        async with other_connection.transaction():
            await other_connection.execute(TAKE_LOCK_SQL)
            waiting = asyncio.create_task(pool.execute(TAKE_LOCK_SQL))
            await wait_until_blocked(other_connection)
            waiting.cancel()
            assert await pool.fetchval("select 2") == 2

    async def test_cancelled_waiter_passes_its_turn_to_the_next(self, pool: DatabaseConnectionPool[Any]) -> None:
        async with pool.acquire():
            cancelled, next_one = [asyncio.create_task(pool.fetchval("select 1")) for _ in range(2)]
            await let_tasks_run()
            cancelled.cancel()
        assert await next_one == 1

    async def test_waiter_cancelled_at_handover_passes_the_connection_on(
        self, pool: DatabaseConnectionPool[Any]
    ) -> None:
        async with pool.acquire():
            cancelled, next_one = [asyncio.create_task(pool.fetchval("select 1")) for _ in range(2)]
            await let_tasks_run()
        cancelled.cancel()
        assert await next_one == 1


class TestPoolClosing:
    async def test_close_waits_for_running_query(
        self, pool: DatabaseConnectionPool[Any], other_connection: Any
    ) -> None:
        async with other_connection.transaction():
            await other_connection.execute(TAKE_LOCK_SQL)
            working = asyncio.create_task(pool.execute(TAKE_LOCK_SQL))
            await wait_until_blocked(other_connection)
            closing = asyncio.create_task(pool.close())
            await let_tasks_run()
            assert not closing.done()
        await closing
        assert await working == "SELECT 1"

    async def test_close_rejects_waiting_and_later_callers(self, pool: DatabaseConnectionPool[Any]) -> None:
        async with pool.acquire():
            waiting = asyncio.create_task(pool.fetchval("select 1"))
            await let_tasks_run()
            closing = asyncio.create_task(pool.close())
            await let_tasks_run()
        await closing
        for refused in (waiting, pool.fetchval("select 1")):
            with pytest.raises(asyncpg.InterfaceError):
                await refused

    async def test_connection_that_was_opening_during_termination_is_closed_after_use(
        self, postgres: EmbeddedPostgres
    ) -> None:
        pool = DatabaseConnectionPool[Any](1, partial(connect, postgres.build_database_dsn("postgres")))
        checkout = asyncio.create_task(pool.checkout_connection())
        await asyncio.sleep(0)
        pool.terminate()
        pool.release_connection(connection := await checkout, None)
        assert connection.is_closed()
