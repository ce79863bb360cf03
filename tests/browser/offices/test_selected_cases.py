"""Officials do one action for the cases that they tick in the work queue or in the register."""

from dataclasses import replace
from io import BytesIO

import pytest
from playwright.async_api import expect
from pypdf import PdfReader

from reglament.demo.driver import ExampleCaseDriver
from reglament.demo.people import DEMO_USERS
from tests.browser.page_checks import LayoutChecker
from tests.browser.visitors import DisplaySettings, Visitors
from tests.documents.pdf_text import extract_pdf_text
from tests.journeys.filing import COMMISSION
from tests.journeys.hardship_sitting import HardshipSitting, convene_unexamined_sitting
from tests.journeys.installation import Installation
from tests.journeys.officials import prepare_example_case

INTAKE = "/api/intake/v1"


async def register_cases(installation: Installation, names: list[str]) -> list[ExampleCaseDriver]:
    cases = []
    for name in names:
        case = await prepare_example_case(installation, "sozak-2015/hardship")
        case.applicant = replace(case.applicant, name=name)
        await case.perform_action(case.example_case.acts[0])
        await installation.wait_until_consistent(case.application)
        cases.append(case)
    await cases[0].stage.move_demo_clock(cases[0].parse_local_time("2015-11-24 11:00"))
    return cases


async def count_events(installation: Installation, cases: list[ExampleCaseDriver]) -> list[int]:
    store = installation.system.nodes["expertise"].store
    return [len(await store.read_stream(f"expertise:{case.application}")) for case in cases]


@pytest.mark.parametrize("count", [3, pytest.param(20, marks=pytest.mark.exhaustive)])
async def test_clerk_passes_on_selected_cases_of_which_one_was_withdrawn_meanwhile(
    installation: Installation, visitors: Visitors, count: int
) -> None:
    cases = await register_cases(installation, ["Күләш Омарова", *["Марат Әлімов"] * (count - 1)])
    page = await visitors.open_plain("clerk", "/")
    await page.submit({"case": [case.application for case in cases]}, "Act on the selected")
    clerk = await cases[0].stage.get_client("clerk")
    await clerk.command(f"{INTAKE}/applications/{cases[0].application}/withdrawal", {})
    await installation.wait_until_consistent(cases[0].application)

    await page.submit(button=page.read("form.panel button"))
    assert page.read("h1") == f"{count - 1} done, 1 failed"
    assert "Күләш Омарова" in page.read("#failures")
    recorded = await count_events(installation, cases)
    assert all(recorded[1:])

    await page.reload()
    assert page.read("h1") == f"{count - 1} done, 1 failed"
    assert await count_events(installation, cases) == recorded


async def test_head_assigns_an_executor_to_cases_selected_in_the_register(
    installation: Installation, visitors: Visitors
) -> None:
    cases = await register_cases(installation, ["Күләш Омарова", "Марат Әлімов"])
    executor = cases[0].stage.accounts["executor"]
    register = "/cases?procedure=sozak-2015/hardship&outcome=running&from=2015-11-23&to=2015-11-23"
    page = await visitors.open_plain("head", register)
    await page.submit({"case": [case.application for case in cases]}, "Act on the selected")
    await page.submit({"executor": executor}, page.read("form.panel button"))
    assert page.read("h1") == "Done for all 2 cases"
    await installation.wait_until_consistent(cases[0].application)
    state = await (await cases[0].stage.get_client("head")).get(
        f"/api/notification/v1/applications/{cases[0].application}"
    )
    assert state["executor"]["account"] == executor


async def hold_signed_sitting(installation: Installation, size: int) -> HardshipSitting:
    """Refuse the first case, and support each other with 10 MCI, which is 19,820 tenge."""
    sitting = await convene_unexamined_sitting(installation, size)
    supported = [{"what": "hardship", "count": "10", "votes": "for"}] * (size - 1)
    await sitting.record({"votes": "against", "reasons": "Ущерб не подтверждён."}, *supported)
    await sitting.sign(await sitting.draft_protocol())
    await sitting.get_open_steps()
    return sitting


@pytest.mark.parametrize("size", [4, pytest.param(29, marks=pytest.mark.exhaustive)])
@pytest.mark.typesets
async def test_sitting_is_decided_in_one_table_and_its_notices_are_one_pdf(
    installation: Installation, visitors: Visitors, layout: LayoutChecker, size: int
) -> None:
    sitting = await hold_signed_sitting(installation, size)
    refused, later, returned, *granted = (case.application for case in sitting.cases)
    page = await visitors.open_plain("head", f"/sittings/{sitting.id}", "ru")
    await page.follow(text="Действие с делами заседания")
    assert f"Всего в таблице: {19_820 * (size - 1):,} ₸".replace(",", " ") in page.read()
    assert [box.get("value") for box in page.select("[name=case][checked]")] == [later, returned, *granted]
    await layout.assert_fits(page)
    await layout.assert_fits_and_is_accessible(page, 1280)
    await sitting.send("head", f"{COMMISSION}/determinations/{returned}/referral", {"reason": "Уточнить ущерб."})
    await page.submit({"case": [refused, returned, *granted]}, "Подписать без ЭЦП")
    for _ in range(2):
        assert page.read("h1") == f"Выполнено: {size - 3}, не выполнено: 2"
        assert "Основание отказа" in page.read_row(f"/cases/{refused}")
        await page.reload()
    await page.submit(button="Открыть таблицу с оставшимися")
    assert [box.get("value") for box in page.select("[name=case]")] == [refused, later]
    assert page.select(f"#left-out a[href=/cases/{returned}]")

    async with visitors.page("head", DisplaySettings("ru")) as tab:
        await tab.goto(f"/selection?all={refused},{later}")
        await tab.get_by_label("Не проживает постоянно").check()
        await tab.click("[data-eds]")
        await expect(tab.locator("h1")).to_have_text("Выполнено по 2 делам")
    head = await sitting.stage.get_client("head")
    papers = [(await head.file(f"{COMMISSION}/determinations/{case}/paper"))[1] for case in (refused, later)]
    assert len({PdfReader(BytesIO(paper)).attachments["1.p7s"][0] for paper in papers}) == 2
    assert await sitting.get_open_steps() == [["notify"], ["notify"], ["convene"]] + [["notify"]] * (size - 3)

    page = await visitors.open_plain("clerk", "/", "ru")
    await page.follow(f"[scope=rowgroup] a[href*={refused}]")
    await page.submit({"case": [refused, later, *granted]}, "Подписать без ЭЦП")
    notices = await page.download(text="Распечатать уведомления")
    assert len(PdfReader(BytesIO(notices)).pages) == size - 1
    text = extract_pdf_text(notices)
    assert (text.count("Ущерб не подтверждён."), text.count("За это отвечает")) == (1, size - 2)
    assert text.count(DEMO_USERS["clerk"].name) == text.count("Подписано:") == size - 1
