"""The head finds who is late in the register, and the lateness is shown on the case and in the queue."""

from collections.abc import AsyncIterator
from io import BytesIO

import pytest
import pytest_asyncio
from openpyxl import load_workbook

from reglament.demo.driver import ExampleCaseDriver
from tests.browser.page_checks import LayoutChecker
from tests.browser.visitors import Visitors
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


async def test_head_finds_overdue_and_late_cases_and_takes_them_away(
    cases: Cases, visitors: Visitors, layout: LayoutChecker
) -> None:
    paths = {name: f"/cases/{case.application}" for name, case in cases.items()}
    page = await visitors.open_plain("register", "/cases?from=2015-11-23&to=2015-11-23&sort=due", "ru")
    assert "До 24 декабря" in page.read_row(paths["asked"])
    await page.follow(".tabs a", "Просрочено")
    assert "Срок истёк 4 декабря" in page.read_row(paths["overdue"])
    assert [name for name in ("granted", "asked") if page.select(f"a[href={paths[name]}]")] == []
    await page.follow(".tabs a", "Срок нарушен")
    assert "51 532 ₸" in page.read_row(paths["granted"])
    await layout.assert_variation_fits(page, 1280)
    sheet = load_workbook(BytesIO(await page.download(text="Скачать в Excel"))).worksheets[0]
    assert {"Петрова Нина", "Әбдіров Серік"} <= {row[0] for row in sheet.values}
    await page.follow(text="Печать")
    assert len(page.select("tbody tr")) == sheet.max_row - 1


async def test_lateness_is_shown_in_the_queue_and_stays_on_the_case(
    cases: Cases, visitors: Visitors, layout: LayoutChecker
) -> None:
    page = await visitors.open_plain("register", "/work?part=overdue", "ru")  # Its open step is still on time.
    row = f"#queue a[href=/cases/{cases['overdue'].application}]"
    assert "Әбдіров Серік" in page.read(row)
    assert "срок истёк 4 декабря" in page.read_row(f"/cases/{cases['overdue'].application}")
    await layout.assert_fits_and_is_accessible(page)
    await page.follow(row)
    assert "Дело просрочено" in page.read(".notice.late")
    assert "Выполнено с опозданием. Срок истёк 25 ноября" in page.read(".way .done.late")
    await page.goto(f"/cases/{cases['granted'].application}")
    assert "Дело завершено с нарушением срока" in page.read(".notice.late")


async def test_applicant_finds_a_past_delay_only_among_the_steps(cases: Cases, visitors: Visitors) -> None:
    case = cases["granted"]
    await case.get_applicant_client()
    visitors.numbers["recipient"] = case.applicant.number
    page = await visitors.open_plain("recipient", f"/cases/{case.application}", "ru")
    assert not page.select(".notice.late")
    assert "Выполнено с опозданием" in page.read("details .way")
