"""A live page outlasts a restart behind a proxy."""

from playwright.async_api import expect

from tests.browser.sample_pages import REFUSAL_REASONS, create_waiting_case
from tests.browser.visitors import DisplaySettings


async def test_page_warns_during_an_outage_and_then_catches_up(installation, visitors):
    case = await create_waiting_case(installation)
    async with visitors.page("executor", DisplaySettings("en")) as page:
        await page.route("**/live", lambda route: route.fulfill(status=502))
        try:
            await page.goto(f"/cases/{case.application}")
            await page.get_by_text("may be out of date").wait_for()
            refusal = {"ground": "incomplete-package", "reasons": REFUSAL_REASONS}
            await case.send_command("executor", f"/api/intake/v1/applications/{case.application}/refusal", refusal)
        finally:
            await page.unroute("**/live")
        await page.get_by_role("heading", name="How to complain").wait_for()
        await expect(page.locator("#offline")).to_be_hidden()
