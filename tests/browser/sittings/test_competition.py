"""A member scores, the secretary closes the ranking and answers an objection: in Kazakh, on a phone."""

from itertools import pairwise

import pytest

from reglament.demo.driver import ExampleCaseDriver
from reglament.examples.format import ScriptedCaseAction
from tests.browser.page_checks import LayoutChecker
from tests.browser.plain_page import PlainPage, read_text
from tests.browser.sample_competition import PROJECTS, SITTINGS_PATH, SampleCompetition, create_sample_competition
from tests.browser.visitors import Visitors
from tests.documents.pdf_text import extract_pdf_text
from tests.journeys.installation import Installation
from tests.support.law_today import build_grant, local_time, prepare_case
from tests.support.variations import exhaustive_case

OBJECTION, ANSWER = "Сметам дұрыс бағаланбады.", "Смета қайта тексерілді, балл өзгермейді."


def split_points(application: str, total: int) -> dict[str, str]:
    return {f"{application}.need": str(total // 2), f"{application}.plan": str(total - total // 2)}


async def score_as_member(visitors: Visitors, layout: LayoutChecker, competition: SampleCompetition) -> None:
    """Score four applications, step aside from the last, and correct the first."""
    page = await visitors.open_plain("member-1", f"/sittings/{competition.sitting}", "kk")
    assert page.select("#ballot") + page.select("[data-command=vote]") == []
    await layout.assert_fits(page)
    await page.follow(text="Өтініштерді бағалау")
    for application, (title, _, total) in zip(competition.applications[:4], PROJECTS, strict=False):
        assert page.read("h1") == title
        await page.submit(split_points(application, 2 if title == "Наубайхана" else total), "Сақтап, жалғастыру")
    assert page.read(".progress") == "Бағаланғаны: 4 / 5"
    await layout.assert_fits(page)
    await page.follow("[data-command=recuse]")
    await page.submit({"reason": "Өтініш берушінің туысымын."})
    await page.follow(text="Өтініштерді бағалау")
    assert "Барлық өтінішті бағаладыңыз" in page.read(".lead")
    await page.follow(text="Наубайхана")
    await page.submit(split_points(competition.applications[0], 17), "Балдарды сақтау")
    assert "барлығы 17" in page.read("p.done")


async def enter_last_sheet_from_paper(page: PlainPage, layout: LayoutChecker, competition: SampleCompetition) -> None:
    assert not page.select("#results")
    await page.follow("[data-page=ranking]")
    assert page.read("#scorers h2") == "Бағалап болғандар: 4 / 5"
    await layout.assert_fits(page)
    await page.follow(text="Қағаздан енгізу")
    await page.submit({f"{competition.applications[0]}.need": "8"}, "Балдарды жазу", status=422)
    assert "0 мен 10 аралығындағы" in page.read("#errors")
    await layout.assert_fits(page)
    points: dict[str, str] = {}
    for application, (_, _, total) in zip(competition.applications, PROJECTS, strict=True):
        points |= split_points(application, total)
    await page.submit(points, "Балдарды жазу")


def read_row_below(page: PlainPage, selector: str) -> str:
    found = page.find(selector)
    return next(read_text(below) for row, below in pairwise(page.select("tr")) if found in row.iter())


async def close_ranking(page: PlainPage, layout: LayoutChecker, competition: SampleCompetition) -> None:
    """Two projects take 2,297,500 of 3,000,000 tenge, and the third does not fit. The last is under the threshold."""
    await page.follow(f"#item-{competition.applications[3]} [data-command=add-points]")
    await page.submit({"points": "1", "reason": "Жас кәсіпкер, 15-тармақ."})
    assert page.read(f"#item-{competition.applications[3]} td b") == "13,00 балл"
    assert "702 500" in page.read("#ranking .notice.soon")
    assert "Жылыжай" in read_row_below(page, "#ranking .notice.soon")
    assert "Кофехана" in read_row_below(page, "#ranking .notice.late")
    await page.follow("[data-command=close-ranking]")
    assert "Жеңімпаздар: 2, бас тарту: 3." in page.read("main form")
    late_change = f"{SITTINGS_PATH}/{competition.sitting}/items/{competition.applications[4]}/points"
    await (await competition.stage.get_client("chair")).command(late_change, {"points": {"need": 4, "plan": 4}})
    await page.submit(button="Қорытынды шығару", status=409)
    assert "Балдар жаңа ғана өзгерді" in page.read("#errors")
    await layout.assert_fits(page)
    await page.submit(button="Қорытынды шығару")
    assert len(page.select("#hearings li")) == 3
    assert "Қолдау тапқан өтініштер (2)" in page.read("#hearings")


async def object_as_applicant(
    visitors: Visitors, layout: LayoutChecker, case: ExampleCaseDriver, installation: Installation
) -> None:
    """The applicant gets the same preliminary decision and buttons as from a single official."""
    await case.get_applicant_client()
    await installation.wait_until_consistent(case.application)
    visitors.numbers["loser"] = case.applicant.number
    page = await visitors.open_plain("loser", f"/cases/{case.application}", "kk")
    assert "Конкурс қаражаты жетпеді" in page.read()
    await layout.assert_fits(page)
    await page.follow("[data-command=object]")
    await page.submit({"text": OBJECTION})
    assert page.select("p.done")
    cabinet = await case.get_applicant_client()
    _, pdf = await cabinet.file(f"/api/commission/v1/applications/{case.application}/hearing/paper")
    assert "26 наурыз" in extract_pdf_text(pdf)
    await installation.wait_until_consistent(case.application)


async def answer_objection(page: PlainPage, layout: LayoutChecker, sitting: str) -> None:
    await page.goto(f"/sittings/{sitting}")
    await page.follow("[data-command=answer-objections]")
    await layout.assert_fits(page)
    await page.submit({page.find("main textarea").get("name"): ANSWER})
    assert ANSWER in page.read("#hearings blockquote")
    await layout.assert_fits(page)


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


@pytest.mark.usefixtures("paper_sittings")
@pytest.mark.typesets
async def test_scoring_ranking_and_hearing_on_a_phone(
    installation: Installation, visitors: Visitors, layout: LayoutChecker
) -> None:
    competition = await create_sample_competition(installation, "phone")
    for member in ("chair", "deputy", "member-2"):
        await competition.score_all(member)
    await score_as_member(visitors, layout, competition)
    page = await visitors.open_plain("secretary", f"/sittings/{competition.sitting}", "kk")
    await enter_last_sheet_from_paper(page, layout, competition)
    await close_ranking(page, layout, competition)
    await object_as_applicant(visitors, layout, competition.cases[2], installation)
    await answer_objection(page, layout, competition.sitting)
    await finish_and_let_a_winner_decline(competition, installation)
    await installation.wait_until_consistent(competition.applications[1])
    page = await visitors.open_plain("head", "/budgets", "kk")
    await page.follow("a[href*=/calls/example-phone/competition/spring]")
    assert "1 702 500" in page.read(".figures")
    assert len(page.select("[data-command=cancel-refusal]")) == 2
    await layout.assert_fits(page)
    await page.follow("[data-command=cancel-refusal]")
    assert page.response.url.path == f"/cases/{competition.applications[2]}/cancel-refusal"


@pytest.mark.parametrize("size", [1, exhaustive_case(2)])
async def test_table_requires_a_ground_and_a_contested_item_can_be_deferred(
    installation: Installation, visitors: Visitors, layout: LayoutChecker, size: int
) -> None:
    acts = [
        {"do": "register", "at": "2026-03-02 10:00"},
        {"do": "check", "at": "2026-03-03 10:00", "outcome": "admitted"},
    ]
    case, *others = cases = [await prepare_case(installation, build_grant("table"), acts) for _ in range(size)]
    for each in cases:
        await each.play_all_actions()
        await installation.wait_until_consistent(each.application)
    agenda = [each.application for each in cases]
    request = {
        "body": case.stage.body,
        "starts_at": "2026-03-19T11:00:00+05:00",
        "place": "3-кабинет",
        "agenda": agenda,
    }
    sitting = (await (await case.stage.get_client("executor")).command(SITTINGS_PATH, request))["id"]
    await case.stage.move_demo_clock(local_time("2026-03-19 12:00"))
    page = await visitors.open_plain("secretary", f"/sittings/{sitting}", "kk")
    refusal = {f"vote.{case.application}": "against", f"reasons.{case.application}": "Үй-жайы жоқ."}
    await page.submit(refusal | {f"vote.{other.application}": "for" for other in others}, "Тексеріп, жазу", status=422)
    assert "Бас тарту негізі көрсетілмеген" in page.read("#errors")
    await layout.assert_fits(page)
    await page.submit({f"ground.{case.application}": "conditions-not-met"}, "Тексеріп, жазу")
    await page.submit(button=page.read("[value=record-and-draw]"))
    assert "27 наурыз" in page.read("#hearings")
    await layout.assert_fits(page)
    await page.follow("[data-command=defer-item]")
    await page.submit({"reason": "Жаңа құжат түсті."})
    assert "келесі отырысқа қалдырылды" in page.read("p.done")
    assert not page.select("#hearings")
