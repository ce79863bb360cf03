"""The head's overview: its numbers, and the rows that each of them opens."""

import re
from collections.abc import AsyncIterator
from decimal import Decimal
from io import BytesIO

import pytest
from openpyxl import load_workbook

from reglament.demo.driver import ExampleCaseDriver
from reglament.examples.format import ScriptedCaseAction, parse_local_time
from reglament.examples.loading import load_example_case
from tests.browser.page_checks import LayoutChecker
from tests.browser.plain_page import PlainPage, read_text, select_elements
from tests.browser.sample_pages import create_paid_list_case
from tests.browser.visitors import DisplaySettings, Visitors
from tests.journeys.installation import Installation
from tests.journeys.paper_sittings import hold_sittings_on_paper
from tests.support.variations import variations
from tests.support.whole_system import run_installation

pytestmark = pytest.mark.own_installation

HARDSHIP, ZONE = "sozak-2015/hardship", "Asia/Almaty"
QUARTER = "/overview?from=2015-10-01&to=2015-12-31"
ROWS_SELECTOR = "main tbody tr"


def change_act(example: str, do: str, **changes: str | None) -> list[ScriptedCaseAction]:
    """The vote becomes unanimous too, because it can then be entered from paper in one command."""
    changes_by_act = {"decide": {"in_favour": 5, "against": 0}, do: changes}
    acts = load_example_case(HARDSHIP, example)[1].acts
    return [act.model_copy(update=changes_by_act.get(act.do)) for act in acts]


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


@pytest.fixture(scope="module")
async def installation(tmp_path_factory: pytest.TempPathFactory) -> AsyncIterator[Installation]:
    """An installation that has only the eight cases."""
    async with run_installation("embedded", None, tmp_path_factory.mktemp("overview")) as office:
        stage = await office.get_stage(HARDSHIP, parse_local_time("2015-11-23 09:00", ZONE))
        example = load_example_case(HARDSHIP, "granted")[1]
        for acts in list_scripts():
            driver = ExampleCaseDriver(stage, example.model_copy(update={"acts": tuple(acts)}))
            hold_sittings_on_paper(driver)
            await driver.play_all_actions()
            await office.wait_until_consistent(driver.application)
        yield office


@pytest.fixture(autouse=True)
async def set_clock(installation: Installation) -> None:
    await installation.stage.move_demo_clock(parse_local_time("2015-12-10 12:00", ZONE))


def parse_number(text: str) -> Decimal:
    return Decimal(re.sub(r"[^\d,]", "", text).replace(",", "."))


async def assert_links_open_their_rows(page: PlainPage, *sections: str) -> None:
    """Follow each link to the register. A count must equal the number of rows, and a sum the sum of their sums."""
    links = [link for section in sections for link in page.select(f"{section} a[href*=/cases?]")]
    assert links
    for address, text in {(link.get("href"), read_text(next(link.iter("b"), link))) for link in links}:
        await page.goto(address)
        rows = [" ".join(row.itertext()) for row in page.select(ROWS_SELECTOR)]
        sums = [parse_number(found) for row in rows for found in re.findall(r"[\d\u00a0,]+₸", row)]
        assert (sum(sums) if "₸" in text else len(rows)) == parse_number(text), address


def read_rows(workbook: bytes) -> list[tuple]:
    return list(load_workbook(BytesIO(workbook)).worksheets[0].values)


async def test_head_learns_what_was_done_and_who_is_late(visitors: Visitors) -> None:
    """The grants are 15 and 26 MCI of 1,982 tenge: 81,262 tenge. Another 10 MCI await the head."""
    page = await visitors.open_plain("head", "/")
    assert page.read("p.legend").endswith("earlier: 3 Granted: 2 worth 81 262 ₸ Refused: 1")
    assert "19 820 ₸" in page.read("[data-budget]")
    await page.follow(text="case is overdue")
    assert len(page.select(ROWS_SELECTOR)) == 1
    await page.goto("/")
    await page.follow(text="in your queue")
    assert len(page.select("[data-kind=determine]")) == 1

    await page.follow("nav a", "Overview")
    await page.follow(text="Quarter")
    of_benefits = page.select("[data-benefits] .figures li")
    assert read_text(of_benefits[0]) == "Current recipients 2"
    assert [read_text(figure) for figure in page.select(".figures li") if figure not in of_benefits] == [
        "Received 8",
        "Granted 2 worth 81 262 ₸",
        "Refused 1 33% of decisions",
        "Withdrawn 1",
        "In progress 4",
        "Missed a deadline 3 38% of cases",
    ]
    total = next(row for row in read_rows(await page.download(text="for Excel")) if row[0] == "Total")
    assert total == ("Total", 8, 4, 2, 1, 1, 3, 1, 8, 0, 0, 0, 81_262, 19_820, 0, 0)  # all on paper, none heard or anew
    await page.follow(".figures a", "Received")
    assert sum(row[10] or 0 for row in read_rows(await page.download("a[href*=.xlsx]"))[1:]) == 81_262


async def test_cases_stand_under_those_who_hold_their_steps(visitors: Visitors) -> None:
    page = await visitors.open_plain("head", "/")
    await page.follow(text="Delays")
    rows = {read_text(row) for row in select_elements(page.find("table.compact"), "tbody tr")}
    assert rows == {"Provider's chancellery 2 1", "Head of the provider 1 0", "Site commission · Karakur 1 0"}
    await page.follow("table.compact a[href*=site-commission]")
    assert "Now with: Site commission" in page.read(".applied")


async def test_report_has_the_sums_by_benefit(visitors: Visitors) -> None:
    page = await visitors.open_plain("executor", QUARTER)
    await page.follow(text="Reports")
    assert [read_text(row) for row in page.select("#benefits tbody tr")] == [
        "Hardship 51 532 ₸ 0 0 0",
        "Low-income family 29 730 ₸ 0 0 0",
    ]
    sheet = load_workbook(BytesIO(await page.download(text="for Excel"))).worksheets[-1]
    assert list(sheet.values)[-1][:3] == ("Total", 81_262, 0)


@pytest.mark.parametrize(
    "address", variations(["/", QUARTER, f"{QUARTER}&by=ended&provider=sozak-social"], always=[QUARTER])
)
async def test_each_figure_opens_its_rows(visitors: Visitors, address: str) -> None:
    await assert_links_open_their_rows(await visitors.open_plain("head", address), "main")


@pytest.mark.exhaustive
@pytest.mark.parametrize("look", [DisplaySettings("kk", 360), DisplaySettings("ru", 1280)], ids=str)
async def test_overview_with_every_figure_fits_and_is_accessible(
    visitors: Visitors, layout: LayoutChecker, look: DisplaySettings
) -> None:
    await layout.assert_fits_and_is_accessible(await visitors.open_plain("head", QUARTER, look.language), look.width)


@pytest.mark.usefixtures("paper_sittings")
async def test_figures_of_a_chosen_period_open_their_rows(installation: Installation, visitors: Visitors) -> None:
    """The period is the day of a list of recipients, in the year after the eight cases."""
    case = await create_paid_list_case(installation)
    await installation.wait_until_consistent(case.application)
    page = await visitors.open_plain("head", "/")
    await page.submit(dict.fromkeys(("from", "to"), case.example_case.acts[0].at[:10]), page.read(".filters button"))
    await assert_links_open_their_rows(page, ".figures", ".bars", ".sheet")
