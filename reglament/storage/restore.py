"""Restore a backup: either all services into a new installation, or one service of a stopped installation."""

import asyncio
import os
import shutil
from collections.abc import AsyncIterator, Iterator, Sequence
from contextlib import asynccontextmanager, contextmanager, nullcontext, suppress
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import NamedTuple

from asyncpg import Connection, PostgresError

from deploy.postgres.home_lock import find_pid_holding_data_folder_lock
from deploy.postgres.provision import (
    CREATE_DATABASE_SQL,
    PostgresCluster,
    ensure_database,
    get_database_name,
    get_owner_role,
)
from deploy.postgres.requirements import require_connection
from deploy.postgres.session import open_session
from reglament.settings import Settings
from reglament.storage import stores
from reglament.storage.backup import (
    BACKUP_TIME_FILE,
    SECRET_FILES,
    are_secrets_intact,
    record_backup_completed,
    require_installation,
)
from reglament.storage.backup_encryption import BackupOrRestoreError
from reglament.storage.backup_folder import BackupFolder
from reglament.storage.document_restore import (
    find_all_intact_day_files,
    find_intact_day_files,
    restore_service_database,
)
from reglament.storage.external_postgres import (
    claim_databases_for_installation,
    find_external_postgres,
    require_no_foreign_databases,
    require_own_databases,
    require_usable_server,
)
from reglament.storage.home import SAMPLE_CASE_PLAYED_MARKER_FILE, InstallationHome
from reglament.storage.home_folder import write_owner_only_file
from reglament.storage.installation_kind import find_kind, read_stored_kind, store_kind
from reglament.storage.moved_stores import reapply_personal_data_erasures, repair_event_store_after_cluster_move
from reglament.storage.passwords import SECRETS_FOLDER, write_secret
from reglament.storage.pending_restore import PENDING_RESTORE_FILE, is_restore_pending, require_no_pending_restore
from reglament.storage.postgres import open_postgres
from reglament.storage.postgres_tools import PostgresTools
from reglament.storage.restoration import confirm_restoration, record_restoration
from shared.contracts.topics import READERS, SERVICES
from shared.identity.tokens import create_key_pair
from shared.kernel.store.restoration import RestorationState
from shared.paths import is_present
from shared.progress import track_progress
from shared.texts.bundled_yaml import load_bundled_yaml

SIGNING_KEY_FILE = "signing-key.pem"
# Deleting these checkpoints makes the services deliver their events to the restored service again.
RESET_DELIVERY_CHECKPOINTS_SQL = "delete from cursors where name = $1 or name like 'kafka:%'"
# Other services are sure to have an event that was copied from them, and every edition of a regulation.
SELECT_FIRST_EVENTS_SQL = """select id from events
  where origin is not null or type = 'EditionPublished' order by position limit 100"""
HAS_ANY_EVENT_SQL = "select exists(select from events where id = any($1::uuid[]))"
SELECT_CONNECTED_ROLE_SQL = "select min(usename::text) from pg_stat_activity where usename = any($1::text[])"


class RestoredInstallation(NamedTuple):
    databases: list[str]
    state: RestorationState
    taken_at: datetime


async def restore_full_backup(
    home: Path,
    folder: Path,
    key_file: Path | None = None,
    *,
    skips_damaged_documents: bool = False,
    confirmed_age_days: int = 0,
    as_copy: bool = False,
) -> RestoredInstallation:
    """Create a new installation in `home` from a full backup.

    The databases go into `home`, or onto the server in POSTGRES_HOST. In the second case, `home` may come from
    `restore_keys`. A failure leaves nothing behind. `key_file` opens an encrypted backup. Raises BackupOrRestoreError.
    """
    if not os.environ.get("POSTGRES_HOST"):
        require_no_pending_restore(home)
    has_keys = is_restore_pending(home)
    home = home if has_keys else _resolve_empty_data_folder(home)
    backup = BackupFolder.open(
        folder, key_file, skips_damaged_documents=skips_damaged_documents, confirmed_age_days=confirmed_age_days
    )
    files = find_restorable_dumps(backup)
    if has_keys:
        _require_keys_of_backup(backup, home, as_copy)
    with nullcontext(home) if has_keys else _build_home_folder(backup, home, as_copy) as target:
        with open_postgres(target, new=True) as cluster:
            if isinstance(cluster, Settings):
                await require_usable_server(cluster)
            state = await restore_databases(cluster, backup, files, target, as_copy=as_copy)
        write_owner_only_file(target / SAMPLE_CASE_PLAYED_MARKER_FILE, "")
    if is_present(secret := home / SECRETS_FOLDER / PENDING_RESTORE_FILE):
        write_secret(secret, "")
    (home / PENDING_RESTORE_FILE).unlink(missing_ok=True)
    return RestoredInstallation(list(files), state, backup.read_description().taken_at)


def restore_keys(
    home: Path, folder: Path, key_file: Path | None = None, *, confirmed_age_days: int = 0, as_copy: bool = False
) -> None:
    """Create `home` with only the secrets of a full backup. Raises BackupOrRestoreError.

    Under Docker, PostgreSQL cannot start before there is a home folder with its password.
    """
    home = _resolve_empty_data_folder(home)
    backup = BackupFolder.open(folder, key_file, confirmed_age_days=confirmed_age_days)
    find_restorable_dumps(backup)
    with _build_home_folder(backup, home, as_copy) as staging:
        write_owner_only_file(staging / PENDING_RESTORE_FILE, "")


@contextmanager
def _build_home_folder(backup: BackupFolder, home: Path, as_copy: bool) -> Iterator[Path]:
    """Yield a temporary folder with the backup's secrets. It becomes `home` only if the `with` block succeeds.

    A copy gets a signing key of its own, so that it and its original reject each other's tokens.
    """
    staging = home.with_name(f"{home.name}.restoring")
    shutil.rmtree(staging, ignore_errors=True)
    try:
        restore_secrets(backup, staging)
        if as_copy:
            write_owner_only_file(staging / SIGNING_KEY_FILE, create_key_pair()[0].decode())
        yield staging
        staging.rename(home)
    finally:
        shutil.rmtree(staging, ignore_errors=True)


def _require_keys_of_backup(backup: BackupFolder, home: Path, as_copy: bool) -> None:
    differing = {name for name in SECRET_FILES if backup.read_file(f"vault/{name}") != (home / name).read_bytes()}
    if differing - {SIGNING_KEY_FILE}:
        raise BackupOrRestoreError(
            f"{home} has other keys than the backup {backup.path}; move that home folder away, and create a new one"
            " with `reglament restore --keys-only`"
        )
    if bool(differing) != as_copy:
        raise BackupOrRestoreError("give --as-copy in both steps of the restore, or in neither")


async def restore_service(
    home: Path, folder: Path, service: str, key_file: Path | None = None, *, skips_damaged_documents: bool = False
) -> int:
    """Restore one service's database in a stopped installation. Raises BackupOrRestoreError.

    Return the number of lost events: public events of this service that are missing from the backup, although other
    services have copies. If there are any, the service refuses commands. The old database is dropped only after the new
    one is complete.
    """
    backup = BackupFolder.open(folder, key_file, skips_damaged_documents=skips_damaged_documents)
    file = f"services/{service}.dump"
    if not is_present(backup.locate_file(file)):
        raise BackupOrRestoreError(f"the backup holds no {service}; missing: {backup.locate_file(file)}")
    backup.require_intact_files([file])
    if not is_present(home / "installation.json"):
        raise BackupOrRestoreError(f"{home} holds no installation; restore all services into it")
    require_no_pending_restore(home)
    _require_backup_of_same_installation(backup, home)
    if pid := find_pid_holding_data_folder_lock(home):
        raise BackupOrRestoreError(f"{home} is in use by a running installation (process {pid}); stop it first")
    external = await find_external_postgres(home, may_have_moved=True)
    with open_postgres(home, new=True, ignore_host=external is None) as postgres:
        if isinstance(postgres, Settings):
            await require_usable_server(postgres)
            await require_own_databases(home, postgres)
            await _require_stopped_installation(postgres)
        await stores.create_databases(postgres)
        is_demo = InstallationHome.open(home).demonstration and not await _has_real_databases(postgres)
        others = [name for name in stores.DATABASES if name != service]
        await store_kind(postgres, others, is_demo, is_real_home=not is_demo)
        await _replace_database(postgres, service, backup, file, is_demo)
        for neighbour in (s for s in SERVICES if s == service or service in READERS[s]):
            async with open_session(postgres.build_database_dsn(get_database_name(neighbour))) as connection:
                await connection.execute(RESET_DELIVERY_CHECKPOINTS_SQL, f"copy:{service}")
        return (await stores.prepare_databases(postgres, is_demo))[service]


async def confirm_restore(home: Path) -> bool:
    """Let the restored installation in `home` send, and return False if it held nothing back. It may be running."""
    require_installation(home)
    external = await find_external_postgres(home, may_have_moved=True)
    with open_postgres(home, ignore_host=external is None) as postgres:
        await require_connection(postgres)
        if isinstance(postgres, Settings):
            await require_no_foreign_databases(home, postgres)
        return await confirm_restoration(postgres)


def _require_backup_of_same_installation(backup: BackupFolder, home: Path) -> None:
    """Raise BackupOrRestoreError if the backup has another installation's secret. A partial backup has none."""
    if (
        is_present(backup.locate_file("vault/secret"))
        and backup.read_file("vault/secret") != (home / "secret").read_bytes()
    ):
        raise BackupOrRestoreError(f"{backup.path} is a backup of another installation than the one in {home}")


async def _require_stopped_installation(server: Settings) -> None:
    """Raise BackupOrRestoreError unless the server has the installation's databases, and no service is using them."""
    vault, prefix = server.database_name_prefix + get_database_name("vault"), server.database_name_prefix
    async with open_session(server.build_database_dsn("postgres")) as admin:
        if not await admin.fetchval("select true from pg_database where datname = $1", vault):
            raise BackupOrRestoreError(f"the server has no database {vault}; see POSTGRES_HOST and POSTGRES_PREFIX")
        if role := await admin.fetchval(SELECT_CONNECTED_ROLE_SQL, [prefix + service for service in SERVICES]):
            raise BackupOrRestoreError(f"{role} is connected to the server; stop all of the installation's processes")


async def _replace_database(
    postgres: PostgresCluster, service: str, backup: BackupFolder, file: str, is_demo: bool
) -> None:
    """Restore the dump into a new database, then swap it with the old one in a single transaction."""
    tools = await PostgresTools.choose_and_warn(postgres)
    day_files = await find_intact_day_files(backup, service)
    prefix, owner = postgres.database_name_prefix, get_owner_role(service)
    restored = get_database_name(f"{service}_restored")
    name, staging, old = (prefix + get_database_name(service + end) for end in ("", "_restored", "_replaced"))
    async with open_session(postgres.build_database_dsn("postgres")) as admin:
        for leftover in (staging, old):
            await admin.execute(f"drop database if exists {leftover}")
        await admin.execute(CREATE_DATABASE_SQL.format(name=staging, owner=prefix + owner))
        try:
            await restore_service_database(backup, service, day_files, tools, restored)
            await _require_dump_of_same_kind(backup, file, postgres.build_database_dsn(restored), is_demo)
            await _require_dump_of_same_history(postgres, backup.locate_file(file), restored)
            await repair_event_store_after_cluster_move(postgres.build_database_dsn(restored, owner), prefix + service)
        except BaseException:
            await _drop_unfinished_databases(admin, [staging])
            raise
        await admin.execute(
            f"begin; alter database {name} rename to {old}; alter database {staging} rename to {name}; end"
        )
        await admin.execute(f"drop database {old}")
        await ensure_database(admin, service, prefix)


async def _require_dump_of_same_kind(backup: BackupFolder, file: str, restored_dsn: str, is_demo: bool) -> None:
    if await read_stored_kind(restored_dsn) not in (None, is_demo):
        source, target = ("real installation", "demo") if is_demo else ("demo", "real installation")
        raise BackupOrRestoreError(
            f"{backup.locate_file(file)} was taken from a {source}, and cannot become part of a {target};"
            " use a backup of the same installation"
        )


async def _require_dump_of_same_history(postgres: PostgresCluster, dump: Path, restored: str) -> None:
    """Refuse a dump that shares no event with this installation's stores. A backup of one service names no installation."""
    async with open_session(postgres.build_database_dsn(restored)) as connection:
        rows = await connection.fetch(SELECT_FIRST_EVENTS_SQL)
    if not rows:
        return
    for service in SERVICES:
        with suppress(PostgresError):  # The database that is being replaced may be damaged.
            async with open_session(postgres.build_database_dsn(get_database_name(service))) as connection:
                if await connection.fetchval(HAS_ANY_EVENT_SQL, [row["id"] for row in rows]):
                    return
    raise BackupOrRestoreError(f"{dump} is a backup of another installation: none of its events is known here")


async def _has_real_databases(cluster: PostgresCluster) -> bool:
    return await find_kind(cluster, is_real_home=False) is False


async def _settle_restored_kind(
    cluster: PostgresCluster, backup: BackupFolder, files: dict[str, str], path: Path
) -> None:
    """Give real databases a real home folder, and refuse a backup that mixes both kinds.

    A real installation has a demo's home folder if `reglament secrets` ran without DEMO=0 before 2.0.0. Its backups must
    still open.
    """
    home = InstallationHome.open(path)
    if home.demonstration and await _has_real_databases(cluster):
        if "demonstration" not in files:  # Without its clock, an earlier release's demo looks real.
            raise BackupOrRestoreError(f"missing: {backup.locate_file('services/demonstration.dump')}")
        require_recent_backup(backup, datetime.now(UTC), is_known_real=True)
        home = home.declare_real()
    for name, file in files.items():
        dsn = cluster.build_database_dsn(get_database_name(name))
        await _require_dump_of_same_kind(backup, file, dsn, home.demonstration)
    if not home.demonstration:  # An earlier release's demo may be real after all, so its first start decides.
        await store_kind(cluster, stores.DATABASES, demonstration=False, is_real_home=True)


def find_restorable_dumps(backup: BackupFolder) -> dict[str, str]:
    """Return the dump file of each database.

    Raises BackupOrRestoreError if a dump or a secret is missing or damaged, or if the backup is too old.
    """
    if not is_present(backup.locate_file(f"vault/{BACKUP_TIME_FILE}")):
        raise BackupOrRestoreError(
            f"{backup.path / 'vault'} holds no backup of the vault: back up all services together"
        )
    files = {name: f"services/{name}.dump" for name in SERVICES} | {"vault": "vault/vault.dump"}
    if is_present(backup.locate_file(clock := "services/demonstration.dump")):
        files["demonstration"] = clock
    backup.require_intact_files([*(f"vault/{name}" for name in (BACKUP_TIME_FILE, *SECRET_FILES)), *files.values()])
    require_recent_backup(backup, datetime.now(UTC))
    return files


def restore_secrets(backup: BackupFolder, home: Path) -> None:
    """Create `home` with the backup's secrets. Raises BackupOrRestoreError if one of them is damaged."""
    contents = {name: backup.read_file(f"vault/{name}") for name in SECRET_FILES}
    if not are_secrets_intact(contents):
        raise BackupOrRestoreError(
            f"the secret or the signing key in {backup.path / 'vault'} is damaged; use another copy of the backup"
        )
    home.mkdir(mode=0o700, parents=True)
    for name, content in contents.items():
        (home / name).touch(mode=0o600)
        (home / name).write_bytes(content)


async def restore_databases(
    cluster: PostgresCluster, backup: BackupFolder, files: dict[str, str], home: Path, *, as_copy: bool = False
) -> RestorationState:
    """Create the databases of `home` from the dumps. Raises BackupOrRestoreError, and then leaves no database."""
    _require_same_database_prefix(backup, cluster)
    tools = await PostgresTools.choose_and_warn(cluster)
    async with _drop_databases_on_failure(cluster):
        day_files = await find_all_intact_day_files(backup)
        await stores.create_databases(cluster)
        with track_progress("Restoring", len(files), "databases") as progress:
            for name, file in files.items():
                progress.title = f"Restoring {name}"
                if name in SERVICES:
                    await restore_service_database(backup, name, day_files[name], tools, get_database_name(name))
                else:
                    backup.restore_dump(file, tools, get_database_name(name))
                progress.done += 1
        await _settle_restored_kind(cluster, backup, files, home)
        for service in SERVICES:
            await repair_event_store_after_cluster_move(
                cluster.build_database_dsn(get_database_name(service), get_owner_role(service)),
                cluster.database_name_prefix + service,
            )
        await reapply_personal_data_erasures(cluster)
        state = await record_restoration(cluster, "copy" if as_copy else "unconfirmed", datetime.now(UTC))
        await record_backup_completed(
            cluster, backup.read_description().taken_at, is_encrypted=bool(backup.secret_keys)
        )
        if isinstance(cluster, Settings):
            await claim_databases_for_installation(home, cluster)
    return state


def _require_same_database_prefix(backup: BackupFolder, cluster: PostgresCluster) -> None:
    """Raise BackupOrRestoreError if the backup was taken with another POSTGRES_PREFIX: its dumps would name the wrong roles."""
    prefix = backup.read_description().postgres_prefix
    if prefix != cluster.database_name_prefix:
        remedy = f"set POSTGRES_HOST and POSTGRES_PREFIX={prefix}" if prefix else "unset POSTGRES_PREFIX"
        raise BackupOrRestoreError(f"a backup restores only under the prefix with which it was taken; {remedy}")


@asynccontextmanager
async def _drop_databases_on_failure(cluster: PostgresCluster) -> AsyncIterator[None]:
    """Context manager for a restore: drop the installation's databases if the `with` block fails.

    It first checks that none of these databases exists yet, so only newly created ones are dropped.
    """
    names = [cluster.database_name_prefix + get_database_name(name) for name in stores.DATABASES]
    async with open_session(cluster.build_database_dsn("postgres")) as admin:
        if existing := await admin.fetchval(
            "select min(datname) from pg_database where datname = any($1::text[])", names
        ):
            raise BackupOrRestoreError(
                f"the server already has the database {existing}; use another server, or rename the old databases"
            )
        try:
            yield
        except BaseException:
            await _drop_unfinished_databases(admin, names)
            raise


async def _drop_unfinished_databases(admin: Connection, names: Sequence[str]) -> None:
    try:
        await asyncio.sleep(0)  # Ctrl-C during pg_restore cancels the next await, which must not be one of the drops.
    finally:
        for name in names:
            await admin.execute(f"drop database if exists {name} with (force)")


def _resolve_empty_data_folder(home: Path) -> Path:
    """Return the home's real path. Raises BackupOrRestoreError unless a restored folder can be renamed to it."""
    home = Path(os.path.realpath(home))
    if home.is_mount() and not is_present(home / "installation.json"):
        raise BackupOrRestoreError(f"{home} is a mount point; set REGLAMENT_HOME to a new folder inside it")
    if is_present(home) and any(home.iterdir()):
        raise BackupOrRestoreError(f"{home} is not empty; restore into a new REGLAMENT_HOME")
    return home


def require_recent_backup(backup: BackupFolder, now: datetime, *, is_known_real: bool = False) -> None:
    """Raise BackupOrRestoreError if the backup of the key vault is older than the limit in `backup.yaml`,
    and the operator has not confirmed its age.

    An old backup may hold the encryption keys of people whose data has since been erased. A demo's backup never
    expires, because its people are fictional.
    """
    is_demo, taken_at, _ = backup.read_description()
    if is_demo and not is_known_real:
        return
    days = load_bundled_yaml(Path(__file__).parent / "backup.yaml")["vault_days"]["value"]
    age = now - taken_at
    if age > timedelta(days=days) and age.days > backup.confirmed_age_days:
        raise BackupOrRestoreError(
            f"the backup is {age.days} days old, so it may bring back people whose data has been erased since. If you have"
            f" no newer one, add `--confirm-age {age.days}`, and then repeat every erasure made after {taken_at:%Y-%m-%d}"
        )
