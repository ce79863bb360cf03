"""Browser tests of searching for applications."""

from urllib.parse import unquote

from reglament.demo.driver import ExampleCaseDriver
from tests.browser.page_checks import LayoutChecker
from tests.browser.sample_pages import create_waiting_case
from tests.browser.visitors import DisplaySettings, Visitors
from tests.journeys.installation import Installation

APPLICANT_NAME = "Қарлығаш Нұрсейіт"


async def test_search_by_name_keeps_it_out_of_urls_and_survives_going_back(
    installation: Installation, visitors: Visitors, layout: LayoutChecker
) -> None:
    cases = [await create_waiting_case(installation, APPLICANT_NAME) for _ in range(2)]
    await wait_until_listed(installation, *cases)
    found = await visitors.open_plain("clerk", "/cases", "ru")
    await found.press(found.find("[role=search] button"), {"sought": "карлыгаш"})
    await layout.assert_variation_fits(found)
    async with visitors.page("clerk", DisplaySettings("ru", 360)) as page:
        addresses: list[str] = []
        page.on("request", lambda request: addresses.append(unquote(request.url)))
        await page.goto("/")
        await page.get_by_text("Меню").click()
        await page.fill("[name=sought]", "карлыгаш")
        await page.press("[name=sought]", "Enter")
        rows = page.locator("tbody th", has_text=APPLICANT_NAME).locator("a")
        await rows.nth(1).wait_for()
        assert await rows.count() == 2
        await rows.first.click()
        await page.wait_for_url("**/cases/*-*")
        await page.go_back()
        await rows.first.wait_for()
        assert not [address for address in addresses if "карлыгаш" in address]


async def test_a_number_leads_straight_to_the_application(installation: Installation, visitors: Visitors) -> None:
    case = await create_waiting_case(installation)
    await wait_until_listed(installation, case)
    head = await installation.stage.get_client("head")
    number = (await head.get(f"/api/notification/v1/applications/{case.application}"))["number"]
    page = await visitors.open_plain("executor", "/cases")
    await page.press(page.find("[role=search] button"), {"sought": number.lower()})
    assert page.response.url.path == f"/cases/{case.application}"
    await page.goto("/cases")
    await page.press(
        page.find("[role=search] button"), {"sought": f"{'Прошу рассмотреть. ' * 500} ИИН {case.applicant.number}"}
    )
    assert number in page.read()


async def wait_until_listed(installation: Installation, *cases: ExampleCaseDriver) -> None:
    """Wait until the register lists these cases."""
    for case in cases:
        await installation.wait_until_consistent(case.application)
