"""A competition with an expertise: one project lacks co-financing, and the institute advises against the other."""

import pytest

from reglament.demo.driver import ExampleCaseDriver
from reglament.demo.people import EXPERT_USERNAMES
from reglament.examples.format import ScriptedCaseAction
from shared.contracts.canonical import canonical
from shared.procedure.editions import parse_edition
from tests.browser.page_checks import LayoutChecker
from tests.browser.plain_page import PlainPage
from tests.browser.sample_competition import SITTINGS_PATH
from tests.browser.visitors import Visitors
from tests.documents.pdf_text import extract_pdf_text
from tests.journeys.installation import Installation
from tests.support.law_today import local_time, prepare_case, take_over_procedure

GROUND = "Есть основание для отказа"
WARNING = "Получает поддержку, хотя экспертиза не рекомендует"
REASONS = "Собственный вклад – 11 % <b>вместо</b> 20 %."


async def register(installation: Installation, own_funds: int) -> ExampleCaseDriver:
    published = parse_edition(canonical(take_over_procedure("example-grants-2026/innovation", "merits")))
    budget = [{"item": "Жабдық", "from_grant": 4000000, "own_funds": own_funds}]
    answers = {"project_months": 6, "jobs": 4, "budget": budget}
    act = {"do": "register", "at": "2026-04-06 10:00", "amount": 4000000, "answers": answers}
    case = await prepare_case(installation, published, [act])
    await case.play_all_actions()
    await installation.wait_until_consistent(case.application)
    return case


async def play(installation: Installation, case: ExampleCaseDriver, do: str, at: str) -> None:
    await case.perform_action(ScriptedCaseAction(do=do, at=at))
    await installation.wait_until_consistent(case.application)


async def admit_and_examine(installation: Installation, visitors: Visitors, cases: list[ExampleCaseDriver]) -> None:
    ids, stage = [case.application for case in cases], cases[0].stage
    page = await visitors.open_plain("executor", f"/cases/{ids[0]}/admit", "ru")
    assert GROUND in page.read("[data-merits]")
    await page.goto(f"/selection/admit?all={','.join(ids)}")
    assert "Дел с основанием для отказа: 1" in page.read()
    await page.submit(button="Только допустить")
    for case in cases:
        await play(installation, case, "send", "2026-04-08 10:00")
    page = await visitors.open_plain("institute-head", "/examinations", "ru")
    await page.press(page.find("#selection button"), {"case": ids})
    assert page.select("#workloads")
    expert = stage.accounts[EXPERT_USERNAMES[0]]
    await page.submit({"experts": [expert], "lead": expert})
    assert not page.select("#failures")
    for case, recommended in zip(cases, (True, False), strict=True):
        findings = {
            "points": {"novelty": 5, "feasibility": 5, "costs": 5},
            "recommended": recommended,
            "words": "Вывод.",
        }
        for command in ("opinions", "conclusion"):
            await case.send_command(
                EXPERT_USERNAMES[0], f"/api/expertise/v1/expertises/{case.application}/{command}", findings
            )
        await installation.wait_until_consistent(case.application)


async def begin_sitting(installation: Installation, case: ExampleCaseDriver, agenda: list[str]) -> str:
    stage = case.stage
    await stage.move_demo_clock(local_time("2026-04-20 10:00"))
    plan = {"body": stage.body, "starts_at": "2026-04-23T10:00:00+05:00", "place": "3", "agenda": agenda}
    case.sitting = (await (await stage.get_client("executor")).command(SITTINGS_PATH, plan))["id"]
    await play(installation, case, "sit", "2026-04-23 10:00")
    await installation.wait_until_consistent(case.sitting)
    return f"/sittings/{case.sitting}"


async def score(visitors: Visitors, case: ExampleCaseDriver, agenda: list[str]) -> PlainPage:
    page = await visitors.open_plain("member-1", f"/sittings/{case.sitting}/points", "ru")
    assert page.read("[data-merits]") == "Экспертиза не рекомендует Запрошено 4 000 000 ₸"
    assert "Вывод." in page.read("aside")
    page = await visitors.open_plain("secretary", f"/sittings/{case.sitting}/ranking", "ru")
    points = {f"{application}.{code}": "8" for application in agenda for code in ("need", "plan")}
    while page.select("#scorers a"):
        await page.follow("#scorers a")
        assert [field.get("name") for field in page.select("input[type=number]")] == list(points)
        await page.submit(points)
    return page


@pytest.mark.typesets
async def test_ineligible_winner_is_excluded_and_told_why(
    installation: Installation, visitors: Visitors, layout: LayoutChecker
) -> None:
    ineligible, doubtful = cases = [await register(installation, own) for own in (500000, 1000000)]
    await admit_and_examine(installation, visitors, cases)
    agenda = [doubtful.application, ineligible.application]
    sitting = await begin_sitting(installation, ineligible, agenda)
    page = await score(visitors, ineligible, agenda)
    assert GROUND in page.read(f"#item-{ineligible.application}")
    assert "нажимает «Исключить из конкурса»" in page.read()
    assert not page.select("[data-command=close-ranking]")
    await layout.assert_fits(page)
    await page.follow(f"#item-{ineligible.application} [data-command=exclude-application]")
    await page.submit({"ground": "low-co-financing", "reasons": REASONS})
    await page.follow("[data-command=close-ranking]")
    assert WARNING in page.read(f"#item-{doubtful.application}")
    await page.submit()
    assert page.select("#hearings [data-command=reinstate-application]")
    await play(installation, ineligible, "draw-protocol", "2026-04-23 15:00")
    assert REASONS in (await ineligible.fetch_case_state(""))["hearing"]["reasons"]
    page = await visitors.open_plain("member-1", f"{sitting}/sign-protocol", "ru")
    assert WARNING in page.read(f"#item-{doubtful.application}")
    packet = " ".join(extract_pdf_text((await page.http.get(f"{sitting}/paper")).content).split())
    for text in ("Исключено из конкурса", REASONS, "Основание для отказа по расчёту", "Решение расходится"):
        assert text in packet
    for do in ("sign-protocol", "approve-protocol", "notify"):
        await play(installation, ineligible, do, "2026-04-28 10:00")
    state = await ineligible.fetch_case_state("")
    assert REASONS in state["result"]["reasons"]
    assert any(REASONS in message["text"] for message in state["messages"] if message["event"] == "ApplicantNotified")
    assert not state["standing"]
