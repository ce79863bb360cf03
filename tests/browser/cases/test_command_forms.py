"""Browser tests that a form's command runs exactly once despite repeated clicks or reloads, and never from another
site.
"""

import pytest
from playwright.async_api import Route

from reglament.demo.driver import ExampleCaseDriver
from tests.browser.sample_pages import REFUSAL_REASONS, create_waiting_case, fill_refusal_form
from tests.browser.visitors import DisplaySettings, Visitors
from tests.journeys.installation import Installation

CLICK_THREE_TIMES_JS = "button => { button.click(); button.click(); button.click() }"


async def count_refusals(installation: Installation, case: ExampleCaseDriver) -> int:
    """Return how many refusal events the case has."""
    await installation.wait_until_consistent(case.application)
    state = await installation.get("executor", f"/api/notification/v1/applications/{case.application}")
    return sum(entry["event"] == "ApplicationRefused" for entry in state["timeline"])


class TestCommandRunsOnce:
    async def test_command_runs_once_when_its_button_is_clicked_three_times(
        self, installation: Installation, visitors: Visitors
    ) -> None:
        case = await create_waiting_case(installation)
        async with visitors.page("executor", DisplaySettings()) as page:
            await fill_refusal_form(page, case.application)
            await page.locator("main form button").last.evaluate(CLICK_THREE_TIMES_JS)
            await page.locator("[role=status], .errors").first.wait_for()
            assert await page.locator("[role=status]").count() == 1
        assert await count_refusals(installation, case) == 1

    @pytest.mark.exhaustive
    async def test_command_runs_once_despite_reload_back_and_forward(
        self, installation: Installation, visitors: Visitors
    ) -> None:
        case = await create_waiting_case(installation)
        async with visitors.page("executor", DisplaySettings()) as page:
            await fill_refusal_form(page, case.application)
            await page.locator("main form button").last.click()
            await page.locator("[role=status]").wait_for()
            for move in (page.reload, page.go_back, page.go_forward):
                await move()
                assert await page.locator("main h1").inner_text() == "Наубайхана"
                assert await page.locator(".errors").count() == 0
        assert await count_refusals(installation, case) == 1

    async def test_command_runs_once_when_the_same_form_is_posted_again(
        self, installation: Installation, visitors: Visitors
    ) -> None:
        """A browser without the portal's script does this when the user reloads the response."""
        case = await create_waiting_case(installation)
        page = await visitors.open_plain("executor", f"/cases/{case.application}/refuse")
        await page.submit({"ground": "incomplete-package", "reasons": REFUSAL_REASONS})
        first = page.response.history[0]
        second = await page.http.send(first.request, follow_redirects=False)
        assert (first.status_code, second.status_code) == (303, 303)
        assert await count_refusals(installation, case) == 1

    async def test_command_runs_once_when_its_response_is_lost(
        self, installation: Installation, visitors: Visitors
    ) -> None:
        """The page reports the lost connection, resends the same request and continues by itself."""
        case, fetched = await create_waiting_case(installation), []

        async def drop_first_response(route: Route) -> None:
            fetched.append(await route.fetch(max_redirects=0))
            await (route.continue_() if len(fetched) > 1 else route.abort())

        async with visitors.page("executor", DisplaySettings("ru")) as page:
            await fill_refusal_form(page, case.application)
            await page.route(f"**/cases/{case.application}/refuse", drop_first_response)
            await page.locator("main form button").last.click()
            await page.get_by_text("Связь прервалась").wait_for()
            await page.locator("[role=status]").wait_for()
        assert await count_refusals(installation, case) == 1


async def test_form_posted_from_another_site_is_refused(installation: Installation, visitors: Visitors) -> None:
    """This holds even for an exact copy of the form, in the browser of a user who may run the command."""
    case = await create_waiting_case(installation)
    async with visitors.page("executor", DisplaySettings()) as page:
        await fill_refusal_form(page, case.application)
        form = await page.locator("main form").evaluate("form => { form.action = form.action; return form.outerHTML }")
        await page.goto("about:blank")
        await page.set_content(form)
        await page.check("[name=ground][value=incomplete-package]")
        await page.fill("[name=reasons]", "Басқа сайттан")
        async with page.expect_navigation() as sent:
            await page.locator("form button").last.click()
        response = await sent.value
        assert response
        assert response.status == 403
    assert await count_refusals(installation, case) == 0
