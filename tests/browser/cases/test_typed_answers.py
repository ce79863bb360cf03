"""Typed fields and their rows in the portal's forms, with and without the script."""

from playwright.async_api import expect

from tests.browser.plain_page import read_initial_values
from tests.browser.visitors import DisplaySettings, Visitors
from tests.journeys.installation import Installation
from tests.support.law_today import prepare_case, prepare_stage
from tests.support.typed_acts import DAY, build_assistance, build_hives, enter_poverty_line

ASSISTANCE, HIVES = (f"/services/{published.edition.code}" for published in (build_assistance(), build_hives()))
AT_COUNTER = {
    "applicant.name": "Күләш Сейітова",
    "applicant.phone": "+77015550123",
    "applicant.language": "kk",
    "documents.identity.sheets": "1",
    "payment.cash": "yes",
    "consent": "yes",
}


async def test_clerk_adds_and_removes_members_without_a_script(installation: Installation, visitors: Visitors) -> None:
    stage = await prepare_stage(installation, build_assistance(), f"{DAY} 10:00")
    page, child = await visitors.open_plain("clerk", f"{ASSISTANCE}/register"), installation.new_iin()
    own = {"applicant.number": installation.new_iin(), "unit": next(iter(stage.published.edition.act.units))}
    await page.submit(
        AT_COUNTER | own | {"address": "Абай көшесі, 1", "project.household.1.born": "1990-01-01"},
        "Add a family member",
    )
    await page.submit({"household.0.name": "Wrong", "project.household.2.away": "custody"}, "Add a family member")
    typed = {"household.1.number": child, "household.1.name": "Аружан", "project.household.3.born": "1800-01-01"}
    await page.submit(typed, "Remove")
    await page.press(page.select(".bar button")[0], {}, status=422)
    assert "Family member 2. Date of birth" in page.read(".errors")
    assert read_initial_values(page.find("[name=household.0.number]")) == [child]
    await page.press(page.select(".bar button")[0], {"project.household.2.born": "2022-03-03"})
    case = page.response.url.path.removesuffix("/receipt")
    await page.goto(case)
    assert "Аружан 03.03.2022 With the family" in page.read("#answers")

    first, second = [await visitors.open_plain("clerk", f"{case}/correct-registration") for _ in range(2)]
    await first.press(first.select(".bar button")[0], {"project.household.2.born": "2021-03-03", "reason": "Typo"})
    await second.press(second.select(".bar button")[0], {"household.0.name": "Аяжан", "reason": "Typo"}, 409)
    await second.press(second.select(".bar button")[0], {})
    assert "Аяжан 03.03.2021" in second.read("#answers")
    await second.goto(f"{case}/correct-registration")
    await second.submit({"reason": "Lives elsewhere"}, "Remove")
    await second.press(second.select(".bar button")[0], {})
    assert "Аяжан" not in second.read("#answers")


async def test_field_that_is_not_asked_is_hidden_and_not_sent(installation: Installation, visitors: Visitors) -> None:
    await prepare_stage(installation, build_hives(), f"{DAY} 10:00")
    async with visitors.page("", DisplaySettings("en", 360)) as tab:
        await tab.goto(f"{HIVES}/estimate")
        await tab.get_by_role("button", name="Add a row").click()
        await expect(tab.locator(".row")).to_have_count(2)
    async with visitors.page("clerk", DisplaySettings("en", 360)) as tab:
        await tab.goto(f"{HIVES}/register")
        await tab.get_by_role("button", name="Add a row").click()
        arrived = tab.locator("[name='project.hives.2.arrived']")
        await expect(tab.locator("[id='project.hives.2']")).to_be_focused()
        await expect(arrived).to_be_hidden()
        await tab.select_option("[name='project.hives.2.origin']", "abroad")
        await expect(arrived).to_be_visible()
        await arrived.press_sequentially("0101")  # a day without a year
        assert not await arrived.evaluate("input => input.checkValidity()")
        await tab.select_option("[name='project.hives.2.origin']", "")
        assert await arrived.evaluate("input => input.checkValidity()")
    page = await visitors.open_plain("clerk", f"{HIVES}/register")
    typed = {
        "hives.1.tag": "A-1",
        "hives.1.price": "10",
        "hives.1.arrived": "2026-01-05",
        "rented": "false",
        "address": "Hill",
    }
    answers = {f"project.{path}": text for path, text in typed.items()} | {"applicant.number": installation.new_iin()}
    await page.press(page.select(".bar button")[0], AT_COUNTER | answers)
    await page.goto(page.response.url.path.removesuffix("/receipt"))
    assert page.read("#answers").endswith("1 A-1 Local 10 ₸ Rented no")


async def test_report_asks_only_for_the_incomes_that_count(installation: Installation, visitors: Visitors) -> None:
    family = [{"born": "1990-01-01"}, {"born": "1970-02-02", "away": "custody"}]
    acts = [
        {"do": "register", "at": f"{DAY} 10:00", "answers": {"household": family}},
        {"do": "pass-on", "step": "send", "at": f"{DAY} 11:00"},
        {"do": "report", "step": "inspection", "outcome": "positive", "at": f"{DAY} 12:00"},
        {"do": "inquire", "outcome": "complete", "at": f"{DAY} 13:00"},
    ]
    case = await prepare_case(installation, build_assistance(), acts)
    await case.play_until("inquire")
    page = await visitors.open_plain("executor", f"/cases/{case.application}/file-report")
    assert [field.get("name") for field in page.select("input[name*=.income]")] == ["answers.household.1.income"]
    await page.submit({"outcome": "positive", "findings": "Checked", "answers.conditional": "true"}, status=422)
    await page.submit({"answers.household.1.income": "90 000"})
    await page.goto(f"/cases/{case.application}/correct-report?item=income")
    assert read_initial_values(page.find("[name=answers.household.1.income]")) == ["90 000"]
    await page.submit({"answers.household.1.income": "80 000", "reason": "Mistyped"})
    assert "80 000" in page.read("#answers")


async def test_visitor_gets_an_estimate(installation: Installation, visitors: Visitors) -> None:
    await enter_poverty_line(installation)
    page = await visitors.open_plain("", ASSISTANCE)
    await page.follow("a", "Estimate")
    await page.submit({"answers.household.1.born": "1990-01-01"}, "Estimate")
    assert "Income in the quarter before the application (person 1)" in page.read("#estimate")
    await page.submit({"answers.household.1.income": "90 000"}, "Estimate")
    assert "Total 14 120 ₸" in page.read("#estimate")
    assert "The site commission found no need" in page.read()


async def test_estimate_survives_a_change_of_language(installation: Installation, visitors: Visitors) -> None:
    await enter_poverty_line(installation)
    async with visitors.page("", DisplaySettings("en", 360)) as tab:
        await tab.goto(f"{ASSISTANCE}/estimate")
        await tab.fill("[name='answers.household.1.born']", "1990-01-01")
        async with tab.expect_event("load"):
            await tab.click(".languages [lang=ru]")
        await expect(tab.locator("#estimate")).to_have_count(0)
        await tab.fill("[name='answers.household.1.income']", "90 000")
        async with tab.expect_event("load"):
            await tab.locator("main .actions button").last.click()
        await tab.click(".languages [lang=en]")
        await expect(tab.locator("#estimate tr").last).to_have_text("Total14 120 ₸")
