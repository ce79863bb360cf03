"""The operator looks at the diagrams of an amended act on a phone, and publishes it without JavaScript."""

from pathlib import Path

import pytest
from playwright.async_api import Browser, Page

from tests.browser.sample_pages import SamplePage
from tests.browser.test_every_kind_of_page import FIND_OVERFLOW_JS, find_accessibility_violations
from tests.browser.visitors import DisplaySettings, Visitors
from tests.intake.archives import copy_act, replace_in_file, zip_act

PHONE = DisplaySettings("en", 360)


async def check_act(page: Page, act: Path) -> None:
    await page.goto("/acts")
    await page.set_input_files(
        "[name=file]", {"name": "act.zip", "mimeType": "application/zip", "buffer": zip_act(act)}
    )
    for policy in await page.locator("[name=policies]").all():
        await policy.uncheck()  # Other tests share this installation.
    await page.click("[name=check]")
    await page.wait_for_selector(".diagram")


@pytest.mark.exhaustive
async def test_checked_act_is_published_and_its_amendment_is_marked(
    browser: Browser, visitors: Visitors, all_pages: dict[str, SamplePage], tmp_path: Path
) -> None:
    act = copy_act(tmp_path)
    without_script = Visitors(browser, visitors.url, {"java_script_enabled": False}, visitors.numbers)
    async with without_script.page("operator", PHONE) as page:
        await check_act(page, act)
        await page.click("text=Publish this archive")
        await page.wait_for_url("**/acts/tobyl-2021*")
    await without_script.close()

    replace_in_file(act / "startups.yaml", "term: {working_days: 5}", "term: {working_days: 7}")
    async with visitors.page("operator", PHONE) as page:
        await check_act(page, act)
        assert await page.locator("g[data-state=changed]:visible").get_attribute("data-steps") == "examine"
        assert "Earlier time limit: 5 working days" in await page.inner_text(".changes")
        assert (await page.evaluate(FIND_OVERFLOW_JS), await find_accessibility_violations(page)) == ([], [])
