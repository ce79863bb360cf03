"""Connects another agency to the installation and reads as that agency."""

from typing import Any

from reglament.client.client import Client
from services.intake.identity.account.accounts import find_account_by_iin_or_bin
from tests.intake.agencies.feed.reading import read_to_the_end
from tests.journeys.installation import Installation, Json
from tests.journeys.social_assistance import HARDSHIP_PROCEDURE, MEMORIAL_DAYS_PROCEDURE
from tests.support.agencies import AddedAgency, add_agency

SOZAK = [HARDSHIP_PROCEDURE, MEMORIAL_DAYS_PROCEDURE]
DISCLOSURES_SQL = "select data from events where type = 'NamesDisclosed' and data::json ->> 'agency' = $1"


async def connect_agency(installation: Installation, *rights: str, **settings: Any) -> tuple[AddedAgency, Client]:
    agency = await add_agency(installation.operator, *rights, **settings)
    return agency, await agency.log_in()


async def find_account(installation: Installation, number: str) -> str:
    work = await installation.system.nodes["intake"].begin_unit_of_work()
    account = await find_account_by_iin_or_bin(work, installation.home.secret, number)
    assert account
    return str(account.account)


async def read_feed(installation: Installation, agency: AddedAgency) -> tuple[list[Json], str]:
    """Return all of the agency's events, and the cursor after them."""
    await installation.wait_for_feed()
    return await read_to_the_end(await agency.log_in())
