"""The part of `reglament check` that reports switched-off provider policies and suspicious published benefit amounts.

It reads intake's database directly, because the command must also work while the services are stopped.
"""

from datetime import UTC, datetime

import asyncpg

from deploy.postgres.provision import PostgresCluster, get_database_name
from deploy.postgres.session import open_session
from deploy.requirements import ServerRequirement
from reglament.editions_check import check_published_benefit_amounts
from shared.calendar.rules import InvalidCalendar
from shared.case.policies import RECOMMENDED_POLICIES, SUBJECT_ID_OF_POLICY_EVENTS, Policy, PolicySettings
from shared.contracts.intake import EditionPublished, PolicySet
from shared.procedure.act import RegulationEdition
from shared.procedure.editions import parse_edition

SELECT_EDITION_EVENTS_SQL = "select data from events where type = 'EditionPublished' order by tx, position"
SELECT_PROVIDERS_WITH_CASES_SQL = (
    "select distinct data::json ->> 'provider' from events where type = 'ApplicationRegistered'"
)
SELECT_POLICY_EVENTS_SQL = "select data from events where subject = $1 order by version"


async def check_policies_and_benefit_amounts(cluster: PostgresCluster) -> list[ServerRequirement]:
    """Return the results for `reglament check` about provider policies and published benefit amounts.

    A policy that is switched off, or an amount that looks too small, causes only a warning. The offices of repealed acts
    count only if they have cases.

    Return nothing if intake's database or the calendar cannot be read. Other lines of the check then give the reason.
    """
    try:
        async with open_session(cluster.build_database_dsn(get_database_name("intake"))) as connection:
            edition_rows = await connection.fetch(SELECT_EDITION_EVENTS_SQL)
            policy_rows = await connection.fetch(SELECT_POLICY_EVENTS_SQL, SUBJECT_ID_OF_POLICY_EVENTS)
            busy = {row[0] for row in await connection.fetch(SELECT_PROVIDERS_WITH_CASES_SQL)}
    except OSError, asyncpg.PostgresError, asyncpg.InterfaceError:
        return []
    try:
        editions = [
            parse_edition(EditionPublished.model_validate_json(row["data"]).edition).edition for row in edition_rows
        ]
    except InvalidCalendar:
        return []
    providers = sorted({edition.procedure.provider.code for edition in editions if not _is_repealed(edition)} | busy)
    settings = PolicySettings.from_events(PolicySet.model_validate_json(row["data"]) for row in policy_rows)
    policy_lines = [_describe_policy(policy, providers, settings) for policy in RECOMMENDED_POLICIES if providers]
    return policy_lines + check_published_benefit_amounts(editions)


def _is_repealed(edition: RegulationEdition) -> bool:
    until = edition.act.in_force.until
    return until is not None and until <= edition.act.get_local_date(datetime.now(UTC))


def _describe_policy(policy: Policy, providers: list[str], settings: PolicySettings) -> ServerRequirement:
    off = [provider for provider in providers if not settings.is_on(policy, provider)]
    message = (
        f"off for {', '.join(off)}; switch it on with `reglament policy set PROVIDER {policy} on`"
        if off
        else "on for every provider"
    )
    return ServerRequirement("Policies", policy, True, message, to_start=False, warning=bool(off))
