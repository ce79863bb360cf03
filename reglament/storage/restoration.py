"""Record that an installation was restored, and let the operator confirm that it replaces its original."""

from datetime import datetime

import asyncpg
from aiokafka.errors import KafkaError

from deploy.postgres.provision import PostgresCluster, get_database_name, get_owner_role
from deploy.postgres.requirements import CONNECTION_ERRORS
from deploy.postgres.session import open_session
from deploy.requirements import RequirementsNotMet, ServerRequirement
from reglament.storage.backup_encryption import BackupOrRestoreError
from shared.contracts.topics import topics_of, topics_read_by
from shared.kernel.node import ServiceNode
from shared.kernel.store.restoration import CREATE_RESTORATION_TABLE_SQL, SELECT_RESTORATION_SQL, RestorationState
from shared.transport.cluster import KafkaCluster
from shared.transport.old_records import has_records_before

RECORD_RESTORATION_SQL = """insert into restoration(state, restored_at) values ($1, $2) on conflict (only_row) do update
  set state = coalesce(nullif(restoration.state, 'unconfirmed'), excluded.state), restored_at = excluded.restored_at"""
CONFIRM_RESTORATION_SQL = "update restoration set state = null where state = 'unconfirmed'"
HAS_USED_KAFKA_SQL = "select exists(select from cursors where name like 'kafka:%')"
ADVICE_BY_STATE: dict[RestorationState, str] = {
    "unconfirmed": "It sends no e-mail, SMS, webhook or agency's topic yet. Stop the original for good, and then run"
    " `reglament confirm-restore`.",
    "copy": "It is a copy, which never sends an e-mail, SMS, webhook or agency's topic.",
}


async def record_restoration(
    cluster: PostgresCluster, state: RestorationState, at: datetime | None = None
) -> RestorationState:
    """Return the state that now holds. The backup of a copy stays a copy, because it holds cases that were only tried.

    Databases that were moved with PostgreSQL's own tools have no time `at`, because they may keep their Kafka topics.
    """
    async with open_session(cluster.build_database_dsn(get_database_name("vault"), get_owner_role("vault"))) as owner:
        await owner.execute(CREATE_RESTORATION_TABLE_SQL)
        await owner.execute(RECORD_RESTORATION_SQL, state, at)
        recorded: RestorationState = await owner.fetchval(SELECT_RESTORATION_SQL)
    return recorded


async def read_restoration(cluster: PostgresCluster) -> RestorationState | None:
    async with open_session(cluster.build_database_dsn(get_database_name("vault"))) as admin:
        try:
            state: RestorationState | None = await admin.fetchval(SELECT_RESTORATION_SQL)
        except asyncpg.UndefinedTableError:  # The databases are those of a release before 2.0.0.
            return None
    return state


async def confirm_restoration(cluster: PostgresCluster) -> bool:
    """Let a restored installation send. Return False if nothing was held. Raises BackupOrRestoreError for a copy."""
    if (state := await read_restoration(cluster)) == "copy":
        raise BackupOrRestoreError(
            "a copy cannot replace its original; restore the original's backup without --as-copy"
        )
    if state:
        async with open_session(
            cluster.build_database_dsn(get_database_name("vault"), get_owner_role("vault"))
        ) as owner:
            await owner.execute(CONFIRM_RESTORATION_SQL)
    return state is not None


async def require_unshared_topics(node: ServiceNode, kafka: KafkaCluster) -> None:
    """Keep a restored service off its original's Kafka topics. Raises RequirementsNotMet.

    It would read the events from after the backup, and the original would read what a copy has tried.
    """
    restored_at = await node.vault.restoration.read_time()
    if restored_at is None or await node.store.pool.fetchval(HAS_USED_KAFKA_SQL):
        return
    topics = [topic.name for topic in (*topics_of(node.service.name), *topics_read_by(node.service.name))]
    try:
        is_shared = await has_records_before(kafka, topics, restored_at)
    except KafkaError as error:
        raise RequirementsNotMet(f"Kafka, connection: the first start after a restore needs it ({error})") from None
    if is_shared:
        raise RequirementsNotMet(
            "Kafka, topics: they hold the events of the installation from which this one was restored; set a new"
            " KAFKA_PREFIX and run `reglament process topics`, or use another cluster"
        )


async def check_restoration(cluster: PostgresCluster) -> list[ServerRequirement]:
    """Return a line for `reglament check` if the installation holds its messages back."""
    try:
        state = await read_restoration(cluster)
    except CONNECTION_ERRORS:  # Another line gives the reason.
        return []
    if state is None:
        return []
    is_copy = state == "copy"
    return [
        ServerRequirement(
            "This installation", "restored", is_copy, ADVICE_BY_STATE[state], to_start=False, warning=is_copy
        )
    ]
