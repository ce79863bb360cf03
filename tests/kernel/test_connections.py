"""A service's session settings apply on any server, and a vanished host is detected."""

from contextlib import nullcontext

import asyncpg
import pytest

from deploy.postgres.embedded import EmbeddedPostgres
from deploy.postgres.provision import get_database_name
from shared.kernel.postgres import connections
from shared.kernel.postgres.watched_connection import WatchedConnection
from shared.kernel.store.event_store import EventStore
from shared.kernel.subscriptions.subscription import TRANSIENT_ERRORS
from tests.support.postgres_proxy import PostgresProxy, run_proxy
from tests.support.stores import ScratchDatabase, create_scratch_database


@pytest.fixture(scope="module")
def postgres(embedded_postgres: EmbeddedPostgres) -> EmbeddedPostgres:
    """Never use a container: tests in this module put a proxy in front of the server's Unix socket."""
    return embedded_postgres


@pytest.fixture
async def scratch_database(postgres: EmbeddedPostgres) -> ScratchDatabase:
    return await create_scratch_database(postgres)


async def test_built_in_types_are_looked_up_by_one_connection_only(scratch_database: ScratchDatabase) -> None:
    for _ in range(2):
        connection = await connections.connect(scratch_database.dsn)
        assert await connection.fetchval("select $1::int2[]", [1]) == [1]
        statements = await connection.fetch("select statement from pg_prepared_statements")
        await connection.close()
    assert not any("typeinfo_tree" in row["statement"] for row in statements)


async def test_session_timeouts_override_the_servers_settings(scratch_database: ScratchDatabase) -> None:
    admin = await asyncpg.connect(scratch_database.postgres.build_database_dsn("postgres"))
    name = get_database_name(scratch_database.name)
    for setting, value in {
        "transaction_timeout": "0",
        "idle_in_transaction_session_timeout": "0",
        "statement_timeout": "9",
    }.items():
        await admin.execute(f"alter database {name} set {setting} = '{value}'")
    await admin.close()
    store = await EventStore("archive", scratch_database.dsn).open()
    actual_settings = [
        await store.pool.fetchval(f"show {name}")
        for name in ("transaction_timeout", "idle_in_transaction_session_timeout", "statement_timeout")
    ]
    await store.close()
    assert actual_settings == ["1min", "10s", "0"]


def shorten_query_timeout(connection: WatchedConnection) -> None:
    """Shorten the timeout of this connection alone, so that connecting and the queries that must succeed have time."""
    assert connection._config.command_timeout == connections.QUERY_TIMEOUT_SECONDS
    connection._config = connection._config._replace(command_timeout=0.05)


async def test_query_to_vanished_host_times_out_and_next_query_reconnects(scratch_database: ScratchDatabase) -> None:
    proxy = PostgresProxy(scratch_database.postgres)
    async with run_proxy(proxy) as port:
        pool = await connections.open_pool(
            f"postgresql://{scratch_database.name}@127.0.0.1:{port}/{get_database_name(scratch_database.name)}",
            1,
            asyncpg.Record,
        )
        async with pool.acquire() as connection:
            assert await connection.fetchval("select 1") == 1
            shorten_query_timeout(connection)
        proxy.freeze_connections()
        with pytest.raises(TRANSIENT_ERRORS):
            await pool.fetchval("select 2")
        assert await pool.fetchval("select 3") == 3
        await pool.close()


@pytest.mark.parametrize("in_transaction", [False, True])
async def test_one_timeout_discards_all_idle_connections(
    scratch_database: ScratchDatabase, in_transaction: bool
) -> None:
    """After a failover, every idle connection is silent. Only one request should have to wait for the timeout."""
    proxy = PostgresProxy(scratch_database.postgres)
    async with run_proxy(proxy) as port:
        dsn = f"postgresql://{scratch_database.name}@127.0.0.1:{port}/{get_database_name(scratch_database.name)}"
        pool = await connections.open_pool(dsn, 3, asyncpg.Record)
        async with pool.acquire(), pool.acquire(), pool.acquire():
            pass

        async def query_silent_server() -> None:
            async with pool.acquire() as connection, connection.transaction() if in_transaction else nullcontext():
                shorten_query_timeout(connection)
                proxy.freeze_connections()
                await connection.fetchval("select 1")

        try:
            with pytest.raises(TRANSIENT_ERRORS):
                await query_silent_server()
            assert await pool.fetchval("select 2") == 2
        finally:
            proxy.close()
            await pool.close()
