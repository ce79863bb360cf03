"""A commission grants less than was asked, within the budget, and the head sees its verdict. No JavaScript is used."""

from collections.abc import AsyncIterator
from dataclasses import replace

import pytest
from playwright.async_api import Browser, Page

from reglament.demo.driver import ExampleCaseDriver
from tests.browser.visitors import DisplaySettings, Visitors
from tests.documents.pdf_text import extract_pdf_text
from tests.journeys.installation import Installation
from tests.journeys.officials import play_between, prepare_example_case
from tests.support.whole_system import PROCEDURE

RUSSIAN = DisplaySettings("ru")
BUDGETS = "/api/commission/v1/budgets"


@pytest.fixture
async def officials(installation: Installation, browser: Browser) -> AsyncIterator[Visitors]:
    visitors = Visitors(browser, installation.url, {"java_script_enabled": False})
    yield visitors
    await visitors.close()


async def read_text(page: Page, selector: str = "main") -> str:
    return " ".join((await page.inner_text(selector)).split())


async def start_sitting_on_request(installation: Installation, amount: str) -> ExampleCaseDriver:
    case = await prepare_example_case(installation, PROCEDURE)
    case.applicant = replace(case.applicant, project={**case.applicant.project, "amount": amount})
    await play_between(case, "register", "decide")
    return case


@pytest.mark.exhaustive
async def test_entrepreneur_receives_three_of_five_million_and_the_next_request_exceeds_the_budget(
    installation: Installation, officials: Visitors
) -> None:
    case = await start_sitting_on_request(installation, "5000000.00")
    try:
        async with officials.page("head", RUSSIAN) as page:
            await page.goto("/overview")
            await page.click("a[href='/budgets/karaganda-region/set-budget?item=2019']")
            await page.fill("[name=amount]", "4 000 000")
            await page.click("main form button")
        async with officials.page("secretary", RUSSIAN) as page:
            await page.goto(f"/cases/{case.application}")
            await page.click("[data-command=propose-sum]")
            await page.fill("[name=sum]", "3 000 000")
            await page.click("main form button")
            await page.wait_for_selector(".done")
        await play_between(case, "decide", "sign-contract")
        await assert_three_million_are_stated(installation, officials, case)

        further = await start_sitting_on_request(installation, "1500000.00")
        item = f"/api/commission/v1/sittings/{further.sitting}/items/{further.application}"
        for member in further.present:
            await installation.send_ok(member, f"{item}/votes", {"choice": "for"})
        async with officials.page("secretary", RUSSIAN) as page:
            await page.goto(f"/cases/{further.application}")
            assert "Остаток 2019 г.: 1 000 000 тенге. Нужно: 1 500 000 тенге." in await read_text(page)
    finally:  # the installation is shared, and a budget cannot be removed
        await installation.send_ok("head", f"{BUDGETS}/karaganda-region/2019", {"amount": "1" + "0" * 12}, method="PUT")


async def assert_three_million_are_stated(
    installation: Installation, officials: Visitors, case: ExampleCaseDriver
) -> None:
    async with officials.page("head", RUSSIAN) as page:
        await page.goto(f"/cases/{case.application}")
        assert "3 000 000 ₸ из запрошенных 5 000 000 ₸" in await read_text(page, ".verdict")
        await page.goto("/budgets/karaganda-region")
        assert "1 000 000 ₸ свободно" in await read_text(page)
    head = await installation.stage.get_client("head")
    _, pdf = await head.file(f"/api/commission/v1/contracts/{case.application}/paper")
    contract = " ".join(extract_pdf_text(pdf).split())
    assert ("3 000 000" in contract, "5 000 000" in contract, "____" in contract) == (True, False, False)
    state = await case.fetch_case_state("")
    notice = next(message for message in state["messages"] if message["template"] == "approve-protocol-granted")
    assert (state["awarded"], "3 000 000" in " ".join(notice["text"].split())) == ("3000000.00", True)


@pytest.mark.exhaustive
async def test_head_sees_the_verdict_in_tenge_and_a_short_budget_makes_raising_it_the_main_button(
    installation: Installation, officials: Visitors
) -> None:
    case = await prepare_example_case(installation, "sozak-2015/hardship")
    await play_between(case, "register", "determine")
    assert (await case.fetch_case_state(""))["awarded"] is None
    head, path = await case.stage.get_client("head"), f"{BUDGETS}/sozak-social/2015"
    budget = await head.get(path)
    await head.command(path, {"amount": budget["reserved"]}, method="PUT")
    try:
        async with officials.page("head", RUSSIAN) as page:
            await page.goto(f"/cases/{case.application}")
            assert "118 920 ₸" in await read_text(page, ".verdict")  # 60 × 1,982
            main_button = page.locator("section.now .button:not(.plain)")
            assert await main_button.get_attribute("data-command") == "set-budget"
            await main_button.click()
            await page.fill("[name=amount]", budget["amount"])
            await page.click("main form button")
            assert await main_button.get_attribute("data-command") == "grant-service"
    finally:
        await head.command(path, {"amount": budget["amount"]}, method="PUT")
