"""Runs the example connectors against the installation."""

from pathlib import Path

from tests.journeys.installation import Installation
from tests.journeys.outside_agencies import SOZAK, read_feed
from tests.support.agencies import AddedAgency, add_agency
from tests.support.examples import run_example


async def add_connector(installation: Installation, folder: Path, right: str) -> AddedAgency:
    """Add an agency whose cursor is past the cases of earlier tests."""
    agency = await add_agency(installation.operator, right, procedures=SOZAK)
    _, cursor = await read_feed(installation, agency)
    (folder / f"{agency.name}.cursor").write_text(cursor or "")
    return agency


async def run_connector(installation: Installation, name: str, agency: AddedAgency, folder: Path) -> str:
    await installation.wait_for_feed()
    credentials = {"client_id": agency.name, "client_secret": agency.client_secret}
    return await run_example(name, http=installation.http, folder=folder, **credentials)
