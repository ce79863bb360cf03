"""Record that an installation was restored, and let the operator confirm that it replaces its original."""

import asyncpg

from deploy.postgres.provision import PostgresCluster, get_database_name, get_owner_role
from deploy.postgres.requirements import CONNECTION_ERRORS
from deploy.postgres.session import open_session
from deploy.requirements import ServerRequirement
from reglament.storage.backup_encryption import BackupOrRestoreError
from shared.kernel.store.restoration import CREATE_RESTORATION_TABLE_SQL, SELECT_RESTORATION_SQL, RestorationState

RECORD_RESTORATION_SQL = """insert into restoration(state) values ($1)
  on conflict (only_row) do update set state = excluded.state where restoration.state <> 'copy'"""
CONFIRM_RESTORATION_SQL = "delete from restoration where state = 'unconfirmed'"
ADVICE_BY_STATE: dict[RestorationState, str] = {
    "unconfirmed": "It sends no e-mail, SMS, webhook or agency's topic yet. Stop the original for good, and then run"
    " `reglament confirm-restore`.",
    "copy": "It is a copy, which never sends an e-mail, SMS, webhook or agency's topic.",
}


async def record_restoration(cluster: PostgresCluster, state: RestorationState) -> RestorationState:
    """Return the state that now holds. The backup of a copy stays a copy, because it holds cases that were only tried."""
    async with open_session(cluster.build_database_dsn(get_database_name("vault"), get_owner_role("vault"))) as owner:
        await owner.execute(CREATE_RESTORATION_TABLE_SQL)
        await owner.execute(RECORD_RESTORATION_SQL, state)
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
