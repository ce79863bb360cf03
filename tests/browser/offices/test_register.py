"""The head finds who is late in the register, and the lateness is shown on the case and in the queue."""

from collections.abc import AsyncIterator
from io import BytesIO

import pytest
import pytest_asyncio
from openpyxl import load_workbook
from playwright.async_api import expect

from reglament.demo.driver import ExampleCaseDriver
from tests.browser.page_checks import FIND_OVERFLOW_JS, find_accessibility_violations
from tests.browser.visitors import DisplaySettings, Visitors
from tests.journeys.installation import Installation
from tests.journeys.officials import hire_official
from tests.journeys.register_cases import play_register_cases

Cases = dict[str, ExampleCaseDriver]


@pytest_asyncio.fixture(scope="module", loop_scope="session")
async def cases(installation: Installation) -> AsyncIterator[Cases]:
    """Four cases on 10 December 2015. The shared clock is put back afterwards."""
    before = await installation.system.nodes["intake"].clock.now()
    played = await play_register_cases(installation)
    yield played
    await played["overdue"].stage.move_demo_clock(before)


@pytest.fixture(autouse=True)
async def hire_head(installation: Installation, cases: Cases, visitors: Visitors) -> None:
    visitors.numbers["register"] = (await hire_official(installation, ["head", "executor"], ["sozak-social"])).number


async def test_head_finds_overdue_and_late_cases_and_takes_them_away(cases: Cases, visitors: Visitors) -> None:
    rows = {name: f'tr:has(a[href="/cases/{case.application}"])' for name, case in cases.items()}
    async with visitors.page("register", DisplaySettings("ru", 1280)) as page:
        await page.goto("/cases?from=2015-11-23&to=2015-11-23&sort=due")
        await expect(page.locator(rows["asked"])).to_contain_text("До 24.12.2015")
        await page.locator(".tabs").get_by_role("link", name="Просрочено").click()
        await expect(page.locator(rows["overdue"])).to_contain_text("Срок истёк 04.12.2015")
        await expect(page.locator(f"{rows['granted']}, {rows['asked']}")).to_have_count(0)
        await page.locator(".tabs").get_by_role("link", name="Срок нарушен").click()
        await expect(page.locator(rows["granted"])).to_contain_text("51 532 ₸")
        assert (await page.evaluate(FIND_OVERFLOW_JS), await find_accessibility_violations(page)) == ([], [])
        address = await page.get_by_role("link", name="Скачать в Excel").get_attribute("href")
        workbook = load_workbook(BytesIO(await (await page.request.get(address or "")).body()))
        assert {"Петрова Нина", "Әбдіров Серік"} <= {row[0] for row in workbook.worksheets[0].values}
        await page.get_by_role("link", name="Печать").click()
        await expect(page.locator("tbody tr")).to_have_count(workbook.worksheets[0].max_row - 1)


async def test_lateness_is_shown_in_the_queue_and_stays_on_the_case(cases: Cases, visitors: Visitors) -> None:
    async with visitors.page("register", DisplaySettings("ru", 360)) as page:
        await page.goto("/work?part=overdue")  # Its open step is still on time.
        row = page.locator(f'.queue a[href="/cases/{cases["overdue"].application}"]')
        await expect(row.locator("strong")).to_contain_text("Әбдіров Серік")
        await expect(row).to_contain_text("срок истёк 04.12.2015")
        assert (await page.evaluate(FIND_OVERFLOW_JS), await find_accessibility_violations(page)) == ([], [])
        await row.click()
        await expect(page.locator("div.missed")).to_contain_text("Дело просрочено")
        await expect(page.locator(".way .done.late")).to_contain_text("Выполнено с опозданием. Срок истёк 25.11.2015")
        await page.goto(f"/cases/{cases['granted'].application}")
        await expect(page.locator("div.missed")).to_contain_text("Дело завершено с нарушением срока")
