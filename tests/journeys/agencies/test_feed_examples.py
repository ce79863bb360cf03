"""The programs that read the feed on the page for an agency's developer, against a running installation."""

import json
import shutil

import pytest
import pytest_asyncio

from tests.journeys.filing import create_registered_application
from tests.journeys.installation import Installation
from tests.support.agencies import AGENCIES_API, add_agency
from tests.support.doc_examples import run_code_block
from tests.support.waiting import eventually


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def feed(installation: Installation) -> tuple[dict[str, str], str, str]:
    """Return an agency's environment variables, the cursor before a new case, and that case's number."""
    agency = await add_agency(installation.operator, "cases", "money")
    client, page = await agency.log_in(), {"next": "", "more": True}
    while page["more"]:
        page = await client.get(f"{AGENCIES_API}/events", after=page["next"], limit=1000)
    number = (await (await create_registered_application(installation)).get_details())["number"]

    async def is_in_feed() -> bool:
        return number in json.dumps(await client.get(f"{AGENCIES_API}/events", after=page["next"]))

    await eventually(is_in_feed)
    variables = {"REGLAMENT_URL": installation.url, "CLIENT_ID": agency.name, "CLIENT_SECRET": agency.client_secret}
    return variables, page["next"], number


@pytest.mark.skipif(not shutil.which("curl"), reason="curl is not installed")
async def test_curl_reads_a_page(feed: tuple[dict[str, str], str, str]) -> None:
    variables, cursor, number = feed
    page = json.loads(await run_code_block("sh", "curl", **variables, CURSOR=cursor))
    assert number in [event["data"]["number"] for event in page["items"]]


@pytest.mark.parametrize("language", ["js", "python"])
async def test_program_reads_the_whole_feed_and_resumes(feed: tuple[dict[str, str], str, str], language: str) -> None:
    variables, _, number = feed
    *events, cursor = (await run_code_block(language, "client_credentials", **variables)).splitlines()
    assert f"reglament.case.registered.v1 {number}" in events
    resumed = await run_code_block(language, "client_credentials", **variables, CURSOR=cursor.removeprefix("CURSOR="))
    assert number not in resumed
