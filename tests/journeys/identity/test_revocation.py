"""A role that was taken, or a session that ended, stops working in every service and on open pages."""

import re

from reglament.client.client import Client
from reglament.demo.people import DEMO_PASSWORD
from shared.contracts.services import SERVICES
from tests.journeys.filing import (
    INTAKE,
    create_registered_application,
)
from tests.journeys.identity.role_holders import AUDITOR, EXECUTOR, Official
from tests.journeys.installation import Installation
from tests.journeys.live import watch_cabinet
from tests.journeys.transports import ALSO_OVER_KAFKA_IF_EXHAUSTIVE
from tests.support.waiting import eventually

OUTDATED = "Reglament-Token-Outdated"


async def wait_for_status_everywhere(installation: Installation, client: Client, status: int) -> None:
    """Wait until every service answers the client's request for an auditor's list with this status."""

    async def is_answered_so() -> bool:
        answers = [await installation.send(client, f"/api/{s}/v1/openings", method="GET") for s in SERVICES]
        return {answer.status_code for answer in answers} == {status}

    await eventually(is_answered_so)


@ALSO_OVER_KAFKA_IF_EXHAUSTIVE
async def test_taken_role_and_ended_session_stop_working_while_no_events_travel(installation: Installation) -> None:
    filing = await create_registered_application(installation)
    await installation.wait_until_consistent(filing.id)
    demoted, leaving = await Official.create(installation, AUDITOR), await Official.create(installation, AUDITOR)
    former_auditor, logged_out, other_device = await demoted.log_in(), await leaving.log_in(), await leaving.log_in()
    async with (
        watch_cabinet(installation, former_auditor.token, application=filing.id) as page_of_former_auditor,
        watch_cabinet(installation, logged_out.token, application=filing.id) as page_of_ended_session,
        installation.system.links.cut(),
    ):
        await page_of_former_auditor.wait_for_version(1)
        await page_of_ended_session.wait_for_version(1)
        await demoted.change("revocations", AUDITOR)
        await logged_out.command(f"{INTAKE}/sessions/current/end")
        assert await page_of_ended_session.wait_closed() == (4401, "token-revoked")
        assert await page_of_former_auditor.wait_closed() == (4404, "not-found")
        await wait_for_status_everywhere(installation, former_auditor, 403)
        await wait_for_status_everywhere(installation, logged_out, 401)
        await wait_for_status_everywhere(installation, other_device, 200)
    async with watch_cabinet(installation, logged_out.token) as new_page:
        assert await new_page.wait_closed() == (4401, "token-revoked")


async def test_pages_go_on_with_the_remaining_role_and_ask_for_a_login_after_a_new_password(
    installation: Installation,
) -> None:
    demoted, replaced = (
        await Official.create(installation, EXECUTOR, AUDITOR),
        await Official.create(installation, AUDITOR),
    )
    browser, other_browser = await demoted.open_browser(), await replaced.open_browser()
    old_token = await demoted.log_in()
    await replaced.change("password", {"password": "мүлде басқа құпиясөз"})
    await demoted.change("revocations", EXECUTOR)

    async def is_outdated_everywhere() -> bool:
        answers = [await installation.send(old_token, f"/api/{s}/v1/openings", method="GET") for s in SERVICES]
        assert all(answer.is_success for answer in answers)
        return all(OUTDATED in answer.headers for answer in answers)

    await eventually(is_outdated_everywhere)
    home = await browser.get("/")
    assert (home.status_code, re.findall("<h1>(.*)</h1>", home.text)) == (200, ["Audit"])
    assert (await other_browser.get("/account")).headers["location"].startswith("/login")
    assert not other_browser.cookies.get("session")
    await browser.aclose()
    await other_browser.aclose()


async def test_new_login_on_the_pages_ends_the_session_that_it_replaces(installation: Installation) -> None:
    official = await Official.create(installation, AUDITOR)
    browser = await official.open_browser()
    await browser.post("/login", data={"number": official.number, "password": DEMO_PASSWORD})
    [session] = await Client(installation.http, browser.cookies["session"]).get(f"{INTAKE}/sessions")
    assert session["current"]
    await browser.aclose()
