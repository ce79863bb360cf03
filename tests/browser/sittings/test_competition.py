"""A member scores, the secretary closes the ranking and answers an objection: in Kazakh, on a phone."""

from playwright.async_api import Page, expect

from reglament.demo.driver import ExampleCaseDriver
from reglament.examples.format import ScriptedCaseAction
from tests.browser.page_checks import FIND_OVERFLOW_JS
from tests.browser.sample_competition import PROJECTS, SITTINGS_PATH, SampleCompetition, create_sample_competition
from tests.browser.visitors import DisplaySettings, Visitors
from tests.documents.pdf_text import extract_pdf_text
from tests.journeys.installation import Installation
from tests.journeys.officials import apply_policy
from tests.support.law_today import build_grant, local_time, prepare_case

PHONE = DisplaySettings("kk", 360)
OBJECTION, ANSWER = "Сметам дұрыс бағаланбады.", "Смета қайта тексерілді, балл өзгермейді."


async def assert_page_fits(page: Page) -> None:
    assert await page.evaluate(FIND_OVERFLOW_JS) == []


async def fill_points(page: Page, application: str, total: int) -> None:
    await page.fill(f'[name="{application}.need"]', str(total // 2))
    await page.fill(f'[name="{application}.plan"]', str(total - total // 2))


async def score_as_member(page: Page, competition: SampleCompetition) -> None:
    """Score four applications, step aside from the last, and correct the first."""
    await page.goto(f"/sittings/{competition.sitting}")
    await expect(page.locator(".ballot, [data-command=vote]")).to_have_count(0)
    await assert_page_fits(page)
    await page.get_by_role("link", name="Өтінімдерді бағалау").click()
    for application, (title, _, total) in zip(competition.applications[:4], PROJECTS, strict=False):
        await expect(page.locator("h1")).to_have_text(title)
        await fill_points(page, application, 2 if title == "Наубайхана" else total)
        await page.get_by_role("button", name="Сақтап, келесіге өту").click()
    await expect(page.locator(".scored-so-far")).to_have_text("Бағаланғаны: 4 / 5")
    await assert_page_fits(page)
    await page.click("[data-command=recuse]")
    await page.fill("[name=reason]", "Өтініш берушінің туысымын.")
    await page.locator("main form button").first.click()
    await page.get_by_role("link", name="Өтінімдерді бағалау").click()
    await expect(page.locator(".lead")).to_contain_text("Барлық өтінімді бағаладыңыз")
    await page.get_by_role("link", name="Наубайхана").click()
    await fill_points(page, competition.applications[0], 17)
    await page.get_by_role("button", name="Балдарды сақтау").click()
    await expect(page.locator("p.done")).to_contain_text("барлығы 17")


async def enter_last_sheet_from_paper(page: Page, competition: SampleCompetition) -> None:
    await page.goto(f"/sittings/{competition.sitting}")
    await expect(page.locator("form.results")).to_have_count(0)
    await page.click("[data-page=ranking]")
    await expect(page.locator(".scorers h2")).to_have_text("Бағалап болғандар: 4 / 5")
    await assert_page_fits(page)
    await page.get_by_role("link", name="Қағаздан енгізу").click()
    await page.fill(f'[name="{competition.applications[0]}.need"]', "8")
    await page.get_by_role("button", name="Балдарды жазу").click()
    await expect(page.locator("#errors")).to_contain_text("0 мен 10 аралығындағы")
    await assert_page_fits(page)
    for application, (_, _, total) in zip(competition.applications, PROJECTS, strict=True):
        await fill_points(page, application, total)
    await page.get_by_role("button", name="Балдарды жазу").click()


async def close_ranking(page: Page, competition: SampleCompetition) -> None:
    """Two projects take 2,297,500 of 3,000,000 tenge, and the third does not fit. The last is under the threshold."""
    await page.click(f"#item-{competition.applications[3]} summary")
    await page.click(f"#item-{competition.applications[3]} [data-command=add-points]")
    await page.fill("[name=points]", "1")
    await page.fill("[name=reason]", "Жас кәсіпкер, 15-тармақ.")
    await page.locator("main form button").first.click()
    await expect(page.locator(f"#item-{competition.applications[3]} .mean")).to_have_text("13,00 балл")
    await expect(page.locator(".line.budget")).to_contain_text("702 500")
    await expect(page.locator(".line.budget + tr")).to_contain_text("Жылыжай")
    await expect(page.locator(".line.threshold + tr")).to_contain_text("Кофехана")
    await page.click("[data-command=close-ranking]")
    await expect(page.locator("main form")).to_contain_text("Жеңімпаздар: 2, бас тарту: 3.")
    late_change = f"{SITTINGS_PATH}/{competition.sitting}/items/{competition.applications[4]}/points"
    await (await competition.stage.get_client("chair")).command(late_change, {"points": {"need": 4, "plan": 4}})
    await page.get_by_role("button", name="Қорытынды шығару").click()
    await expect(page.locator("#errors")).to_contain_text("Балдар жаңа ғана өзгерді")
    await assert_page_fits(page)
    await page.get_by_role("button", name="Қорытынды шығару").click()
    await expect(page.locator("#hearings li")).to_have_count(3)
    await expect(page.locator("#hearings")).to_contain_text("Қолдау тапқан өтінімдер (2)")


async def object_as_applicant(visitors: Visitors, case: ExampleCaseDriver, installation: Installation) -> None:
    """The applicant gets the same preliminary decision and buttons as from a single official."""
    await case.get_applicant_client()
    await installation.wait_until_consistent(case.application)
    visitors.numbers["loser"] = case.applicant.number
    async with visitors.page("loser", PHONE) as page:
        await page.goto(f"/cases/{case.application}")
        await expect(page.locator("main")).to_contain_text("Конкурс қаражаты жетпеді")
        await assert_page_fits(page)
        await page.click("[data-command=object]")
        await page.locator("main textarea").fill(OBJECTION)
        await page.locator("main form .actions button").first.click()
        await expect(page.locator("p.done")).to_be_visible()
    cabinet = await case.get_applicant_client()
    _, pdf = await cabinet.file(f"/api/commission/v1/applications/{case.application}/hearing/paper")
    assert "26 наурыз" in extract_pdf_text(pdf)
    await installation.wait_until_consistent(case.application)


async def answer_objection(page: Page, sitting: str) -> None:
    await page.goto(f"/sittings/{sitting}")
    await page.click("[data-command=answer-objections]")
    await page.locator("main textarea").fill(ANSWER)
    await assert_page_fits(page)
    await page.locator("main form button").first.click()
    await expect(page.locator("#hearings blockquote")).to_contain_text(ANSWER)
    await assert_page_fits(page)


async def finish_and_let_a_winner_decline(competition: SampleCompetition, installation: Installation) -> None:
    winner, loser = competition.cases[1:3]
    winner.sitting = competition.sitting
    for action in ("draw-protocol", "sign-protocol", "approve-protocol"):
        await winner.perform_action(ScriptedCaseAction(do=action, at="2026-03-27 09:00"))
    for case in competition.cases[1:4]:
        await installation.wait_until_consistent(case.application)
        await case.perform_action(ScriptedCaseAction(do="notify", at="2026-03-27 10:00"))
        await installation.wait_until_consistent(case.application)
    await winner.perform_action(ScriptedCaseAction(do="decline", at="2026-03-27 11:00"))
    clerk = await competition.stage.get_client("clerk")
    notices = await clerk.get(f"/api/notification/v1/applications/{loser.application}/papers")
    _, pdf = await clerk.file(notices[-1]["href"])
    assert all(text in extract_pdf_text(pdf) for text in (OBJECTION, ANSWER, "Конкурс қаражаты жетпеді"))


async def test_scoring_ranking_and_hearing_on_a_phone(installation: Installation, visitors: Visitors) -> None:
    competition = await create_sample_competition(installation, "phone")
    for member in ("chair", "deputy", "member-2"):
        await competition.score_all(member)
    async with visitors.page("member-1", PHONE) as page:
        await score_as_member(page, competition)
    async with apply_policy(installation, "example-phone", "hearing"), visitors.page("secretary", PHONE) as page:
        await enter_last_sheet_from_paper(page, competition)
        await close_ranking(page, competition)
        await object_as_applicant(visitors, competition.cases[2], installation)
        await answer_objection(page, competition.sitting)
        await finish_and_let_a_winner_decline(competition, installation)
    async with visitors.page("head", PHONE) as page:
        await page.goto("/budgets")
        await page.click('a[href^="/calls/example-phone/competition/spring"]')
        await expect(page.locator(".call-money")).to_contain_text("1 702 500")
        await expect(page.locator("[data-command=cancel-refusal]")).to_have_count(2)
        await assert_page_fits(page)
        await page.locator("[data-command=cancel-refusal]").first.click()
        await expect(page).to_have_url(f"/cases/{competition.applications[2]}/cancel-refusal")


async def test_table_requires_a_ground_and_a_contested_item_can_be_deferred(
    installation: Installation, visitors: Visitors
) -> None:
    acts = [
        {"do": "register", "at": "2026-03-02 10:00"},
        {"do": "check", "at": "2026-03-03 10:00", "outcome": "admitted"},
        {"do": "convene", "at": "2026-03-04 10:00", "sitting": "2026-03-19 11:00"},
    ]
    case = await prepare_case(installation, build_grant("table"), acts)
    await case.play_all_actions()
    await case.stage.move_demo_clock(local_time("2026-03-19 12:00"))
    async with apply_policy(installation, "karaganda-table", "hearing"), visitors.page("secretary", PHONE) as page:
        await page.goto(f"/sittings/{case.sitting}")
        await page.check(f'[name="vote.{case.application}"][value=against]')
        await page.fill(f'[name="reasons.{case.application}"]', "Үй-жайы жоқ.")
        await page.get_by_role("button", name="Тексеріп, жазу").click()
        await expect(page.locator("#errors")).to_contain_text("Бас тарту негізі көрсетілмеген")
        await assert_page_fits(page)
        await page.select_option(f'[name="ground.{case.application}"]', "conditions-not-met")
        await page.get_by_role("button", name="Тексеріп, жазу").click()
        await page.click("[value=record-and-draw]")
        await expect(page.locator("#hearings")).to_contain_text("27 наурыз")
        await assert_page_fits(page)
        await page.click("[data-command=defer-item]")
        await page.fill("[name=reason]", "Жаңа құжат түсті.")
        await page.locator("main form button").first.click()
        await expect(page.locator("p.done")).to_contain_text("келесі отырысқа қалдырылды")
        await expect(page.locator("#hearings")).to_have_count(0)
