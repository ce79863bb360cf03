"""Create, migrate and open an installation's databases: one per service, the key vault and the demo clock."""

from collections.abc import Mapping
from pathlib import Path

import asyncpg

from deploy.postgres.provision import PostgresCluster, get_database_name, get_owner_role, provision_databases
from deploy.postgres.session import open_session
from reglament.storage.demonstration_start import choose_initial_clock_time
from reglament.storage.filling_checkpoint import CREATE_FILLING_TABLE_SQL
from reglament.storage.installation_kind import store_kind
from reglament.storage.missing_events import record_missing_events
from reglament.storage.moved_stores import (
    is_restored_from_other_postgres_cluster,
    reapply_personal_data_erasures,
    repair_event_store_after_cluster_move,
)
from reglament.storage.restoration import record_restoration
from shared.contracts.topics import SERVICES
from shared.kernel.migrate import migrate
from shared.kernel.postgres.connections import open_pool
from shared.kernel.postgres.pool import DatabaseConnectionPool
from shared.kernel.runtime.demonstration_clock import DemonstrationClock
from shared.kernel.store.event_store import POOL_SIZE, EventStore
from shared.kernel.store.restoration import CREATE_RESTORATION_TABLE_SQL
from shared.kernel.store.revocations import CREATE_REVOCATIONS_TABLE_SQL
from shared.kernel.store.vault import (
    CREATE_KEYS_TABLE_SQL,
    DISABLE_KEY_COLUMN_STATISTICS_SQL,
    HAS_KEY_COLUMN_STATISTICS_SQL,
    DisabledKeyVault,
    KeyVault,
)
from shared.telemetry.log import log

PACKAGE_ROOT = Path(__file__).parents[2]
DATABASES = (*SERVICES, "vault", "demonstration")
KEY_VAULT_PRIVILEGES_BY_SERVICE = {"intake": "select, insert, delete, maintain"} | dict.fromkeys(
    ("expertise", "commission", "notification"), "select"
)


async def create_databases(cluster: PostgresCluster, passwords: Mapping[str, str] | None = None) -> None:
    """Create any missing databases and roles. `passwords` is keyed by role."""
    await provision_databases(cluster, DATABASES, passwords)


async def prepare_databases(
    cluster: PostgresCluster,
    demonstration: bool,
    passwords: Mapping[str, str] | None = None,
    *,
    is_real_home: bool | None = False,
) -> dict[str, int]:
    """Create and migrate the databases, repair event stores moved from another server, and detect events lost in a
    restore.

    Running it again changes only the passwords. Return the number of lost public events for each service. Raises
    WrongInstallationKind before it changes any data or password. `is_real_home` is explained at `find_kind`.
    """
    await create_databases(cluster)
    await store_kind(cluster, DATABASES, demonstration, is_real_home=is_real_home)
    if passwords:
        await create_databases(cluster, passwords)
    for service in SERVICES:
        migrations_folder = PACKAGE_ROOT / "services" / service / "migrations"
        await migrate(
            cluster.build_database_dsn(get_database_name(service), get_owner_role(service)),
            cluster.database_name_prefix + service,
            migrations_folder,
        )
    await _prepare_key_vault_database(cluster)
    if demonstration:
        await _prepare_demo_clock_database(cluster)
    await _repair_event_stores_after_cluster_move(cluster)
    return await record_missing_events(cluster)


async def _repair_event_stores_after_cluster_move(cluster: PostgresCluster) -> None:
    """Repair event stores that were copied to this server with PostgreSQL's own tools, in the same way as `reglament
    restore` does.
    """
    owners = {
        service: cluster.build_database_dsn(get_database_name(service), get_owner_role(service)) for service in SERVICES
    }
    if any([await is_restored_from_other_postgres_cluster(dsn) for dsn in owners.values()]):
        # Do these first: once the stores are adopted, this branch never runs again.
        await reapply_personal_data_erasures(cluster)
        await record_restoration(cluster, "unconfirmed")
        for service, dsn in owners.items():
            await repair_event_store_after_cluster_move(dsn, cluster.database_name_prefix + service)
        log("logs-began-anew")


async def open_event_store(cluster: PostgresCluster, service: str, pool_size: int = POOL_SIZE) -> EventStore:
    return await EventStore(service, cluster.build_database_dsn(get_database_name(service), service), pool_size).open()


async def open_encryption_key_vault(cluster: PostgresCluster, service: str) -> KeyVault:
    """Open the vault of encryption keys with this service's database privileges.

    A service that has no access to the keys gets a stand-in that reads only the revocation list.
    """
    pool = await _open_small_connection_pool(cluster.build_database_dsn(get_database_name("vault"), service))
    vault = KeyVault(pool) if service in KEY_VAULT_PRIVILEGES_BY_SERVICE else DisabledKeyVault(pool)
    await vault.restoration.read_state()
    return vault


async def open_demo_clock(cluster: PostgresCluster) -> DemonstrationClock:
    return DemonstrationClock(
        await _open_small_connection_pool(
            cluster.build_database_dsn(get_database_name("demonstration"), "demonstration")
        )
    )


async def _open_small_connection_pool(dsn: str) -> DatabaseConnectionPool[asyncpg.Record]:
    return await open_pool(dsn, 4, asyncpg.Record)


async def _prepare_key_vault_database(cluster: PostgresCluster) -> None:
    async with open_session(
        cluster.build_database_dsn(get_database_name("vault"), get_owner_role("vault"))
    ) as connection:
        await connection.execute(CREATE_KEYS_TABLE_SQL)
        if await connection.fetchval(HAS_KEY_COLUMN_STATISTICS_SQL):
            await connection.execute(DISABLE_KEY_COLUMN_STATISTICS_SQL)
        await connection.execute(CREATE_REVOCATIONS_TABLE_SQL)
        await connection.execute(CREATE_RESTORATION_TABLE_SQL)
        for service in SERVICES:
            role = cluster.database_name_prefix + service
            await connection.execute(
                f"grant connect on database {cluster.database_name_prefix}{get_database_name('vault')} to {role}"
            )
            privileges = KEY_VAULT_PRIVILEGES_BY_SERVICE.get(service)
            await connection.execute(f"grant {privileges or 'select'} on revocations to {role}")
            await connection.execute(f"grant select on restoration to {role}")
            if privileges:
                await connection.execute(f"grant {privileges} on keys to {role}")


async def _prepare_demo_clock_database(cluster: PostgresCluster) -> None:
    async with open_session(
        cluster.build_database_dsn(get_database_name("demonstration"), get_owner_role("demonstration"))
    ) as connection:
        pool = await _open_small_connection_pool(
            cluster.build_database_dsn(get_database_name("demonstration"), get_owner_role("demonstration"))
        )
        await DemonstrationClock(pool).initialize(choose_initial_clock_time())
        await pool.close()
        await connection.execute(f"grant select, update on clock to {cluster.database_name_prefix}demonstration")
        await connection.execute(CREATE_FILLING_TABLE_SQL)
        await connection.execute(
            f"grant select, insert, update on filling, periods to {cluster.database_name_prefix}demonstration"
        )
