"""Use a PostgreSQL server that the operator installed, for `reglament run` and `reglament stack`.

The home folder remembers its server. A forgotten or mistyped variable then stops the start, instead of starting an
empty installation or taking over the databases of another one.
"""

import os
import sys
from pathlib import Path

import asyncpg

from deploy.postgres.embedded import EmbeddedPostgres
from deploy.postgres.provision import get_database_name, get_owner_role
from deploy.postgres.requirements import check_postgres_requirements
from deploy.postgres.session import open_session
from deploy.requirements import RequirementsNotMet, enforce_requirements
from reglament.settings import Settings
from reglament.storage import stores
from reglament.storage.home_folder import InstallationHomeUnusable, write_owner_only_file
from reglament.storage.passwords import SECRETS_FOLDER, write_postgres_passwords
from shared.environment import ConfigurationError

SERVER_RECORD_FILE = "postgres-server"
SELECT_DATABASE_OWNER_SQL = "select pg_get_userbyid(datdba)::text from pg_database where datname = $1"
BUNDLED_DATABASES_WARNING = """\
warning: POSTGRES_HOST is ignored, because {home} has its databases on the bundled PostgreSQL.
To move them, take a backup and restore it into a new home folder (docs/operations/postgresql.md).
"""


def find_external_postgres(home: Path) -> Settings | None:
    """Return the settings of the server in POSTGRES_HOST, or None if this installation uses the bundled server.

    Raises InstallationHomeUnusable or ConfigurationError.
    """
    if not os.environ.get("POSTGRES_HOST"):
        require_no_recorded_server(home)
        return None
    if EmbeddedPostgres(home).data.exists():
        sys.stderr.write(BUNDLED_DATABASES_WARNING.format(home=home))
        return None
    given = read_postgres_settings(home)
    return given.model_copy(update={"secrets": home / SECRETS_FOLDER, "postgres_admin_password": given.admin_password})


def read_postgres_settings(home: Path) -> Settings:
    """Read the PostgreSQL variables. Secrets come from the home folder, unless SECRETS names another folder."""
    return Settings.from_environment({**os.environ, "SECRETS": os.environ.get("SECRETS") or str(home / SECRETS_FOLDER)})


def require_no_recorded_server(home: Path) -> None:
    """Raise InstallationHomeUnusable if this installation's databases are on a server other than the bundled one."""
    if recorded := _read_recorded_server(home):
        raise InstallationHomeUnusable(f"{home} has its databases on your own PostgreSQL; set {recorded}")


def record_server(home: Path, server: Settings) -> None:
    write_owner_only_file(home / SERVER_RECORD_FILE, _describe_server(server))


async def prepare_external_postgres(home: Path, server: Settings) -> None:
    """Check the server, and create the databases and roles that it lacks. Call this while the home is locked.

    Raises RequirementsNotMet, InstallationHomeUnusable or ConfigurationError.
    """
    await require_usable_server(server)
    passwords = write_postgres_passwords(home)
    await require_own_databases(home, server)
    await _require_expected_owners(server)
    await stores.create_databases(server, passwords)
    record_server(home, server)
    if error := await _try_service_login(server):
        raise RequirementsNotMet(
            f"PostgreSQL, logins: the services cannot log in ({error}); in pg_hba.conf, allow every user to connect from"
            " this machine with the method scram-sha-256"
        )


async def require_usable_server(server: Settings) -> None:
    """Raise RequirementsNotMet if Reglament cannot run on the server, and print a warning for each lesser fault."""
    requirements = await check_postgres_requirements(server, stores.DATABASES)
    enforce_requirements(requirement for requirement in requirements if requirement.to_start)
    sys.stderr.writelines(f"warning: PostgreSQL, {r.name}: {r.says}\n" for r in requirements if not r.met)


async def require_own_databases(home: Path, server: Settings) -> None:
    """Raise InstallationHomeUnusable if this installation's databases are missing, or the server has another's."""
    recorded, current = _read_recorded_server(home), _describe_server(server)
    async with open_session(server.build_database_dsn("postgres")) as admin:
        name = server.database_name_prefix + get_database_name("vault")
        has_databases = await admin.fetchval(SELECT_DATABASE_OWNER_SQL, name) is not None
    if recorded and not has_databases:
        raise InstallationHomeUnusable(
            f"the server at {current} has no database {name}; {home} last ran with {recorded}."
            " Correct the variables, or restore a backup into a new home folder"
        )
    if has_databases and recorded != current and (error := await _try_service_login(server)):
        raise InstallationHomeUnusable(
            f"the server already has an installation, and the passwords in {home} do not open it ({error});"
            " set REGLAMENT_HOME to that installation's folder, or choose another POSTGRES_PREFIX"
        )


async def require_server_of_home(home: Path, server: Settings) -> None:
    """Raise InstallationHomeUnusable if the home last ran on another server, and its passwords do not open this one.

    A backup with the keys of one installation and the databases of another would look complete, but be useless.
    """
    bundled, recorded = EmbeddedPostgres(home), _read_recorded_server(home)
    if recorded:
        await require_own_databases(home, server.model_copy(update={"secrets": home / SECRETS_FOLDER}))
    elif bundled.data.exists() and server.postgres_host != str(bundled.socket) and await _try_service_login(server):
        raise InstallationHomeUnusable(f"{home} has its databases on the bundled PostgreSQL; unset POSTGRES_HOST")


async def _require_expected_owners(server: Settings) -> None:
    """Raise RequirementsNotMet for a database that somebody created by hand, in which the migrations may create nothing."""
    async with open_session(server.build_database_dsn("postgres")) as admin:
        for name in stores.DATABASES:
            database, expected = (
                server.database_name_prefix + n for n in (get_database_name(name), get_owner_role(name))
            )
            if (owner := await admin.fetchval(SELECT_DATABASE_OWNER_SQL, database)) not in (None, expected):
                raise RequirementsNotMet(
                    f"PostgreSQL, rights: {database} belongs to {owner} instead of {expected}; drop the database if it is"
                    " empty, and Reglament creates it"
                )


async def _try_service_login(server: Settings) -> Exception | None:
    """Log in as one of the services. Return None, or the error if the password is missing or the server refuses."""
    try:
        async with open_session(server.build_database_dsn(get_database_name("intake"), "intake")):
            return None
    except (asyncpg.PostgresError, ConfigurationError) as error:
        return error


def _describe_server(server: Settings) -> str:
    prefix = f" POSTGRES_PREFIX={server.postgres_prefix}" if server.postgres_prefix else ""
    return f"POSTGRES_HOST={server.postgres_host} POSTGRES_PORT={server.postgres_port}{prefix}"


def _read_recorded_server(home: Path) -> str | None:
    record = home / SERVER_RECORD_FILE
    return record.read_text() if record.exists() else None
