"""The head's overview, clicked without JavaScript: its numbers, and the rows that each of them opens."""

import re
from collections.abc import AsyncIterator
from decimal import Decimal
from io import BytesIO
from pathlib import Path

import pytest
from openpyxl import load_workbook
from playwright.async_api import Browser, Page

from reglament.demo.driver import ExampleCaseDriver
from reglament.examples.format import ScriptedCaseAction, parse_local_time
from reglament.examples.loading import load_example_case
from tests.browser.sample_pages import SamplePage
from tests.browser.test_every_kind_of_page import FIND_OVERFLOW_JS, find_accessibility_violations
from tests.browser.visitors import DisplaySettings, Visitors
from tests.journeys.installation import Installation
from tests.support.whole_system import run_installation

HARDSHIP, ZONE = "sozak-2015/hardship", "Asia/Almaty"
ROWS_SELECTOR = "main tbody tr"
LIST_LINKS_JS = """links => links.map(a => [a.getAttribute('href'), (a.querySelector('b') ?? a).textContent])"""


def change_act(example: str, do: str, **changes: str | None) -> list[ScriptedCaseAction]:
    acts = load_example_case(HARDSHIP, example)[1].acts
    return [act.model_copy(update=changes if act.do == do else {}) for act in acts]


def list_scripts() -> list[list[ScriptedCaseAction]]:
    """Return eight cases as they stand at noon on 10 December 2015.

    The decision on a case of 23 November is due on 4 December (§21). A case goes to the site commission within a
    working day (§15), and the home visit takes two more (§16).
    """
    late_grant = change_act("granted", "sit", count="26")
    late_grant[-2] = late_grant[-2].model_copy(update={"at": "2015-12-07 09:30"})
    supported = [
        act.model_copy(
            update={"at": f"2015-12-09 {10 + n // 2}:{n % 2 * 3}0", "receipt": None, "sitting": "2015-12-09 13:00"}
        )
        for n, act in enumerate(change_act("granted", "sit", count="10")[:-2])
    ]
    return [
        change_act("granted", "sit", what="low-income", count=None),
        late_grant,
        list(load_example_case(HARDSHIP, "refused")[1].acts),
        list(load_example_case(HARDSHIP, "withdrawn")[1].acts),
        [ScriptedCaseAction(do="register", at="2015-12-02 10:00")],  # overdue since 3 December
        [  # sent a day late, and on time since
            ScriptedCaseAction(do="register", at="2015-12-07 10:00"),
            ScriptedCaseAction(do="pass-on", step="send", at="2015-12-09 10:00"),
        ],
        supported,
        [ScriptedCaseAction(do="register", at="2015-12-10 10:00")],
    ]


@pytest.fixture
async def office(tmp_path: Path) -> AsyncIterator[Installation]:
    """An installation that has only the eight cases."""
    async with run_installation("embedded", None, tmp_path) as office:
        stage = await office.get_stage(HARDSHIP, parse_local_time("2015-11-23 09:00", ZONE))
        example = load_example_case(HARDSHIP, "granted")[1]
        for acts in list_scripts():
            driver = ExampleCaseDriver(stage, example.model_copy(update={"acts": tuple(acts)}))
            await driver.play_all_actions()
            await office.wait_until_consistent(driver.application)
        await stage.move_demo_clock(parse_local_time("2015-12-10 12:00", ZONE))
        yield office


def parse_number(text: str) -> Decimal:
    return Decimal(re.sub(r"[^\d,]", "", text).replace(",", "."))


async def assert_links_open_their_rows(page: Page, links_selector: str = "main") -> None:
    """Follow each link to the register. A count must equal the number of rows, and a sum the sum of their sums."""
    links = await page.locator(f'{links_selector} a[href^="/cases?"]').evaluate_all(LIST_LINKS_JS)
    assert links
    for address, text in dict.fromkeys(map(tuple, links)):
        await page.goto(address)
        rows = await page.locator(ROWS_SELECTOR).all_inner_texts()
        sums = [parse_number(found) for row in rows for found in re.findall(r"[\d\u00a0,]+₸", row)]
        assert (sum(sums) if "₸" in text else len(rows)) == parse_number(text), address


async def read_figures(page: Page) -> list[str]:
    return [" ".join(text.split()) for text in await page.locator(".figures li").all_inner_texts()]


async def download_workbook(page: Page, selector: str) -> list[tuple]:
    async with page.expect_download() as started:
        await page.click(selector)
    content = BytesIO((await (await started.value).path()).read_bytes())
    return list(load_workbook(content).worksheets[0].values)


@pytest.mark.exhaustive
async def test_head_learns_what_was_done_and_who_is_late(office: Installation, browser: Browser) -> None:
    """The grants are 15 and 26 MCI of 1,982 tenge: 81,262 tenge. Another 10 MCI await the head."""
    visitors = Visitors(browser, office.url, {"java_script_enabled": False})
    async with visitors.page("head", DisplaySettings("en", 1280)) as page:
        await page.goto("/")
        finished = " ".join((await page.inner_text(".finished")).split())
        assert finished.endswith("earlier: 3 Granted: 2 worth 81 262 ₸ Refused: 1")
        assert "19\u00a0820\u00a0₸" in await page.inner_text(".budget")
        await page.click("text=case is overdue")
        assert await page.locator(ROWS_SELECTOR).count() == 1
        await page.goto("/")
        await page.click("text=in your queue")
        assert await page.locator('[data-kind="determine"]').count() == 1

        await page.click("nav >> text=Overview")
        await page.click("text=Quarter")
        assert await read_figures(page) == [
            "Received 8",
            "Granted 2 worth 81 262 ₸",
            "Refused 1 33% of decisions",
            "Withdrawn 1",
            "In progress 4",
            "Missed a deadline 3 38% of cases",
        ]
        total = next(row for row in await download_workbook(page, "text=for Excel") if row[0] == "Total")
        assert total == ("Total", 8, 4, 2, 1, 1, 3, 1, 8, 0, 0, 0, 81_262, 19_820)  # all on paper, none heard or anew
        quarter = page.url
        await page.click(".figures a")
        assert sum(row[10] or 0 for row in (await download_workbook(page, 'a[href*=".xlsx"]'))[1:]) == 81_262
        for address in ("/", quarter, "/overview?from=2015-01-01&to=2015-12-31&by=ended&provider=sozak-social"):
            await page.goto(address)
            await assert_links_open_their_rows(page)
    await visitors.close()

    visitors = Visitors(browser, office.url)
    for look in (DisplaySettings("kk", 360), DisplaySettings("ru", 1280)):
        async with visitors.page("head", look) as page:
            await page.goto(quarter)
            assert (await page.evaluate(FIND_OVERFLOW_JS), await find_accessibility_violations(page)) == ([], [])
    await visitors.close()


@pytest.mark.exhaustive
async def test_figures_of_a_chosen_period_open_their_rows(visitors: Visitors, all_pages: dict[str, SamplePage]) -> None:
    """Other tests add cases to this installation, so the period is the day of the one list of recipients."""
    day = load_example_case("sozak-2015/memorial-days", "granted")[1].acts[0].at[:10]
    async with visitors.page("head", DisplaySettings("en", 360)) as page:
        await page.goto("/")
        await page.click("text=Another period")
        await page.fill("[name=from]", day)
        await page.fill("[name=to]", day)
        await page.click(".other-period button")
        await assert_links_open_their_rows(page, ":is(.figures, .bars, .tally)")
