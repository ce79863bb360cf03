"""Connections that carry nothing any more are replaced, and slow ones are left alone."""

import asyncio
from collections.abc import AsyncIterator
from typing import Any

import asyncpg
import pytest

from deploy.postgres.embedded import EmbeddedPostgres
from deploy.postgres.provision import get_database_name
from shared.kernel.commands.idempotency import IdempotencyKey
from shared.kernel.commands.unit_of_work import SYSTEM_ACTOR, UnitOfWork
from shared.kernel.migrate import migrate
from shared.kernel.node import ServiceNode
from shared.kernel.postgres import connecting, connections, watchdog
from shared.kernel.projections import rebuild
from shared.kernel.projections.projection import Projector
from shared.kernel.store.event_store import CONNECTION_ERRORS, EventStore
from shared.kernel.store.vault import DisabledKeyVault
from shared.kernel.subscriptions.notify import send_and_receive_commit_notifications
from tests.kernel.loan_projection import LOANS
from tests.kernel.samples import build_loan_service, open_loan
from tests.support.postgres_proxy import PostgresProxy, run_proxy
from tests.support.stores import FixedClock, ScratchDatabase, create_scratch_database
from tests.support.waiting import TEST_TIMEOUT_SECONDS, eventually

COUNT_IDLE_LISTENERS_SQL = """select count(*) from pg_stat_activity
where application_name = $1 and state = 'idle' and query ~* '^notify|ping'"""
COUNT_LOCKS_SQL = (
    "select count(*) from pg_locks join pg_database d on d.oid = database"
    " where locktype = 'advisory' and datname = current_database()"
)
NO_TIMEOUTS = {"idle_in_transaction_session_timeout": "0", "transaction_timeout": "0"}


@pytest.fixture(scope="module")
async def database(embedded_postgres: EmbeddedPostgres) -> ScratchDatabase:
    database = await create_scratch_database(embedded_postgres)
    await migrate(database.owner_dsn, database.name)
    return database


@pytest.fixture
def proxy(database: ScratchDatabase) -> PostgresProxy:
    return PostgresProxy(database.postgres)


@pytest.fixture
async def dsn(database: ScratchDatabase, proxy: PostgresProxy, monkeypatch: pytest.MonkeyPatch) -> AsyncIterator[str]:
    """Yield the address of the database behind the proxy. The watchdog is a fast one, and no timeout can help it."""
    monkeypatch.setattr(watchdog, "_WATCHDOG_BY_LOOP", {})
    monkeypatch.setattr(watchdog, "CHECK_INTERVAL_SECONDS", 0.02)
    monkeypatch.setattr(watchdog, "QUERY_OVERDUE_AFTER_SECONDS", 0.05)
    monkeypatch.setattr(watchdog, "STALLED_CONNECTION_OBSERVATION_SECONDS", 0.15)
    monkeypatch.setattr(connecting, "CONNECT_ATTEMPT_INTERVAL_SECONDS", 0.1)
    monkeypatch.setattr(connecting, "CONNECT_TIMEOUT_SECONDS", 3600)
    monkeypatch.setattr(connections, "QUERY_TIMEOUT_SECONDS", 3600)
    async with run_proxy(proxy) as port:
        yield f"postgresql://{database.name}@127.0.0.1:{port}/{get_database_name(database.name)}"


@pytest.fixture
async def direct(database: ScratchDatabase) -> AsyncIterator[Any]:
    connection = await asyncpg.connect(database.dsn)
    yield connection
    await connection.close()


async def test_dead_transaction_fails_and_frees_its_lock_and_spare_connections_go(
    dsn: str, proxy: PostgresProxy, direct: Any
) -> None:
    pool = await connections.open_pool(dsn, 3, asyncpg.Record, **NO_TIMEOUTS)
    async with pool.acquire(), pool.acquire(), pool.acquire():
        pass

    async def lock_and_go_silent() -> None:
        async with asyncio.timeout(TEST_TIMEOUT_SECONDS), pool.acquire() as connection, connection.transaction():
            await connection.execute("select pg_advisory_xact_lock(7)")
            proxy.freeze_connections()

    with pytest.raises(asyncpg.ConnectionDoesNotExistError):
        await lock_and_go_silent()
    await direct.execute("select pg_advisory_xact_lock(7)", timeout=TEST_TIMEOUT_SECONDS)
    assert await pool.fetchval("select 2") == 2
    await pool.close()


async def test_session_of_a_request_that_was_given_up_is_ended(dsn: str, proxy: PostgresProxy, direct: Any) -> None:
    connection = await connections.connect(dsn)
    await connection.execute("select pg_advisory_lock(8)")
    proxy.freeze_connections()
    with pytest.raises(TimeoutError):
        await connection.execute("select 1", timeout=0.001)
    connection.terminate()
    await direct.execute("select pg_advisory_xact_lock(8)", timeout=TEST_TIMEOUT_SECONDS)


async def test_closing_does_not_wait_for_a_ping_that_gets_no_response(dsn: str, proxy: PostgresProxy) -> None:
    connection = await connections.connect(dsn)
    proxy.ignores_new_connections = True
    proxy.freeze_connections()
    connection.start_ping()
    await asyncio.wait_for(connection.close(timeout=0.01), TEST_TIMEOUT_SECONDS)
    assert connection.is_closed()


async def test_ping_that_was_cancelled_before_it_started_blocks_nobody(dsn: str) -> None:
    pool = await connections.open_pool(dsn, 1, asyncpg.Record)
    async with pool.acquire() as connection:
        connection.start_ping()
        connection.ping.cancel()
    assert await asyncio.wait_for(pool.fetchval("select 1"), TEST_TIMEOUT_SECONDS) == 1
    await pool.close()


async def test_request_that_began_to_connect_during_the_silence_succeeds(dsn: str, proxy: PostgresProxy) -> None:
    proxy.ignores_new_connections = True
    opening = asyncio.create_task(connections.connect(dsn))
    await eventually(lambda: asyncio.sleep(0, proxy.ignored_count > connecting.MAX_CONCURRENT_CONNECT_ATTEMPTS))
    proxy.ignores_new_connections = False
    connection = await asyncio.wait_for(opening, TEST_TIMEOUT_SECONDS)
    assert await connection.fetchval("select 1") == 1
    await connection.close()


async def test_slow_query_and_lock_wait_are_not_cut_off(dsn: str, direct: Any) -> None:
    pool = await connections.open_pool(dsn, 2, asyncpg.Record)
    async with direct.transaction():
        await direct.execute("select pg_advisory_xact_lock(7)")
        waiting = asyncio.create_task(pool.execute("select pg_advisory_xact_lock(7)"))
        await pool.execute("select pg_sleep(0.5)")
    assert await waiting == "SELECT 1"
    await pool.close()


async def test_response_that_trickles_in_is_not_cut_off(
    dsn: str, proxy: PostgresProxy, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(watchdog, "STALLED_CONNECTION_OBSERVATION_SECONDS", 0.3)
    connection = await connections.connect(dsn)
    proxy.seconds_per_chunk = 0.01
    assert len(await connection.fetchval("select repeat('x', 5000000)")) == 5_000_000
    await connection.close()


async def test_slow_query_of_an_administrator_in_another_role_is_not_cut_off(
    dsn: str, database: ScratchDatabase
) -> None:
    """Migrations connect in this way. The role alone may not see its own session."""
    connection = await connections.connect(f"{dsn.replace(database.name, 'postgres', 1)}?role={database.name}")
    assert await connection.fetchval("select current_user from pg_sleep(0.4)") == database.name
    await connection.close()


async def test_command_whose_commit_got_no_response_takes_effect_once(
    dsn: str, proxy: PostgresProxy, direct: Any
) -> None:
    store = await EventStore("archive", dsn).open()
    node = ServiceNode(build_loan_service(), store, DisabledKeyVault(), FixedClock())
    await node.execute_command(lambda work: open_loan(work, "first"), SYSTEM_ACTOR, IdempotencyKey("s", "1", "d"))
    titles = iter(("committed", "repeated"))

    async def open_loan_and_lose_the_response(work: UnitOfWork) -> str:
        title = await open_loan(work, next(titles))
        proxy.freeze_after_request_with(b"committed")
        return title

    async with asyncio.timeout(TEST_TIMEOUT_SECONDS):
        done = await node.execute_command(open_loan_and_lose_the_response, SYSTEM_ACTOR, IdempotencyKey("s", "2", "d"))
    assert proxy.frozen_count
    assert done.result == "committed"
    subjects = await direct.fetchval("select array_agg(subject order by position) from events where subject <> ''")
    assert subjects == ["first", "committed"]
    await store.close()


async def test_idle_listener_notices_the_silence(dsn: str, proxy: PostgresProxy, direct: Any) -> None:
    listening = asyncio.create_task(send_and_receive_commit_notifications(EventStore("silent", dsn)))
    await eventually(lambda: direct.fetchval(COUNT_IDLE_LISTENERS_SQL, "silent-bells"))
    proxy.freeze_connections()
    with pytest.raises(ConnectionError):
        await asyncio.wait_for(listening, TEST_TIMEOUT_SECONDS)


async def test_rebuild_that_lost_its_lock_stops_and_can_be_repeated(
    dsn: str, proxy: PostgresProxy, direct: Any, monkeypatch: pytest.MonkeyPatch
) -> None:
    store = await EventStore("archive", dsn).open()
    projector = Projector(LOANS, store, DisabledKeyVault())

    async def compute_forever(*_: object) -> None:
        proxy.freeze_connections()
        await asyncio.Event().wait()

    with monkeypatch.context() as patch:
        patch.setattr(rebuild, "run_full_pass", compute_forever)
        rebuilding = asyncio.create_task(rebuild.rebuild_read_model(projector))
        await eventually(lambda: asyncio.sleep(0, rebuilding.done()))
    assert isinstance(rebuilding.exception(), CONNECTION_ERRORS)
    await eventually(lambda: direct.fetchval(f"select ({COUNT_LOCKS_SQL}) = 0"))
    await rebuild.ensure_read_model_built(projector)
    assert await rebuild.is_read_model_built(projector)
    await store.close()
