"""Detect events that a service lost in a restore, by comparing its store with other services' copies."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

import asyncpg

from deploy.postgres.provision import PostgresCluster, get_database_name
from deploy.postgres.session import open_session
from shared.contracts.topics import READERS, SERVICES
from shared.kernel.postgres.connections import DISABLE_TIMEOUTS_SQL
from shared.kernel.postgres.paging import fetch_pages

LATEST_STREAM_VERSIONS_SQL = (
    "select stream, max(version) as head from events where stream >= $1 and stream < $2 group by stream"
)
FIND_STREAMS_WITH_LOST_EVENTS_SQL = """select stream from unnest($1::text[], $2::int[]) c(stream, head)
  where head > coalesce((select max(version) from events e where e.stream = c.stream), 0)"""
STREAM_VERSIONS_SQL = "select stream, version from events where stream = any($1::text[])"
RECORD_MISSING_EVENTS_SQL = """insert into missing select c.stream, c.version \
from unnest($1::text[], $2::int[]) c(stream, version)
  where not exists (select from events e where (e.stream, e.version) = (c.stream, c.version)) on conflict do nothing"""
PAGE_SIZE = 10_000


async def record_missing_events(cluster: PostgresCluster) -> dict[str, int]:
    """Record the public events that each service lost in a restore, and return their number by service.

    An event is lost if another service has a copy but the publishing service does not have the original. The list is
    written to the publishing service's database.

    A restore can lose only the last events of a stream. So events are compared one by one only in streams where the
    copy has a higher latest version than the original.
    """
    return {service: await _record_missing_events_of_service(cluster, service) for service in SERVICES}


async def _record_missing_events_of_service(cluster: PostgresCluster, service: str) -> int:
    async with _connect_as_admin(cluster, service) as own_connection, own_connection.transaction():
        await own_connection.execute("delete from missing")
        for reader in READERS[service]:
            async with _connect_as_admin(cluster, reader) as subscriber_connection:
                await _record_events_that_only_subscriber_has(subscriber_connection, own_connection, service)
        return int(await own_connection.fetchval("select count(*) from missing"))


@asynccontextmanager
async def _connect_as_admin(cluster: PostgresCluster, service: str) -> AsyncIterator[asyncpg.Connection]:
    """Yield an administrator connection to the service's database, with timeouts switched off."""
    async with open_session(cluster.build_database_dsn(get_database_name(service))) as connection:
        await connection.execute(DISABLE_TIMEOUTS_SQL)
        yield connection


async def _record_events_that_only_subscriber_has(
    subscriber_connection: asyncpg.Connection, own_connection: asyncpg.Connection, service: str
) -> None:
    async with subscriber_connection.transaction():
        bounds = f"{service}:", f"{service};"
        async for heads in fetch_pages(subscriber_connection, "heads", PAGE_SIZE, LATEST_STREAM_VERSIONS_SQL, *bounds):
            behind = await own_connection.fetch(
                FIND_STREAMS_WITH_LOST_EVENTS_SQL, [h["stream"] for h in heads], [h["head"] for h in heads]
            )
            if behind:
                rows = await subscriber_connection.fetch(STREAM_VERSIONS_SQL, [b["stream"] for b in behind])
                await own_connection.execute(
                    RECORD_MISSING_EVENTS_SQL, [r["stream"] for r in rows], [r["version"] for r in rows]
                )
