"""Applicants without a cabinet or e-mail, from the announcement of Thursday 5 March 2026 to the refusal."""

from unittest.mock import patch

import httpx
import pytest

from services.portal.api_client import ApiClient, ApiError
from shared.identity.roles import AccountRoleGrant, Role
from tests.browser.plain_page import PlainPage
from tests.documents.pdf_text import extract_pdf_text
from tests.journeys.disputes.short_cases import REGISTRATION
from tests.support.hearing import REASONS, HeardCase
from tests.support.law_today import build_short_hardship, prepare_case


async def announce_to_stranger(installation):
    """Unlike the driver's own way, this never opens the applicant's cabinet."""
    published = build_short_hardship("hand-over")
    driver = await prepare_case(installation, published, (REGISTRATION,))
    case = HeardCase(installation, driver, "determine")
    await case.set_clock(REGISTRATION["at"])
    await driver.get_action_method("register")(driver.example_case.acts[0])
    await installation.wait_until_consistent(driver.application)
    await case.set_clock("2026-03-05 15:00")
    assert (await case.announce())["code"] == "accepted"
    return case


def open_portal(installation, client):
    return httpx.AsyncClient(
        base_url=installation.http.base_url,
        cookies={"session": client.token},
        headers={"Accept-Language": "en"},
        follow_redirects=True,
        timeout=60,
    )


async def print_all_with_one_failing_paper(portal, application):
    send, page = ApiClient.send_request, PlainPage(portal)

    async def send_or_fail(api, method, path, *args, **kwargs):
        if application in path:
            raise ApiError(500, {})
        return await send(api, method, path, *args, **kwargs)

    await page.goto("/hand-overs")
    with patch.object(ApiClient, "send_request", send_or_fail):
        await page.follow("a", "Print all")
        assert [link.get("href") for link in page.select("main li a")] == [f"/cases/{application}"]
        assert " ".join(extract_pdf_text(await page.download("a", "Print the others")).split()).count(REASONS) == 1


@pytest.mark.typesets
async def test_pages_refuse_only_after_the_clerk_has_handed_over(installation):
    told, lost, scripted = [await announce_to_stranger(installation) for _ in range(3)]
    await told.set_clock("2026-03-11 10:00")
    assert (await scripted.refuse())["code"] == "notice-not-delivered-yet"
    await scripted.reply("waiver", "register", scans=[await scripted.upload_scan()])
    assert (await scripted.refuse())["code"] == "accepted"
    account = told.driver.stage.accounts["clerk"]  # Their usual token has the offices of other tests too.
    grant = AccountRoleGrant(role=Role.CHANCELLERY, provider=told.driver.stage.provider_code)
    async with (
        open_portal(installation, installation.make_client(account, grant)) as of_clerk,
        open_portal(installation, await told.get_client("determine")) as of_head,
    ):
        clerk, head = PlainPage(of_clerk), PlainPage(of_head)
        await head.goto(f"/cases/{told.driver.application}")
        assert "has not reached the applicant" in head.read("#undelivered")
        assert not head.select("[data-command=refuse-service]")

        await clerk.goto("/work")
        assert len(clerk.select("#queue a[data-kind=hand-over]")) == 2
        await clerk.follow("a[href=/hand-overs]", "Open as one table (2)")
        assert clerk.read("#hand-overs").count("If delivered today, due 13 March") == 2
        assert len(clerk.select("#hand-overs a[href*=tel:]")) == 2
        assert " ".join(extract_pdf_text(await clerk.download("a", "Print all")).split()).count(REASONS) == 2
        await print_all_with_one_failing_paper(of_clerk, lost.driver.application)
        first, second = (
            clerk.find(f"a[href*={case.driver.application}/notices]").get("href").split("/")[-2]
            for case in (told, lost)
        )
        await clerk.submit({"rest": "post", f"on-{first}": "2026-03-10", f"way-{second}": "not-found"}, status=422)
        assert ("A note is needed" in clerk.read("#errors"), len(clerk.select("#hand-overs select"))) == (True, 1)
        await clerk.submit({f"note-{second}": "Көшіп кеткен"})
        assert "There is nothing to hand over" in clerk.read()

        await told.set_clock("2026-03-13 09:00")
        for case, way, may_refuse in ((told, "Received by post", True), (lost, "Көшіп кеткен", False)):
            await installation.wait_until_consistent(case.driver.application)
            await head.goto(f"/cases/{case.driver.application}")
            assert way in head.read("#deliveries")
            assert bool(head.select("[data-command=refuse-service]")) == may_refuse

        await clerk.goto(f"/cases/{told.driver.application}")
        await clerk.follow("[data-command=correct-hand-over]")
        await clerk.submit({"way": "retracted", "note": "Басқа жол"})
        assert "has not reached the applicant" in clerk.read("#undelivered")

        await clerk.goto(f"/cases/{scripted.driver.application}/notify")
        await clerk.submit({"channel": "paper"})
        await clerk.goto("/hand-overs")
        assert "Decision on the application" in clerk.read_row(f"/cases/{scripted.driver.application}")
