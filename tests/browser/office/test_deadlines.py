"""Officials follow a hearing and a payment from the work queue, in Kazakh on a phone, without JavaScript."""

from collections.abc import AsyncIterator

import pytest
from playwright.async_api import Browser, Locator, Page

from reglament.examples.format import ScriptedCaseAction
from tests.browser.visitors import DisplaySettings, Visitors
from tests.journeys.installation import Installation
from tests.journeys.officials import hire_official
from tests.support.hearing import HeardCase, prepare_heard_case
from tests.support.law_today import build_hardship

pytestmark = pytest.mark.exhaustive

PHONE = DisplaySettings("kk", 360)


@pytest.fixture
async def people(installation: Installation, browser: Browser) -> AsyncIterator[Visitors]:
    visitors = Visitors(browser, installation.url, {"java_script_enabled": False})
    yield visitors
    await visitors.close()


@pytest.fixture
async def case(installation: Installation, people: Visitors) -> HeardCase:
    """A case that is due on 13 March 2026, with officials whose queues hold no other provider's cases."""
    heard = await prepare_heard_case(installation, build_hardship("queue"))
    for role in ("head", "executor"):
        people.numbers[role] = (await hire_official(installation, [role], [heard.driver.stage.provider_code])).number
    people.numbers["applicant"] = heard.driver.applicant.number
    return heard


async def find_task(page: Page, case: HeardCase, kind: str) -> Locator:
    await case.installation.wait_until_consistent(case.driver.application)
    await page.goto("/work")
    assert await page.evaluate("document.documentElement.scrollWidth") <= PHONE.width
    return page.locator(f"a[data-kind={kind}]", has_text=(await case.fetch_state())["number"])


async def submit(page: Page) -> None:
    await page.click("main form button:visible")
    await page.wait_for_selector(".done")


async def test_head_announces_from_the_queue_and_refuses_after_answering_the_objection(
    case: HeardCase, people: Visitors
) -> None:
    await case.set_clock("2026-03-05 15:00")
    async with people.page("head", PHONE) as page:
        task = await find_task(page, case, "determine")
        assert "хабарлаудың соңғы күні: 10 наурыз" in await task.inner_text()
        await task.click()
        await page.click("[data-command=intend-refusal]")
        await page.select_option("[name=ground]", "not-resident")
        await page.fill("[name=reasons]", "Ауданда тіркелмеген.")
        await submit(page)
        dates = await (await find_task(page, case, "determine")).inner_text()
        assert all(day in dates for day in ("10 наурыз, 18:30", "11 наурыз, 09:00", "13 наурыз, 18:30"))

    await case.set_clock("2026-03-10 11:00")
    async with people.page("applicant", PHONE) as page:
        await page.goto(f"/cases/{case.driver.application}")
        await page.click("[data-command=object]")
        await page.fill("[name=text]", "Мен осында қырық жыл тұрамын.")
        await submit(page)

    await case.set_clock("2026-03-11 09:00")
    async with people.page("head", PHONE) as page:
        task = await find_task(page, case, "determine")
        assert "қарсылық түсті" in await task.inner_text()
        await task.click()
        await page.click("[data-command=refuse-service]")
        await page.fill("[name*=answers]", "Тіркеу туралы анықтама оны растамайды.")
        await submit(page)
        assert await (await find_task(page, case, "determine")).count() == 0
    assert (await case.fetch_state())["hearing"]["state"] == "refused"


async def test_executor_finds_the_payment_and_its_date_in_the_queue(case: HeardCase, people: Visitors) -> None:
    await case.driver.perform_action(ScriptedCaseAction(do="determine", at="2026-03-10 12:00", outcome="granted"))
    await case.driver.perform_action(ScriptedCaseAction(do="notify", at="2026-03-10 15:00"))
    async with people.page("executor", PHONE) as page:
        task = await find_task(page, case, "carry_out")
        assert "17 наурыз, 18:30" in await task.inner_text()
        await task.click()
        for path in (page.url, f"/entitlements/{case.driver.application}", f"/cases/{case.driver.application}"):
            await page.goto(path)
            assert "17 наурыз, 18:30" in await page.inner_text("main")
