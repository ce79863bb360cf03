"""Event stores for per-test fixtures. Each test gets an empty store, but inherits the connections of the previous test.

A new PostgreSQL session must load the catalogue and prepare every statement again, which takes longer than most tests do.
"""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass, field

from deploy.postgres.embedded import EmbeddedPostgres
from shared.kernel.postgres.pool import DatabaseConnectionPool, DbConnection, DbPool
from shared.kernel.store.event_store import EventStore
from tests.support.stores import connect_as_superuser, create_migrated_database, try_delete_all_data


@dataclass
class _FreeDatabase:
    """A service's database between two tests. `pool` holds its idle connections."""

    dsn: str
    superuser: DbConnection
    pool: DbPool

    async def try_empty(self) -> bool:
        return await try_delete_all_data(self.superuser, [idle.session.pid for _, idle in self.pool._idle])

    async def close(self) -> None:
        await self.pool.close()
        await self.superuser.close()


@dataclass
class WarmStores:
    """Lends empty event stores. A test that changes the schema or counts sessions needs `open_empty_store` instead."""

    postgres: EmbeddedPostgres
    _free_by_service: dict[str, _FreeDatabase] = field(default_factory=dict)

    @asynccontextmanager
    async def lend(self, service: str) -> AsyncIterator[EventStore]:
        """Yield a new store. Afterwards its pool is closed, so that a leftover task cannot write into the next test's."""
        database = await self._take_empty_database(service)
        store = EventStore(service, database.dsn)
        store.pool = database.pool
        try:
            yield store
        finally:
            database.pool = _move_idle_connections(store.pool)
            await store.close()
            if self._free_by_service.setdefault(service, database) is not database:
                await database.close()

    async def close(self) -> None:
        for database in self._free_by_service.values():
            await database.close()

    async def _take_empty_database(self, service: str) -> _FreeDatabase:
        if free := self._free_by_service.pop(service, None):
            if await free.try_empty():
                return free
            await free.close()
        created = await create_migrated_database(self.postgres, service)
        pool = (await EventStore(service, created.dsn).open()).pool
        return _FreeDatabase(created.dsn, await connect_as_superuser(created), pool)


def _move_idle_connections(pool: DbPool) -> DbPool:
    """Return a new pool with the same settings, which has taken over this pool's idle connections."""
    successor: DbPool = DatabaseConnectionPool(pool._size, pool._connect)
    successor._idle, pool._idle = pool._idle, []
    return successor
