"""Officials' reports as documents, for readers of the case and for holders of the printed verification code."""

import re

import pytest

from reglament.client.client import Answered
from reglament.demo.driver import ExampleCaseDriver
from reglament.examples.format import parse_local_time
from reglament.examples.loading import load_example_case
from shared.identity.roles import AccountRoleGrant, Role
from tests.documents.pdf_text import extract_pdf_text
from tests.journeys.installation import Installation

HARDSHIP_PROCEDURE = "sozak-2015/hardship"
EXPERTISE = "/api/expertise/v1"


async def play_until_income_report(installation: Installation) -> ExampleCaseDriver:
    """Play the example case up to and including the income report, which is below the threshold."""
    published, example_case = load_example_case(HARDSHIP_PROCEDURE, "granted")
    case = ExampleCaseDriver(
        await installation.get_stage(
            HARDSHIP_PROCEDURE, parse_local_time(example_case.acts[0].at, published.edition.act.zone)
        ),
        example_case,
    )
    for act in example_case.acts[:5]:
        await case.perform_action(act)
    return case


@pytest.mark.typesets
async def test_reports_are_readable_by_case_readers_and_by_verification_code(installation: Installation) -> None:
    """The income threshold is 60 % of 21 364 tenge, which is 12 818.40."""
    case = await play_until_income_report(installation)
    at, applicant = f"{EXPERTISE}/applications/{case.application}", await case.get_applicant_client()
    listed = await applicant.get(f"{at}/papers")
    assert [paper["title"] for paper in listed] == [
        "report, 26 November 2015",
        "income calculation, 27 November 2015",
    ]
    [household, income] = [(await applicant.file(paper["href"]))[1] for paper in listed]
    assert "УЧАСТКОВАЯ КОМИССИЯ" in extract_pdf_text(household)
    assert "12 818,40 ₸" in extract_pdf_text(income)
    assert "Закон «О республиканском бюджете на 2015–2017 годы»" in extract_pdf_text(income)
    [code] = re.findall(r"[0-9A-Z]{4}-[0-9A-Z]{4}-[0-9A-Z]{5}", extract_pdf_text(household))
    response = await installation.http.get(f"{EXPERTISE}/papers/codes/{code}/file")
    assert response.content == household == (await (await case.stage.get_client("head")).file(listed[0]["href"]))[1]
    elsewhere = installation.make_client(None, AccountRoleGrant(role=Role.HEAD, provider="karaganda-region"))
    for stranger, error_code in (
        (installation.make_applicant_client(installation.get_account_id("clerk")), "unknown-application"),
        (elsewhere, "not-your-provider"),
    ):
        with pytest.raises(Answered) as refused:
            await stranger.file(listed[0]["href"])
        assert refused.value.problem["code"] == error_code


async def test_corrected_income_is_assessed_again(installation: Installation) -> None:
    """Two people, three months: 600 000 / 6 = 100 000 a head, above 12 818.40."""
    case = await play_until_income_report(installation)
    await installation.wait_until_consistent(case.application)
    offers = await (await case.stage.get_client("executor")).get(
        f"{EXPERTISE}/applications/{case.application}/commands"
    )
    [href] = [offer["href"] for offer in offers if offer["name"] == "correct-income"]
    request = {"incomes": {"0": "600000", "1": "0"}, "findings": "-", "reason": "Пропущен ноль."}
    income = (await case.fetch_case_state(await case.send_command("executor", href, request)))["reports"][-1]
    assert (income["outcome"], income["income"]["per_head"]) == ("negative", "100000.00")
