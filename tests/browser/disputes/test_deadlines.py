"""Officials follow a hearing and a payment from the work queue, in Kazakh on a phone, without JavaScript."""

import pytest
from playwright.async_api import Locator, Page

from reglament.examples.format import ScriptedCaseAction
from tests.browser.visitors import DisplaySettings, Visitors
from tests.journeys.installation import Installation
from tests.journeys.officials import hire_official
from tests.support.hearing import HeardCase, prepare_heard_case
from tests.support.law_today import build_hardship

PHONE = DisplaySettings("kk", 360, has_script=False)


@pytest.fixture
async def case(installation: Installation, visitors: Visitors) -> HeardCase:
    """A case that is due on 13 March 2026, with officials whose queues hold no other provider's cases."""
    heard = await prepare_heard_case(installation, build_hardship("queue"))
    for role in ("head", "executor"):
        visitors.numbers[role] = (await hire_official(installation, [role], [heard.driver.stage.provider_code])).number
    return heard


async def find_task(page: Page, case: HeardCase, kind: str) -> Locator:
    await case.installation.wait_until_consistent(case.driver.application)
    await page.goto("/work")
    assert await page.evaluate("document.documentElement.scrollWidth") <= PHONE.width
    return page.locator(f"a[data-kind={kind}]", has_text=(await case.fetch_state())["number"])


async def test_queue_shows_each_stage_of_a_hearing(case: HeardCase, visitors: Visitors) -> None:
    await case.set_clock("2026-03-05 15:00")
    async with visitors.page("head", PHONE) as page:
        task = await find_task(page, case, "determine")
        assert "хабарлаудың соңғы күні: 10 наурыз" in await task.inner_text()
        await case.announce("not-resident")
        dates = await (await find_task(page, case, "determine")).inner_text()
        assert all(day in dates for day in ("10 наурыз, 18:30", "11 наурыз, 09:00", "13 наурыз, 18:30"))

    await case.set_clock("2026-03-10 11:00")
    await case.reply("objections", text="Мен осында қырық жыл тұрамын.")

    await case.set_clock("2026-03-11 09:00")
    async with visitors.page("head", PHONE) as page:
        task = await find_task(page, case, "determine")
        assert "қарсылық түсті" in await task.inner_text()
        await task.click()
        await page.click("[data-command=refuse-service]")
        await page.fill("[name*=answers]", "Тіркеу туралы анықтама оны растамайды.")
        await page.click("main form button:visible")
        await page.wait_for_selector("p.done")
        assert await (await find_task(page, case, "determine")).count() == 0
    assert (await case.fetch_state())["hearing"]["state"] == "refused"


async def test_executor_finds_the_payment_and_its_date_in_the_queue(case: HeardCase, visitors: Visitors) -> None:
    await case.driver.perform_action(ScriptedCaseAction(do="determine", at="2026-03-10 12:00", outcome="granted"))
    await case.driver.perform_action(ScriptedCaseAction(do="notify", at="2026-03-10 15:00"))
    async with visitors.page("executor", PHONE) as page:
        task = await find_task(page, case, "carry_out")
        assert "17 наурыз, 18:30" in await task.inner_text()
        await task.click()
        for path in (page.url, f"/entitlements/{case.driver.application}", f"/cases/{case.driver.application}"):
            await page.goto(path)
            assert "17 наурыз, 18:30" in await page.inner_text("main")
