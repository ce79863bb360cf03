"""The reports on a household in Sozak and the letters to other bodies (§16, §17), as documents and for their readers."""

import re
from io import BytesIO
from typing import Any
from uuid import UUID, uuid4

import pytest
from pypdf import PdfReader

from shared.identity.roles import Role
from tests.documents.pdf_text import extract_pdf_text
from tests.expertise.driver import ExpertiseDriver
from tests.expertise.household import PROVIDER, SITE_REPORT, Household
from tests.support.service_driver import APPLICANT_NAME, get_refusal

MEMBERS = ["Серік Ахметов, төраға", "Гүлнар Әбенова, фельдшер"]


async def download(expertise: ExpertiseDriver, reader: UUID, paper: dict[str, str]) -> bytes:
    return (await expertise.get_ok(reader, paper["href"].removeprefix(expertise.prefix))).content


async def read_first_pages(household: Household, kind: str) -> list[str]:
    expertise, reader = household.expertise, household.executor
    papers = await expertise.get_json(reader, f"{household.path}/papers")
    files = [await download(expertise, reader, paper) for paper in papers if paper["kind"] == kind]
    return [" ".join(PdfReader(BytesIO(file)).pages[0].extract_text().split()) for file in files]


@pytest.mark.typesets
async def test_reports_are_readable_by_case_readers_and_by_verification_code(
    expertise: ExpertiseDriver, household: Household
) -> None:
    """The income threshold is 60 % of 21 364 tenge, which is 12 818.40."""
    await household.report_low_income()
    applicant = household.application
    listed = await expertise.get_json(applicant, f"{household.path}/papers")
    assert [paper["title"] for paper in listed] == ["report, 26 November 2015", "income calculation, 27 November 2015"]
    report, income = [await download(expertise, applicant, paper) for paper in listed]
    assert "УЧАСТКОВАЯ КОМИССИЯ" in extract_pdf_text(report)
    assert "12 818,40 ₸" in extract_pdf_text(income)
    assert "Закон «О республиканском бюджете на 2015–2017 годы»" in extract_pdf_text(income)
    [code] = re.findall(r"[0-9A-Z]{4}-[0-9A-Z]{4}-[0-9A-Z]{5}", extract_pdf_text(report))
    by_code = await expertise.client.post(f"{expertise.prefix}/papers/codes/downloads", json={"code": code})
    head = expertise.create_official(Role.HEAD, PROVIDER)
    assert by_code.content == report == await download(expertise, head, listed[0])
    path = listed[0]["href"].removeprefix(expertise.prefix)
    assert await expertise.get_refused(uuid4(), path) == "unknown-application"
    elsewhere = expertise.create_official(Role.HEAD, "karaganda-region")
    assert await expertise.get_refused(elsewhere, path) == "not-your-provider"


@pytest.mark.typesets
async def test_site_commissions_act_keeps_its_members_through_a_correction(
    expertise: ExpertiseDriver, household: Household
) -> None:
    inspector, path = household.inspector, f"{household.path}/reports"
    assert (await expertise.post(inspector, path, **SITE_REPORT, members="1.\n")).status_code == 422
    await expertise.post_ok(inspector, path, **SITE_REPORT, members=f"1) {MEMBERS[0]}\r\n\r\n– {MEMBERS[1]}")
    offers = await expertise.get_json(inspector, f"{household.path}/commands")
    [form] = [offer["form"] for offer in offers if offer["name"] == "correct-report"]
    assert "members" in form["properties"]
    await expertise.post_ok(inspector, f"{path}/corrections", **SITE_REPORT, reason="Қате жазылған.")
    [act] = await read_first_pages(household, "report")
    assert f"Члены участковой комиссии 1. {MEMBERS[0]} 2. {MEMBERS[1]}" in act


@pytest.mark.typesets
async def test_each_body_gets_one_letter(expertise: ExpertiseDriver, household: Household) -> None:
    await expertise.post_ok(household.inspector, f"{household.path}/reports", **SITE_REPORT)
    path = f"{household.path}/inquiries/letters"
    letter: dict[str, Any] = {"to": "Өрт сөндіру бөлімі", "asked": "Өрт туралы акті"}
    for _ in range(2):
        assert await expertise.post_ok(household.executor, path, **letter) == "1"
    await expertise.post_ok(household.executor, path, to="Зейнетақы орталығы", asked="Табысы")
    assert (await expertise.post(household.inspector, path, **letter)).status_code == 403
    first, second = await read_first_pages(household, "inquiry")
    assert all(text in first for text in (*letter.values(), APPLICANT_NAME, "(от 19.03.2015 № 241), §17"))
    assert "Зейнетақы орталығы" in second
    assert "на уголь" not in first + second
    inquiry = (await expertise.load_case(household.application)).progress.get_step_completion("inquire")
    assert inquiry
    assert inquiry.outcome == "asked"


async def test_officials_of_other_providers_do_not_learn_the_household_size(
    expertise: ExpertiseDriver, household: Household
) -> None:
    await household.play_until_income_is_due()
    elsewhere = expertise.create_official(Role.EXECUTOR, "karaganda-region")
    response = await expertise.post(elsewhere, f"{household.path}/income", incomes={}, findings="-")
    assert get_refusal(response) == (403, "not-your-provider")
