"""An expired session loses no typed input."""

from tests.browser.sample_pages import REFUSAL_REASONS, create_waiting_case, fill_refusal_form
from tests.browser.visitors import DisplaySettings, Visitors
from tests.journeys.installation import Installation


async def test_form_input_survives_logging_in_again_after_the_session_ends(
    installation: Installation, visitors: Visitors
) -> None:
    case = await create_waiting_case(installation)
    async with visitors.page("executor", DisplaySettings("ru", 360)) as page:
        await fill_refusal_form(page, case.application)
        await page.context.clear_cookies(name="session")
        await page.context.clear_cookies(name="renewal")
        await page.locator("main form button").last.click()
        await page.locator("main [name=password]").wait_for()
        assert REFUSAL_REASONS not in page.url
        for name, text in visitors.get_credentials("executor").items():
            await page.fill(f"[name={name}]", text)
        await page.press("[name=password]", "Enter")
        assert await page.locator("[name=reasons]").input_value() == REFUSAL_REASONS
        assert await page.locator("[name=ground][value=incomplete-package]").is_checked()
        await page.locator("main form button").last.click()
        await page.locator("p.done").wait_for()
    assert (await case.fetch_case_state(""))["status"]["code"] == "refused"
