"""A log that another PostgreSQL has written begins anew: transaction ids of another cluster mean nothing here.

All are set to one that is past; copies, relays and read models start from the beginning, reactions where they stood.
"""

from deploy.postgres.provision import PostgresCluster, get_database_name, get_owner_role
from deploy.postgres.session import open_session
from shared.contracts.intake import ApplicantErased
from shared.kernel.postgres.connections import DISABLE_TIMEOUTS_SQL

REACTION_NAMES_LIKE = "%-reactions"
# Not by an id of its own: the server takes that before it looks, and what others commit in between would seem to come.
IS_MOVED_STORE_SQL = """select to_regnamespace('views') is null
  or exists(select from events where tx >= pg_snapshot_xmax(pg_current_snapshot()))
  or exists(select from cursors where tx >= pg_snapshot_xmax(pg_current_snapshot()))"""
# A reaction goes on before the first fact that it hadn't taken up; one that it had decides from the case and does nothing.
# What came since has a higher position, though its id may be lower.
RESET_REACTION_CHECKPOINTS_SQL = """update cursors c set tx = '3', position = coalesce(
  (select min(e.position) - 1 from events e where (e.tx, e.position) > (c.tx, c.position) or e.position > c.position),
  (select max(e.position) from events e), 0) where c.name like $1"""
RESET_TRANSACTION_IDS_SQL = "update events set tx = '3' where tx <> '3'"
ERASED_PERSONS_SQL = "select subject from events where type = $1"


async def is_moved_store(dsn: str) -> bool:
    """Whether its ids are still to come here, as after `pg_dump` into a new server: what is written next would be passed over.

    A backup of ours lacks the read models' schema."""
    async with open_session(dsn) as connection:
        return bool(await connection.fetchval(IS_MOVED_STORE_SQL))


async def adopt_moved_store(dsn: str, role: str) -> None:
    """All or nothing, as the database's owner; `role`: the service's."""
    async with open_session(dsn) as connection:
        await connection.execute(DISABLE_TIMEOUTS_SQL)
        async with connection.transaction():
            await connection.execute("delete from cursors where name not like $1", REACTION_NAMES_LIKE)
            await connection.execute("delete from held where reader not like $1", REACTION_NAMES_LIKE)
            await connection.execute(RESET_REACTION_CHECKPOINTS_SQL, REACTION_NAMES_LIKE)
            await connection.execute("update held set tx = '3'")
            await connection.execute(RESET_TRANSACTION_IDS_SQL)
            await connection.execute("delete from views")
            await connection.execute("create schema if not exists views")
            await connection.execute(f"grant usage, create on schema views to {role}")


async def repeat_erasures(cluster: PostgresCluster) -> None:
    """Whoever was erased before the backup of a log stays erased, even if the vault's backup is older."""
    async with (
        open_session(cluster.dsn(get_database_name("intake"), get_owner_role("intake"))) as intake_connection,
        open_session(cluster.dsn(get_database_name("vault"), get_owner_role("vault"))) as vault,
    ):
        erased = [r["subject"] for r in await intake_connection.fetch(ERASED_PERSONS_SQL, ApplicantErased.name())]
        await vault.execute("delete from keys where person = any($1::uuid[])", erased)
