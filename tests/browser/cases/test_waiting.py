"""Tests of the panel that shows while the user waits for an answer."""

import asyncio

from playwright.async_api import Page, Route, expect

from tests.browser.sample_pages import create_waiting_case
from tests.browser.visitors import DisplaySettings, Visitors
from tests.journeys.installation import Installation

REPORT_PANEL_JS = """() => {
  const panel = document.getElementById("waiting"), now = performance.now.bind(performance);
  performance.now = () => 10 * now();  // This shortens the panel's delay.
  new MutationObserver(() => panel.className && reportPanel(panel.innerText)).observe(panel, {attributes: true});
}"""
"""The page reports by itself, because Playwright cannot query it while a navigation is pending."""


async def hold_requests_until_panel_shows(page: Page, pattern: str) -> asyncio.Future[str]:
    """Return the panel's text, as a future."""
    shown = asyncio.get_running_loop().create_future()

    async def hold_request(route: Route) -> None:
        await shown
        await route.continue_()

    await page.expose_function("reportPanel", lambda text: shown.done() or shown.set_result(text))
    await page.evaluate(REPORT_PANEL_JS)
    await page.route(pattern, hold_request)
    return shown


async def test_panel_shows_until_a_slow_download_begins(installation: Installation, visitors: Visitors) -> None:
    case = await create_waiting_case(installation)  # An empty register offers no download.
    await installation.wait_until_consistent(case.application)
    async with visitors.page("clerk", DisplaySettings("ru")) as page:
        await page.goto("/cases")
        shown = await hold_requests_until_panel_shows(page, "**/register.xlsx*")
        async with page.expect_download():
            await page.click("a[href*='register.xlsx']")
        assert "Выполняется, подождите" in shown.result()
        await expect(page.get_by_role("progressbar")).to_have_count(0)


async def test_waiting_form_is_sent_once_and_works_again_after_stop(visitors: Visitors) -> None:
    async with visitors.page("", DisplaySettings()) as page:
        await page.goto("/papers")
        were_sent = await page.evaluate("""() => {
          const form = document.querySelector("[data-code-in-fragment]"), wereSent = [];
          addEventListener("submit", (event) => wereSent.push(!event.defaultPrevented));
          form.noValidate = true;
          form.requestSubmit();
          form.requestSubmit();
          stop();
          document.querySelector("#waiting button").click();
          form.requestSubmit();
          stop();
          return wereSent;
        }""")
        assert were_sent == [True, False, True]
