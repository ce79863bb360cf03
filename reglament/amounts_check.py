"""The part of `reglament check` that reports suspicious published benefit amounts.

It reads intake's database directly, because the command must also work while the services are stopped.
"""

from deploy.postgres.provision import PostgresCluster, get_database_name
from deploy.postgres.requirements import CONNECTION_ERRORS
from deploy.postgres.session import open_session
from deploy.requirements import ServerRequirement
from reglament.editions_check import check_published_benefit_amounts
from shared.calendar.rules import InvalidCalendar
from shared.contracts.intake import EditionPublished
from shared.procedure.editions import parse_edition

SELECT_EDITION_EVENTS_SQL = "select data from events where type = 'EditionPublished' order by tx, position"


async def check_benefit_amounts(cluster: PostgresCluster) -> list[ServerRequirement]:
    """Return a warning for each published amount that looks too small.

    Return nothing if intake's database or the calendar cannot be read. Other lines of the check then give the reason.
    """
    try:
        async with open_session(cluster.build_database_dsn(get_database_name("intake"))) as connection:
            edition_rows = await connection.fetch(SELECT_EDITION_EVENTS_SQL)
    except CONNECTION_ERRORS:
        return []
    try:
        editions = [
            parse_edition(EditionPublished.model_validate_json(row["data"]).edition).edition for row in edition_rows
        ]
    except InvalidCalendar:
        return []
    return check_published_benefit_amounts(editions)
