"""Use a PostgreSQL server that the operator installed, for `reglament run` and `reglament stack`.

The home folder records which server it uses, and a comment on the key vault's database identifies the installation. A
forgotten or mistyped variable then stops the start, instead of starting an empty installation or taking over the
databases of another one.
"""

import hmac
import os
import sys
from pathlib import Path

import asyncpg

from deploy.postgres.embedded import EmbeddedPostgres
from deploy.postgres.provision import get_database_name, get_owner_role
from deploy.postgres.requirements import CONNECTION_ERRORS, check_postgres_requirements
from deploy.postgres.session import open_session
from deploy.requirements import RequirementsNotMet
from reglament.settings import Settings
from reglament.storage import stores
from reglament.storage.home_folder import InstallationHomeUnusable, write_owner_only_file
from reglament.storage.passwords import SECRETS_FOLDER, write_postgres_passwords
from shared.environment import ConfigurationError
from shared.paths import is_present

SAVED_SERVER_ADDRESS_FILE = "postgres-server"
SELECT_DATABASE_OWNER_SQL = "select pg_get_userbyid(datdba)::text from pg_database where datname = $1"
SELECT_DATABASE_COMMENT_SQL = "select shobj_description(oid, 'pg_database') from pg_database where datname = $1"
WAS_LOGIN_AUTHENTICATED_SQL = "select coalesce(system_user ~ '^(scram-sha-256|md5|password):', false)"
LOGIN_FAILURE_ERRORS = (
    asyncpg.InvalidAuthorizationSpecificationError,
    asyncpg.InvalidCatalogNameError,
    asyncpg.InsufficientPrivilegeError,
    ConfigurationError,
)
INSTALLATION_COMMENT_PREFIX = "Reglament installation "
DATABASES_ALREADY_CLAIMED_HINT = "set REGLAMENT_HOME to that installation's folder, or choose another POSTGRES_PREFIX"
POSTGRES_HOST_IGNORED_WARNING = """\
warning: POSTGRES_HOST is ignored, because {home} has its databases on the bundled PostgreSQL.
To move them, take a backup and restore it into a new home folder (docs/operations/postgresql.md).
"""


async def find_external_postgres(home: Path, *, may_have_moved: bool = False) -> Settings | None:
    """Return the settings of the server in POSTGRES_HOST, or None if this installation uses the bundled server.

    A home that has bundled databases keeps them, with a warning. Under Docker, however, such a home may now serve the
    other server, and its bundled data is then outdated. Backups and restores pass `may_have_moved` to check for that.
    Raises InstallationHomeUnusable, ConfigurationError or RequirementsNotMet.
    """
    if not os.environ.get("POSTGRES_HOST"):
        require_bundled_postgres_in_use(home)
        return None
    if is_present(EmbeddedPostgres(home).data) and not (
        may_have_moved and await _may_have_moved_to_external_server(home)
    ):
        sys.stderr.write(POSTGRES_HOST_IGNORED_WARNING.format(home=home))
        return None
    given = read_postgres_settings(home)
    return given.model_copy(update={"secrets": home / SECRETS_FOLDER, "postgres_admin_password": given.admin_password})


async def _may_have_moved_to_external_server(home: Path) -> bool:
    """Return whether this installation may have moved from its bundled PostgreSQL to the server in POSTGRES_HOST.

    Raises RequirementsNotMet if that server cannot be asked, and the bundled one is not running.
    """
    bundled, server = EmbeddedPostgres(home), read_postgres_settings(home)
    try:
        if server.postgres_host == str(bundled.socket) or not await _try_service_login(server):
            return True
        return bundled.owner_pid is None and await _may_hold_this_installations_databases(home, server)
    except CONNECTION_ERRORS as error:
        if bundled.owner_pid is not None:
            return False
        raise RequirementsNotMet(
            f"PostgreSQL, connection: the server in POSTGRES_HOST can't be reached ({error});"
            f" to use the bundled server in {home}, unset POSTGRES_HOST"
        ) from None


def read_postgres_settings(home: Path) -> Settings:
    """Read the PostgreSQL variables. Secrets come from the home folder, unless SECRETS names another folder.

    DEMO is ignored, so that it cannot switch off TLS for a real installation's home.
    """
    secrets = os.environ.get("SECRETS") or str(home / SECRETS_FOLDER)
    return Settings.from_environment({**os.environ, "SECRETS": secrets, "DEMO": "0"})


def require_bundled_postgres_in_use(home: Path) -> None:
    """Raise InstallationHomeUnusable if this installation uses an external PostgreSQL instead of the bundled one."""
    if recorded := _read_saved_server_address(home):
        raise InstallationHomeUnusable(f"{home} has its databases on your own PostgreSQL; set {recorded}")


def save_server_address_in_data_folder(home: Path, server: Settings) -> None:
    write_owner_only_file(home / SAVED_SERVER_ADDRESS_FILE, _format_server_address_as_env_variables(server))


async def claim_databases_for_installation(home: Path, server: Settings) -> None:
    """Link the databases on this server to this installation, with a file in its home folder and a database comment."""
    save_server_address_in_data_folder(home, server)
    async with open_session(server.build_database_dsn("postgres")) as admin:
        await admin.execute(
            f"comment on database {_get_vault_database_name(server)} is '{_build_database_ownership_comment(home)}'"
        )


async def prepare_external_postgres(home: Path, server: Settings) -> None:
    """Check the server, and create the databases and roles that it lacks. Call this while the home is locked.

    Raises RequirementsNotMet, InstallationHomeUnusable or ConfigurationError.
    """
    await require_usable_server(server)
    passwords = write_postgres_passwords(home)
    await require_own_databases(home, server)
    await _require_expected_database_owners(server)
    await stores.create_databases(server, passwords)
    await claim_databases_for_installation(home, server)
    if error := await _try_service_login(server):
        raise RequirementsNotMet(
            f"PostgreSQL, logins: the services cannot log in ({error}); in pg_hba.conf, allow every user to connect from"
            " this machine with the method scram-sha-256"
        )


async def require_usable_server(server: Settings) -> None:
    """Raise RequirementsNotMet if Reglament cannot run on this PostgreSQL server. Print a warning for each lesser problem."""
    requirements = await check_postgres_requirements(server, stores.DATABASES)
    if unmet := [f"PostgreSQL, {r.name}: {r.says}" for r in requirements if r.to_start and not r.met]:
        raise RequirementsNotMet("\n".join(unmet))
    sys.stderr.writelines(f"warning: PostgreSQL, {r.name}: {r.says}\n" for r in requirements if not r.met)


async def require_own_databases(home: Path, server: Settings) -> None:
    """Raise InstallationHomeUnusable if the server lacks this installation's databases, or has those of another installation."""
    recorded, current, name = (
        _read_saved_server_address(home),
        _format_server_address_as_env_variables(server),
        _get_vault_database_name(server),
    )
    async with open_session(server.build_database_dsn("postgres")) as admin:
        has_databases = await admin.fetchval(SELECT_DATABASE_OWNER_SQL, name) is not None
    if recorded and not has_databases:
        raise InstallationHomeUnusable(
            f"the server at {current} has no database {name}; {home} last ran with {recorded}."
            " Correct the variables, or restore a backup into a new home folder"
        )
    await _require_databases_not_claimed_by_another_installation(home, server)
    if has_databases and recorded != current:
        await _require_stored_password_works(home, server)


async def require_no_foreign_databases(home: Path, server: Settings) -> None:
    """Raise InstallationHomeUnusable if the databases on this server are known to be another installation's.

    A backup with the keys of one installation and the databases of another would look complete, but be useless.
    """
    if _read_saved_server_address(home):
        await require_own_databases(home, server.model_copy(update={"secrets": home / SECRETS_FOLDER}))
    else:
        await _require_databases_not_claimed_by_another_installation(home, server)


async def _may_hold_this_installations_databases(home: Path, server: Settings) -> bool:
    async with open_session(server.build_database_dsn("postgres")) as admin:
        has_databases = await admin.fetchval(SELECT_DATABASE_OWNER_SQL, _get_vault_database_name(server)) is not None
    return has_databases and not await _is_claimed_by_another_installation(home, server)


async def _is_claimed_by_another_installation(home: Path, server: Settings) -> bool:
    async with open_session(server.build_database_dsn("postgres")) as admin:
        comment: str = await admin.fetchval(SELECT_DATABASE_COMMENT_SQL, _get_vault_database_name(server)) or ""
    return comment.startswith(INSTALLATION_COMMENT_PREFIX) and comment != _build_database_ownership_comment(home)


async def _require_databases_not_claimed_by_another_installation(home: Path, server: Settings) -> None:
    if await _is_claimed_by_another_installation(home, server):
        raise InstallationHomeUnusable(
            f"the server already has an installation, which is not the one in {home}; {DATABASES_ALREADY_CLAIMED_HINT}"
        )


async def _require_stored_password_works(home: Path, server: Settings) -> None:
    """Check that the server's databases belong to this installation, by logging in with a stored service password.

    Raises InstallationHomeUnusable if the login fails, or if the server does not check passwords.
    """
    if error := await _try_service_login(server):
        raise InstallationHomeUnusable(
            f"the server already has an installation, and the passwords in {home} do not open it ({error});"
            f" {DATABASES_ALREADY_CLAIMED_HINT}"
        )
    async with open_session(server.build_database_dsn(get_database_name("intake"), "intake")) as service:
        if not await service.fetchval(WAS_LOGIN_AUTHENTICATED_SQL):
            raise InstallationHomeUnusable(
                f"the server already has an installation, and checks no passwords, so it may not be the one in {home};"
                " in pg_hba.conf, use the method scram-sha-256, or choose another POSTGRES_PREFIX"
            )


async def _require_expected_database_owners(server: Settings) -> None:
    """Raise RequirementsNotMet if a database has an unexpected owner, as when created by hand. Migrations could not use it."""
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
    except LOGIN_FAILURE_ERRORS as error:
        return error


def _get_vault_database_name(server: Settings) -> str:
    return server.database_name_prefix + get_database_name("vault")


def _build_database_ownership_comment(home: Path) -> str:
    return INSTALLATION_COMMENT_PREFIX + hmac.digest((home / "secret").read_bytes(), b"databases", "sha256").hex()


def _format_server_address_as_env_variables(server: Settings) -> str:
    prefix = f" POSTGRES_PREFIX={server.postgres_prefix}" if server.postgres_prefix else ""
    return f"POSTGRES_HOST={server.postgres_host} POSTGRES_PORT={server.postgres_port}{prefix}"


def _read_saved_server_address(home: Path) -> str | None:
    record = home / SAVED_SERVER_ADDRESS_FILE
    return record.read_text() if is_present(record) else None
