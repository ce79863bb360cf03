"""Check that a PostgreSQL server meets an installation's requirements, whoever operates it."""

from collections.abc import Iterable, Mapping, Sequence
from datetime import UTC, datetime, timedelta
from typing import Any

import asyncpg

from deploy.postgres.provision import PostgresCluster, get_database_name
from deploy.postgres.session import open_session
from deploy.requirements import RequirementsNotMet, ServerRequirement
from shared.kernel.postgres.collation import SELECT_COLLATION_FIXES_SQL

MIN_POSTGRES_VERSION = 17
MIN_CONNECTIONS = 200
CONNECTION_ERRORS = (OSError, asyncpg.PostgresError, asyncpg.InterfaceError)
LONG_TRANSACTION_AGE = timedelta(seconds=10)
MAX_CLOCK_SKEW = timedelta(seconds=5)
TIMEOUT_SETTING_FOR_POOLER_DETECTION = "61s"
"""An unusual timeout value that is used to detect a connection pooler.

The check sets it when connecting and then reads it back. A different value means that a pooler dropped the setting.
"""
SELECT_SERVER_INFO_SQL = """select current_setting('server_version_num')::int / 10000 as version, version() as called,
    current_setting('idle_in_transaction_session_timeout') as timeout, pg_backend_pid() as pid, clock_timestamp() as now,
    current_setting('max_connections')::int as connections, rolname as role,
    rolsuper or rolcreaterole and (rolcreatedb or not exists(
      select from unnest($1::text[]) name where name not in (select datname from pg_database))) as may
  from pg_roles where rolname = current_user"""
SELECT_DATABASES_SQL = """select datname as name, pg_encoding_to_char(encoding) as encoding
  from pg_database where datname = any($1::text[]) and has_database_privilege(oid, 'connect') order by datname"""
SELECT_BLOCKING_TRANSACTION_SQL = """\
select datname as database, application_name as what, xact_start as since from pg_stat_activity
    where backend_xid is not null and xact_start < now() - $1::interval and datname <> all($2::text[])
  union all select database, gid, prepared from pg_prepared_xacts where prepared < now() - $1::interval
  order by since limit 1"""


async def check_postgres_requirements(cluster: PostgresCluster, names: Sequence[str]) -> list[ServerRequirement]:
    """Check the PostgreSQL server's requirements, as far as the administrator's account can see them.

    If the server is unreachable, report only that. `names` are the services that have a database.
    """
    try:
        admin = await asyncpg.connect(
            cluster.build_database_dsn("postgres"),
            server_settings={"idle_in_transaction_session_timeout": TIMEOUT_SETTING_FOR_POOLER_DETECTION},
        )
    except CONNECTION_ERRORS as error:
        return [_describe_connection_failure(error)]
    try:
        started_at = datetime.now(UTC)
        our_databases = [cluster.database_name_prefix + get_database_name(name) for name in names]
        server_info = await admin.fetchrow(SELECT_SERVER_INFO_SQL, our_databases)
        assert server_info is not None
        clock_skew = max(started_at - server_info["now"], server_info["now"] - datetime.now(UTC))
        is_direct = (server_info["pid"], server_info["timeout"]) == (
            admin.get_server_pid(),
            TIMEOUT_SETTING_FOR_POOLER_DETECTION,
        )
        blocking_transaction = await admin.fetchrow(
            SELECT_BLOCKING_TRANSACTION_SQL, LONG_TRANSACTION_AGE, our_databases
        )
        encodings = {row["name"]: row["encoding"] for row in await admin.fetch(SELECT_DATABASES_SQL, our_databases)}
    finally:
        await admin.close()
    existing = [name for name, database in zip(names, our_databases, strict=True) if database in encodings]
    return [
        _check_no_connection_pooler(is_direct),
        *_check_server_settings(server_info),
        _check_encoding(encodings),
        await _check_collation(cluster, existing if server_info["version"] >= MIN_POSTGRES_VERSION else ()),
        _check_clock_skew(clock_skew),
        _check_for_long_transactions_of_other_programs(blocking_transaction),
    ]


async def require_connection(cluster: PostgresCluster) -> None:
    """Raise RequirementsNotMet, with the cause, if the administrator cannot log in."""
    try:
        await (await asyncpg.connect(cluster.build_database_dsn("postgres"))).close()
    except CONNECTION_ERRORS as error:
        raise RequirementsNotMet(f"PostgreSQL, connection: {_describe_connection_failure(error).says}") from None


def _build_requirement_result(name: str, met: bool, message: str, to_start: bool = True) -> ServerRequirement:
    return ServerRequirement("PostgreSQL", name, met, message, to_start)


def _describe_connection_failure(error: Exception) -> ServerRequirement:
    if "startup parameter" in str(error):
        return _check_no_connection_pooler(False)
    reason = str(error) or type(error).__name__
    if isinstance(error, asyncpg.InvalidPasswordError):
        message = f"the user or the password is wrong ({reason}); see POSTGRES_ADMIN, and POSTGRES_ADMIN_PASSWORD"
        message += " or the secret postgres-admin"
    elif isinstance(error, asyncpg.InvalidAuthorizationSpecificationError):
        message = f"the login is refused ({reason}); see POSTGRES_ADMIN, PGSSLMODE and the server's pg_hba.conf"
    elif isinstance(error, asyncpg.InsufficientPrivilegeError):
        message = f"{error.message}; grant POSTGRES_ADMIN the right to connect to the database postgres"
    else:
        message = f"it can't be reached ({reason}); see POSTGRES_HOST and POSTGRES_PORT. A server on another machine"
        message += " needs TLS, with a certificate for that name from the authority in PGSSLROOTCERT"
    return _build_requirement_result("connection", False, message)


def _check_no_connection_pooler(is_direct: bool) -> ServerRequirement:
    message = (
        "the services connect directly to the server"
        if is_direct
        else (
            "a connection pooler is in use, which loses session settings, locks and notifications; connect directly with"
            " POSTGRES_HOST and POSTGRES_PORT"
        )
    )
    return _build_requirement_result("pooler", is_direct, message)


def _check_server_settings(server_info: Any) -> list[ServerRequirement]:
    can_create, connections = server_info["may"], server_info["connections"]
    rights = (
        "may create databases and roles"
        if can_create
        else "needs CREATEDB and CREATEROLE to create databases and roles"
    )
    return [
        _build_requirement_result(
            "version",
            server_info["version"] >= MIN_POSTGRES_VERSION,
            f"{server_info['called'].split(' on ')[0]}; {MIN_POSTGRES_VERSION} or later is needed",
        ),
        _build_requirement_result("rights", can_create, f"{server_info['role']} {rights}"),
        _build_requirement_result(
            "connections",
            connections >= MIN_CONNECTIONS,
            f"max_connections is {connections}; with one process of each kind, peak load needs {MIN_CONNECTIONS}",
            to_start=False,
        ),
    ]


def _check_encoding(encodings: Mapping[str, str]) -> ServerRequirement:
    """Check that the installation's existing databases use UTF8. New ones always get it, whatever the server's default is."""
    wrong = [f"{name} has {encoding}" for name, encoding in encodings.items() if encoding != "UTF8"]
    message = (
        f"{', '.join(wrong)}, but Kazakh texts need UTF8; drop the database if it is empty, and Reglament creates it"
        if wrong
        else "texts are stored in UTF8"
    )
    return _build_requirement_result("encoding", not wrong, message)


async def _check_collation(cluster: PostgresCluster, names: Iterable[str]) -> ServerRequirement:
    wrongly_sorted = [
        get_database_name(name)
        for name in names
        if await _has_wrong_collation(cluster.build_database_dsn(get_database_name(name)))
    ]
    message = (
        "texts are sorted by their code points"
        if not wrongly_sorted
        else (
            f"{', '.join(wrongly_sorted)}: created with another collation; run `reglament process provision` to fix it"
        )
    )
    return _build_requirement_result("collation", not wrongly_sorted, message, to_start=False)


async def _has_wrong_collation(dsn: str) -> bool:
    async with open_session(dsn) as connection:
        return bool(await connection.fetch(SELECT_COLLATION_FIXES_SQL, "public", None))


def _check_clock_skew(clock_skew: timedelta) -> ServerRequirement:
    seconds = round(max(clock_skew, timedelta()).total_seconds(), 1)
    return _build_requirement_result(
        "clock",
        clock_skew <= MAX_CLOCK_SKEW,
        f"its clock and this machine's are {seconds:g} seconds apart; synchronise both with NTP",
        to_start=False,
    )


def _check_for_long_transactions_of_other_programs(blocking_transaction: Any) -> ServerRequirement:
    message = (
        "no transaction delays the services"
        if blocking_transaction is None
        else (
            f"a transaction in the database {blocking_transaction['database']}"
            f" ({blocking_transaction['what'] or 'no name'}) has been open since"
            f" {blocking_transaction['since']:%Y-%m-%d %H:%M:%S %Z} and delays the services;"
            " end it, and give Reglament a server of its own"
        )
    )
    return _build_requirement_result("transactions of others", blocking_transaction is None, message, to_start=False)
