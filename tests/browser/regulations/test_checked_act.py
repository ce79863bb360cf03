"""The operator looks at the diagrams of an amended act on a phone, and publishes it without JavaScript."""

from pathlib import Path

from playwright.async_api import Page

from tests.browser.page_checks import FIND_OVERFLOW_JS, find_accessibility_violations
from tests.browser.visitors import DisplaySettings, Visitors
from tests.intake.archives import copy_act, replace_in_file, zip_act

PHONE = DisplaySettings("en", 360)


async def check_act(page: Page, act: Path) -> None:
    await page.goto("/acts")
    await page.set_input_files(
        "[name=file]", {"name": "act.zip", "mimeType": "application/zip", "buffer": zip_act(act)}
    )
    await page.click("[name=check]")
    await page.wait_for_selector(".diagram")


async def test_checked_act_is_published_and_its_amendment_is_marked(visitors: Visitors, tmp_path: Path) -> None:
    act = copy_act(tmp_path)
    form = await visitors.open_plain("operator", "/acts")
    await form.submit({"file": ("act.zip", zip_act(act)), "policies": []}, form.read("[name=check]"))
    assert form.select(".diagram")
    await form.submit(button="Publish this archive")
    assert form.response.url.path == "/acts/tobyl-2021"

    replace_in_file(act / "startups.yaml", "term: {working_days: 5}", "term: {working_days: 7}")
    async with visitors.page("operator", PHONE) as page:
        await check_act(page, act)
        assert await page.locator("g[data-state=changed]:visible").get_attribute("data-steps") == "examine"
        assert "Earlier time limit: 5 working days" in await page.inner_text(".changes")
        assert (await page.evaluate(FIND_OVERFLOW_JS), await find_accessibility_violations(page)) == ([], [])
