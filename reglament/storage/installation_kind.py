"""An installation's kind, real or demo, which each of its databases stores once and for all.

A demo signs for any IIN and has users with a published password. Real data must therefore never be served as a demo,
nor a demo's accounts as real ones, whatever a process's variables say.
"""

from collections.abc import Iterable
from logging import WARNING

from asyncpg import UndefinedTableError

from deploy.postgres.provision import PostgresCluster, get_database_name, get_owner_role
from deploy.postgres.session import open_session
from deploy.requirements import RequirementsNotMet
from reglament.storage.home import WrongInstallationKind
from shared.telemetry.log import log

STORE_KIND_SQL = """select pg_advisory_xact_lock(hashtext('installation_kind'));
  create table if not exists installation_kind(
    is_demo boolean not null, only_row boolean primary key default true check (only_row));
  grant select on installation_kind to {role};
  insert into installation_kind values ({is_demo}) on conflict do nothing"""
SELECT_KIND_SQL = "select is_demo from installation_kind"
REAL_STARTED_AS_DEMO = (
    "a real installation, which cannot run as a demo: anyone could log in as any user. Set DEMO=0, also for every"
    " `docker compose` command, and use that installation's home folder. A demo needs its own home folder and databases."
)
DEMO_STARTED_AS_REAL = (
    "a demo, which cannot run as a real installation: its users have a published password. Set DEMO=1, and use the"
    " demo's home folder. A real installation needs its own home folder and databases."
)
PROBABLE_DEMO_STARTED_AS_REAL = (
    "the databases have run as a demo, and the secret demonstration-operator is not empty. If they hold real cases, do not"
    " start them as a demo, which is permanent: follow docs/operations/upgrade-to-1.1.md. Otherwise they belong to"
    f" {DEMO_STARTED_AS_REAL}"
)


async def read_stored_kind(dsn: str) -> bool | None:
    """Return True for a demo's database, False for a real one, and None if it stores no kind yet."""
    async with open_session(dsn) as connection:
        try:
            is_demo: bool | None = await connection.fetchval(SELECT_KIND_SQL)
        except UndefinedTableError:
            return None
    return is_demo


async def require_stored_kind(cluster: PostgresCluster, name: str, demonstration: bool | None) -> bool:
    """Return whether a database is a demo's, read with a running process's rights.

    Raises WrongInstallationKind if the other kind is asked for, or RequirementsNotMet.
    """
    is_demo = await read_stored_kind(cluster.build_database_dsn(get_database_name(name), name))
    if is_demo is None:
        raise RequirementsNotMet(
            "the databases do not say yet whether this installation is real or a demo;"
            " run `reglament process provision` first"
        )
    if demonstration is not None:
        _require_same_kind(cluster, name, is_demo, demonstration)
    return is_demo


async def store_kind(
    cluster: PostgresCluster, names: Iterable[str], demonstration: bool, *, is_real_home: bool | None
) -> None:
    """Store the kind in the databases that lack it. Raises WrongInstallationKind before it writes to any."""
    stored = {name: await read_stored_kind(_build_owner_dsn(cluster, name)) for name in names}
    for name, is_demo in stored.items():
        _require_same_kind(cluster, name, is_demo, demonstration)
    if set(stored.values()) == {None}:
        inferred = await find_kind(cluster, is_real_home=is_real_home)
        if inferred and not demonstration:
            raise WrongInstallationKind(PROBABLE_DEMO_STARTED_AS_REAL)
        _require_same_kind(cluster, "vault", inferred, demonstration)
    for name in (name for name, is_demo in stored.items() if is_demo is None):
        async with open_session(_build_owner_dsn(cluster, name)) as owner:
            await owner.execute(STORE_KIND_SQL.format(role=cluster.database_name_prefix + name, is_demo=demonstration))
            # A concurrent start may have stored the other kind.
            _require_same_kind(cluster, name, await owner.fetchval(SELECT_KIND_SQL), demonstration)


async def find_kind(cluster: PostgresCluster, *, is_real_home: bool | None) -> bool | None:
    """Return True for a demo's databases, False for real ones, and None for new ones.

    Releases up to 6d8ba1e1 stored no kind, but created the clock's table only when they started as a demo. If the home
    folder is known to be a real installation's, such a start was a mistake. If its kind is unknown (None), nothing
    tells the two apart, and this raises WrongInstallationKind.
    """
    if (is_demo := await read_stored_kind(_build_owner_dsn(cluster, "vault"))) is not None:
        return is_demo
    if not await _has_table(cluster, "demonstration", "clock"):
        return False if await _has_table(cluster, "vault", "keys") else None
    if is_real_home is None:
        raise WrongInstallationKind(
            "these databases have run as a demo, but may hold real cases. Give `provision` the secret"
            " demonstration-operator from the home folder, which tells whether the installation is real."
        )
    if is_real_home:
        log("once-started-as-demo", level=WARNING, says="anyone could log in then; review the security log")
    return not is_real_home


def _require_same_kind(cluster: PostgresCluster, name: str, is_demo: bool | None, demonstration: bool) -> None:
    if is_demo not in (None, demonstration):
        raise WrongInstallationKind(
            f"the database {cluster.database_name_prefix}{get_database_name(name)} belongs to"
            f" {DEMO_STARTED_AS_REAL if is_demo else REAL_STARTED_AS_DEMO}"
        )


async def _has_table(cluster: PostgresCluster, name: str, table: str) -> bool:
    async with open_session(_build_owner_dsn(cluster, name)) as owner:
        return bool(await owner.fetchval("select to_regclass($1) is not null", table))


def _build_owner_dsn(cluster: PostgresCluster, name: str) -> str:
    return cluster.build_database_dsn(get_database_name(name), get_owner_role(name))
