"""Makes a test's events so far those of an earlier release."""

import asyncpg

from deploy.postgres.embedded import EmbeddedPostgres
from reglament.storage.stores import PACKAGE_ROOT
from shared.kernel.store.event_store import EventStore


async def repeat_migration(postgres: EmbeddedPostgres, store: EventStore, name: str, table: str) -> None:
    """Fill the migration's table again, as an upgrade would now. `name` is a path below `services`."""
    sql = (PACKAGE_ROOT / "services" / name).read_text()
    owner = await asyncpg.connect(postgres.build_database_dsn(await store.pool.fetchval("select current_database()")))
    try:
        await owner.execute(f"delete from {table}; {sql[sql.index('insert into') :]}")
    finally:
        await owner.close()
