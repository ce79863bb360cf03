"""Browser tests of where session secrets are stored, and that an expired session loses no typed input."""

from tests.browser.sample_pages import REFUSAL_REASONS, SamplePage, create_waiting_case, fill_refusal_form
from tests.browser.visitors import DisplaySettings, Visitors
from tests.journeys.installation import Installation

READ_BROWSER_STORAGE_JS = (
    "() => JSON.stringify([document.cookie, {...localStorage}, {...sessionStorage}, history.state, name])"
)


async def test_session_secrets_are_only_in_http_only_cookies(
    visitors: Visitors, all_pages: dict[str, SamplePage], exhaustive: bool
) -> None:
    one_page_per_visitor = {page.visitor: page for page in all_pages.values()}
    for sample_page in (all_pages if exhaustive else one_page_per_visitor).values():
        async with visitors.page(sample_page.visitor, DisplaySettings()) as page:
            await page.goto(sample_page.address)
            cookies = {c["name"]: c for c in await page.context.cookies()}
            secrets = [cookies[name]["value"] for name in ("session", "renewal") if name in cookies]
            assert len(secrets) == (2 if sample_page.visitor else 0)
            assert all(cookies[name]["httpOnly"] for name in ("session", "renewal") if name in cookies)
            readable_texts = [page.url, await page.content(), await page.evaluate(READ_BROWSER_STORAGE_JS)]
            assert not [secret for secret in secrets if any(secret in text for text in readable_texts)], (
                sample_page.name
            )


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
        await visitors.submit_credentials(page, "executor")
        assert await page.locator("[name=reasons]").input_value() == REFUSAL_REASONS
        assert await page.locator("[name=ground][value=incomplete-package]").is_checked()
        await page.locator("main form button").last.click()
        await page.locator("[role=status]").wait_for()
    assert (await case.fetch_case_state(""))["status"]["code"] == "refused"
