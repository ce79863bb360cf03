"""The part of `reglament check` that finds work which the installation would refuse.

It reads the databases directly, so that it also works while the services are stopped, and before an upgrade.
"""

from collections import Counter

from asyncpg import InsufficientPrivilegeError

from deploy.postgres.provision import PostgresCluster, get_database_name
from deploy.postgres.requirements import CONNECTION_ERRORS
from deploy.postgres.session import open_session
from deploy.requirements import ServerRequirement

MIN_CONFIRMING_OFFICIALS = 2
SELECT_OFFICES_WITH_RUNNING_CASES_SQL = "select distinct provider from views.register where ended_on is null"
SELECT_OFFICES_WITH_OPEN_MONEY_SQL = """select provider from views.contract_tasks
  union select provider from views.entitlements_totals where entitlements > 0 and day is not null or owing > 0"""
SELECT_OFFICE_OF_EACH_CONFIRMING_OFFICIAL_SQL = """select office ->> 'provider' from (
    select distinct on (subject) subject, data::jsonb -> 'offices' as offices from events
    where type = 'OfficialNamed' and jsonb_typeof(data::jsonb -> 'offices') = 'array' order by subject, version desc
  ) official, jsonb_array_elements(offices) office where office ->> 'role' in ('executor', 'head') group by subject, 1"""
SELECT_UNENCRYPTED_LAST_BACKUP_SQL = """select 'unencrypted' from (select * from backups order by taken_at desc limit 1) last
  where not is_encrypted and not (select is_demo from installation_kind)"""


async def check_second_officials(cluster: PostgresCluster) -> list[ServerRequirement]:
    """Name each provider whose cases or money would wait for a second official who does not exist."""
    busy = {
        *await _read_column(cluster, "intake", SELECT_OFFICES_WITH_RUNNING_CASES_SQL),
        *await _read_column(cluster, "commission", SELECT_OFFICES_WITH_OPEN_MONEY_SQL),
    }
    officials = Counter(await _read_column(cluster, "intake", SELECT_OFFICE_OF_EACH_CONFIRMING_OFFICIAL_SQL))
    return [
        ServerRequirement(
            "Offices",
            provider,
            False,
            f"it has open cases or money, and {officials[provider]} of the {MIN_CONFIRMING_OFFICIALS} people who are needed"
            " to decide and confirm; give a second person the role of executor or head",
            to_start=False,
        )
        for provider in sorted(busy)
        if officials[provider] < MIN_CONFIRMING_OFFICIALS
    ]


async def check_backup_encryption(cluster: PostgresCluster) -> list[ServerRequirement]:
    if not await _read_column(cluster, "intake", SELECT_UNENCRYPTED_LAST_BACKUP_SQL):
        return []
    advice = (
        "the last one is not encrypted, and another such backup is refused; create a key with `reglament backup-key`,"
        " and take a backup with `--encrypt-to`"
    )
    return [ServerRequirement("This installation", "backups", False, advice, to_start=False)]


async def _read_column(cluster: PostgresCluster, service: str, sql: str, user: str = "postgres") -> list[str]:
    """Return nothing if the database is unreachable, which another line reports, or has not built the table yet."""
    try:
        async with open_session(cluster.build_database_dsn(get_database_name(service), user)) as connection:
            return [row[0] for row in await connection.fetch(sql)]
    except InsufficientPrivilegeError:  # The read models are the service's own, and the administrator is no superuser.
        if user == service:
            raise
        return await _read_column(cluster, service, sql, service)
    except CONNECTION_ERRORS:
        return []
