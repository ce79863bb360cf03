"""The head cancels a refusal, and the applicant follows the application into its successor on a phone in Kazakh."""

import pytest

from tests.browser.visitors import DisplaySettings, Visitors
from tests.journeys.installation import Installation
from tests.journeys.successors import PROVIDER, REFUSAL, begin_hardship

PHONE, REASON = DisplaySettings("kk", 360), "Табыс екі рет есептелген."


@pytest.mark.exhaustive
async def test_both_cases_link_to_each_other(installation: Installation, visitors: Visitors) -> None:
    chain = await begin_hardship(installation, PROVIDER, "low-income")
    await chain.play(REFUSAL, {"do": "notify", "at": "2026-03-12 10:00"})
    old = f"/cases/{chain.application}"
    visitors.numbers["refused"] = chain.driver.applicant.number
    await visitors.close()  # the head has a new role, which a session of an earlier test lacks
    async with visitors.page("head", PHONE) as page:
        await page.goto(old)
        await page.click("a[href*=cancel-refusal]")
        await page.fill("[name=reason]", REASON)
        await page.click("main form button:not([type=button])")
        await page.wait_for_selector(f".anew a[href='{old}']")
    await chain.move_to_successor()

    async with visitors.page("refused", PHONE) as page:
        await page.goto(old)
        assert REASON in await page.inner_text(".cancelled")
        assert await page.locator(".remedies").count() == 0
        await page.click(".cancelled .button")
        await page.wait_for_selector(f".anew a[href='{old}']")
        assert page.url.endswith(chain.application)
