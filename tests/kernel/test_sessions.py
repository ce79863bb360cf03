"""What services set for their own sessions holds on any server, and a host that vanished is found."""

from contextlib import nullcontext

import asyncpg
import pytest

from deploy.postgres.embedded import EmbeddedPostgres
from deploy.postgres.provision import database
from shared.kernel import sessions
from shared.kernel.follow import TROUBLE
from shared.kernel.log import Log
from tests.support.between import Between, listening
from tests.support.stores import Place, fresh_place


@pytest.fixture(scope="module")
def postgres(embedded_postgres: EmbeddedPostgres) -> EmbeddedPostgres:
    """Never use a container: tests in this module put a proxy in front of the server's Unix socket."""
    return embedded_postgres


@pytest.fixture
async def place(postgres: EmbeddedPostgres) -> Place:
    return await fresh_place(postgres)


async def test_a_server_with_other_time_outs_changes_none_of_ours(place: Place) -> None:
    admin = await asyncpg.connect(place.postgres.dsn("postgres"))
    name = database(place.name)
    for setting, value in {
        "transaction_timeout": "0",
        "idle_in_transaction_session_timeout": "0",
        "statement_timeout": "9",
    }.items():
        await admin.execute(f"alter database {name} set {setting} = '{value}'")
    await admin.close()
    log = await Log("archive", place.dsn).open()
    shown = [
        await log.pool.fetchval(f"show {name}")
        for name in ("transaction_timeout", "idle_in_transaction_session_timeout", "statement_timeout")
    ]
    await log.close()
    assert shown == ["1min", "10s", "0"]


async def test_whoever_waits_for_a_host_that_vanished_is_told_and_served_by_the_next_connection(
    place: Place, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(sessions, "ANSWER", 0.5)
    between = Between(place.postgres)
    async with listening(between) as port:
        pool = await sessions.open_pool(
            f"postgresql://{place.name}@127.0.0.1:{port}/{database(place.name)}", 1, asyncpg.Record
        )
        assert await pool.fetchval("select 1") == 1
        between.stand_still()
        with pytest.raises(TROUBLE):
            await pool.fetchval("select 2")
        assert await pool.fetchval("select 3") == 3
        await pool.close()


@pytest.mark.parametrize("in_transaction", [False, True])
async def test_one_timeout_discards_all_idle_connections(
    place: Place, monkeypatch: pytest.MonkeyPatch, in_transaction: bool
) -> None:
    """After a failover, every idle connection is silent. Only one request should have to wait for the timeout."""
    proxy = Between(place.postgres)
    monkeypatch.setattr(sessions, "ANSWER", 2.0)
    async with listening(proxy) as port:
        dsn = f"postgresql://{place.name}@127.0.0.1:{port}/{database(place.name)}"
        pool = await sessions.open_pool(dsn, 3, asyncpg.Record)
        async with pool.acquire(), pool.acquire(), pool.acquire():
            pass

        async def query_silent_server() -> None:
            async with pool.acquire() as connection, connection.transaction() if in_transaction else nullcontext():
                proxy.stand_still()
                await connection.fetchval("select 1")

        try:
            with pytest.raises(TROUBLE):
                await query_silent_server()
            assert await pool.fetchval("select 2") == 2
        finally:
            proxy.close()
            await pool.close()
