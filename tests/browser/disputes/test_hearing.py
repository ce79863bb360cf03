"""Officials follow a hearing or a payment from the work queue, and the applicant objects: in Kazakh, on a phone."""

import pytest

from reglament.examples.format import ScriptedCaseAction
from shared.documents.sample_scan import make_sample_scan_pdf
from tests.browser.page_checks import LayoutChecker
from tests.browser.plain_page import PlainPage, read_text
from tests.browser.visitors import Visitors
from tests.journeys.installation import Installation
from tests.journeys.officials import hire_official
from tests.support.hearing import REASONS, HeardCase, prepare_heard_case
from tests.support.law_today import HARDSHIP_ACTS, build_short_hardship

OBJECTION, ANSWER = "Мен Созақта қырық жыл тұрамын.", "Анықтамада басқа мекенжай көрсетілген."


@pytest.fixture
async def case(installation: Installation, visitors: Visitors) -> HeardCase:
    """A case that is due on 13 March 2026, with officials whose queues hold no other provider's cases."""
    heard = await prepare_heard_case(installation, build_short_hardship("hearing"), HARDSHIP_ACTS[:1])
    for role in ("head", "executor"):
        visitors.numbers[role] = (await hire_official(installation, [role], [heard.driver.stage.provider_code])).number
    return heard


async def open_task(page: PlainPage, layout: LayoutChecker, case: HeardCase, kind: str) -> str:
    """Follow the case's task from the work queue, and return what the queue says about it."""
    await case.installation.wait_until_consistent(case.driver.application)
    await page.goto("/work")
    await layout.assert_fits(page)
    task = page.find("#queue tr", (await case.fetch_state())["number"])
    await page.goto(task.find(f".//a[@data-kind='{kind}']").attrib["href"])
    return read_text(task)


async def test_head_answers_an_objection_while_the_queue_shows_each_stage(
    installation: Installation, case: HeardCase, visitors: Visitors, layout: LayoutChecker
) -> None:
    path = f"/cases/{case.driver.application}"
    visitors.numbers["objector"] = case.driver.applicant.number
    await case.set_clock("2026-03-06 09:00")  # The last working day before the holiday's weekend and 10 March.
    official = await visitors.open_plain("head", "/work", "kk")
    assert "хабарлаудың соңғы күні: 10 наурыз" in await open_task(official, layout, case, "determine")
    await case.set_clock("2026-03-05 15:00")
    assert "хабарлаудың соңғы күні" not in await open_task(official, layout, case, "determine")
    await official.follow("[data-command=intend-refusal]")
    await official.submit({"ground": "not-resident", "reasons": REASONS})
    assert official.select("#hearing")
    await installation.wait_until_consistent(case.driver.application)
    await official.goto("/work")
    assert not official.select("#queue tr", (await case.fetch_state())["number"])

    objector = await visitors.open_plain("objector", "/", "kk")
    assert "10 наурыз" in objector.read(".work .soon")
    await objector.follow(text=objector.read(".work .soon"))
    assert "10 наурыз" in objector.read(".now .large")
    await case.set_clock("2026-03-10 11:00")
    await objector.follow("[data-command=object]")
    assert REASONS in objector.read("main form")
    await objector.submit({"text": OBJECTION, "scans.files.scan": ("a.pdf", make_sample_scan_pdf("Residence"))})
    assert OBJECTION in objector.read("[data-objection]")
    assert len(objector.select("[data-objection] a")) == 1
    await installation.wait_until_consistent(case.driver.application)

    await case.set_clock("2026-03-05 15:00")  # From here, no date reads "today" or "tomorrow".
    remarks = await open_task(official, layout, case, "determine")
    assert all(text in remarks for text in ("қарсылық түсті", "10 наурыз, 18:30", "11 наурыз, 09:00", "13 наурыз"))
    await case.set_clock("2026-03-11 09:00")
    await open_task(official, layout, case, "determine")
    await official.follow("[data-command=refuse-service]")
    await official.submit({official.find("textarea[name*=answers]").get("name"): ANSWER})
    assert official.select("#hearing")
    await installation.wait_until_consistent(case.driver.application)
    state = await case.fetch_state()
    assert state["hearing"]["state"] == "refused"
    await official.goto("/work")
    assert not official.select("a[data-kind=determine]", state["number"])
    await case.driver.perform_action(ScriptedCaseAction(do="notify", at="2026-03-11 10:00"))

    await objector.goto(path)
    assert ANSWER in objector.read("#hearing")


async def test_executor_finds_the_payment_and_its_date_in_the_queue(
    case: HeardCase, visitors: Visitors, layout: LayoutChecker
) -> None:
    grant = ScriptedCaseAction(do="determine", at="2026-03-10 12:00", outcome="granted", what="low-income")
    await case.driver.perform_action(grant)
    await case.driver.perform_action(ScriptedCaseAction(do="notify", at="2026-03-10 15:00"))
    await case.installation.wait_until_consistent(case.driver.application)
    page = await visitors.open_plain("executor", "/work", "kk")
    await layout.assert_fits(page)
    [row] = [row for row in page.select("#queue tr") if row.find(".//a[@data-kind='pay-list']") is not None]
    assert "17 наурыз" in read_text(row)
    assert not page.select("[data-kind=carry_out]")
    await page.follow("[data-kind=pay-list]")
    for path in (page.response.url, f"/entitlements/{case.driver.application}", f"/cases/{case.driver.application}"):
        await page.goto(path)
        assert "17 наурыз" in page.read()
