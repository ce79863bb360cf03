"""A commission grants less than was asked, within the budget, and the head sees its verdict."""

from dataclasses import replace

import pytest

from reglament.demo.driver import ExampleCaseDriver
from tests.browser.plain_page import PlainPage
from tests.browser.visitors import Visitors
from tests.documents.pdf_text import extract_pdf_text
from tests.journeys.hardship_sitting import prepare_unexamined_case
from tests.journeys.installation import Installation
from tests.journeys.officials import play_between, prepare_example_case
from tests.support.whole_system import PROCEDURE

pytestmark = pytest.mark.usefixtures("paper_sittings")

BUDGETS = "/api/commission/v1/budgets"


async def start_sitting_on_request(installation: Installation, amount: str) -> ExampleCaseDriver:
    case = await prepare_example_case(installation, PROCEDURE)
    case.applicant = replace(case.applicant, project={**case.applicant.project, "amount": amount})
    await play_between(case, "register", "decide")
    return case


@pytest.mark.typesets
async def test_entrepreneur_receives_three_of_five_million_and_the_next_request_exceeds_the_budget(
    installation: Installation, visitors: Visitors
) -> None:
    case = await start_sitting_on_request(installation, "5000000.00")
    try:
        page = await visitors.open_plain("head", "/budgets/karaganda-region", "ru")
        await page.follow("a[href='/budgets/karaganda-region/set-budget?item=2019']")
        await page.submit({"amount": "4 000 000"})
        page = await visitors.open_plain("secretary", f"/cases/{case.application}", "ru")
        await page.follow("[data-command=propose-sum]")
        await page.submit({"sum": "3 000 000"})
        await page.goto(f"/sittings/{case.sitting}")
        await page.press(page.find("#results .bar button"), {f"vote.{case.application}": "for"}, status=422)
        assert "Сумма меньше запрошенной" in page.read("#errors")
        await play_between(case, "decide", "sign-contract")
        await assert_three_million_are_stated(installation, visitors, case)

        further = await start_sitting_on_request(installation, "1500000.00")
        item = f"/api/commission/v1/sittings/{further.sitting}/items/{further.application}"
        for member in further.present:
            await installation.send_ok(member, f"{item}/votes", {"choice": "for"})
        await page.goto(f"/cases/{further.application}")
        assert "Остаток 2019 г.: 1 000 000 тенге. Нужно: 1 500 000 тенге." in page.read()
    finally:  # the installation is shared, and a budget cannot be removed
        await installation.send_ok("head", f"{BUDGETS}/karaganda-region/2019", {"amount": "1" + "0" * 12}, method="PUT")


async def assert_three_million_are_stated(
    installation: Installation, visitors: Visitors, case: ExampleCaseDriver
) -> None:
    page = await visitors.open_plain("head", f"/cases/{case.application}", "ru")
    assert "3 000 000 ₸ из запрошенных 5 000 000 ₸" in page.read("#verdict")
    await page.goto("/budgets/karaganda-region")
    assert "1 000 000 ₸ свободно" in page.read()
    head = await installation.stage.get_client("head")
    _, pdf = await head.file(f"/api/commission/v1/contracts/{case.application}/paper")
    contract = " ".join(extract_pdf_text(pdf).split())
    assert ("3 000 000" in contract, "5 000 000" in contract, "____" in contract) == (True, False, False)
    state = await case.fetch_case_state("")
    notice = next(message for message in state["messages"] if message["template"] == "approve-protocol-granted")
    assert (state["awarded"], "3 000 000" in " ".join(notice["text"].split())) == ("3000000.00", True)


async def test_head_sees_the_verdict_in_tenge_and_a_short_budget_makes_raising_it_the_main_button(
    installation: Installation, visitors: Visitors
) -> None:
    case = await prepare_unexamined_case(installation)
    await play_between(case, "register", "determine")
    assert (await case.fetch_case_state(""))["awarded"] is None
    head, path = await case.stage.get_client("head"), f"{BUDGETS}/sozak-social/2015"
    budget = await head.get(path)
    await head.command(path, {"amount": budget["reserved"]}, method="PUT")
    try:
        page = await visitors.open_plain("head", f"/cases/{case.application}", "ru")
        assert "118 920 ₸" in page.read("#verdict")  # 60 × 1,982
        assert list_main_commands(page) == ["set-budget"]
        await page.follow("section.now [data-command=set-budget]")
        await page.submit({"amount": budget["amount"]})
        assert list_main_commands(page) == ["grant-service"]
    finally:
        await head.command(path, {"amount": budget["amount"]}, method="PUT")


def list_main_commands(page: PlainPage) -> list[str]:
    return [link.get("data-command") for link in page.select("section.now .button") if "plain" not in link.get("class")]
