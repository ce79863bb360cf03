"""Repair an event store that was moved from another PostgreSQL cluster, whose transaction ids are meaningless here.

All transaction ids are set to one value in the past. Event copying between services, outbox relays and projections
restart from the beginning. Event handlers (reactions) continue where they stopped.
"""

from deploy.postgres.provision import PostgresCluster, get_database_name, get_owner_role
from deploy.postgres.session import open_session
from shared.contracts.intake import ApplicantErased
from shared.kernel.postgres.connections import DISABLE_TIMEOUTS_SQL
from shared.kernel.store.vault import REWRITE_KEYS_TABLE_SQL

EVENT_HANDLER_NAME_SQL_LIKE_PATTERN = "%-reactions"
# Compare with the snapshot, not with this transaction's id. That id is assigned before the query runs, so events
# committed in between would seem to come from the future.
IS_RESTORED_FROM_OTHER_CLUSTER_SQL = """select to_regnamespace('views') is null
  or exists(select from events where tx >= pg_snapshot_xmax(pg_current_snapshot()))
  or exists(select from cursors where tx >= pg_snapshot_xmax(pg_current_snapshot()))"""
# Move each reaction's checkpoint to just before its first unprocessed event. Reprocessing an event is harmless, because
# a reaction decides from the case's state. Events written since the move have a higher position, though their
# transaction id may be lower.
RESET_EVENT_HANDLER_CHECKPOINTS_SQL = """update cursors c set tx = '3', position = coalesce(
  (select min(e.position) - 1 from events e where (e.tx, e.position) > (c.tx, c.position) or e.position > c.position),
  (select max(e.position) from events e), 0) where c.name like $1"""
RESET_TRANSACTION_IDS_SQL = "update events set tx = '3' where tx <> '3'"
ERASED_PERSONS_SQL = "select subject from events where type = $1"


async def is_restored_from_other_postgres_cluster(dsn: str) -> bool:
    """Return True if the event store was copied from another PostgreSQL server, for example with `pg_dump`.

    Such a store has transaction ids that this server has not reached yet, so its subscribers would skip new events. A
    store restored from `reglament backup` is recognised by its missing read model schema.
    """
    async with open_session(dsn) as connection:
        return bool(await connection.fetchval(IS_RESTORED_FROM_OTHER_CLUSTER_SQL))


async def repair_event_store_after_cluster_move(dsn: str, role: str) -> None:
    """Make an event store usable after it was moved from another PostgreSQL server.

    The old server's transaction ids mean nothing on this server. So the stored transaction ids, the checkpoints and the
    read models are reset, all in one transaction.

    `dsn` must connect as the database's owner. `role` is the service's database role.
    """
    async with open_session(dsn) as connection:
        await connection.execute(DISABLE_TIMEOUTS_SQL)
        async with connection.transaction():
            await connection.execute("delete from cursors where name not like $1", EVENT_HANDLER_NAME_SQL_LIKE_PATTERN)
            await connection.execute("delete from held where reader not like $1", EVENT_HANDLER_NAME_SQL_LIKE_PATTERN)
            await connection.execute(RESET_EVENT_HANDLER_CHECKPOINTS_SQL, EVENT_HANDLER_NAME_SQL_LIKE_PATTERN)
            await connection.execute("update held set tx = '3'")
            await connection.execute(RESET_TRANSACTION_IDS_SQL)
            await connection.execute("delete from views")
            await connection.execute("create schema if not exists views")
            await connection.execute(f"grant usage, create on schema views to {role}")


async def reapply_personal_data_erasures(cluster: PostgresCluster) -> None:
    """Delete again the encryption keys of all persons whose data was erased.

    A restored key vault may still hold those keys if its backup is older than the event store's backup.
    """
    async with (
        open_session(
            cluster.build_database_dsn(get_database_name("intake"), get_owner_role("intake"))
        ) as intake_connection,
        open_session(cluster.build_database_dsn(get_database_name("vault"), get_owner_role("vault"))) as vault,
    ):
        erased = [r["subject"] for r in await intake_connection.fetch(ERASED_PERSONS_SQL, ApplicantErased.name())]
        if await vault.fetch("delete from keys where person = any($1::uuid[]) returning person", erased):
            await vault.execute(REWRITE_KEYS_TABLE_SQL)
