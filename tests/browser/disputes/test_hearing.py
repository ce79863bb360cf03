"""An applicant objects in Kazakh, and the head answers in the refusal."""

from reglament.examples.format import ScriptedCaseAction
from shared.documents.sample_scan import make_sample_scan_pdf
from tests.browser.visitors import Visitors
from tests.journeys.installation import Installation
from tests.support.hearing import REASONS, prepare_heard_case

OBJECTION, ANSWER = "Мен Созақта қырық жыл тұрамын.", "Анықтамада басқа мекенжай көрсетілген."


async def test_applicant_objects_and_reads_the_answer(installation: Installation, visitors: Visitors) -> None:
    case = await prepare_heard_case(installation)
    path, head = f"/cases/{case.driver.application}", case.driver.find_username_for_step_kind("determine")
    visitors.numbers["objector"] = case.driver.applicant.number
    await case.set_clock("2026-03-05 15:00")
    official = await visitors.open_plain(head, path, "kk")
    await official.follow("[data-command=intend-refusal]")
    await official.submit({"ground": "not-resident", "reasons": REASONS})
    assert official.select("#hearing")
    await installation.wait_until_consistent(case.driver.application)

    objector = await visitors.open_plain("objector", "/", "kk")
    assert "10 наурыз" in objector.read(".objection-awaited")
    await objector.follow(text=objector.read(".objection-awaited"))
    assert "10 наурыз" in objector.read(".hearing-date")
    await objector.follow("[data-command=object]")
    assert REASONS in objector.read("main form")
    await objector.submit({"text": OBJECTION, "scans.files.scan": ("a.pdf", make_sample_scan_pdf("Residence"))})
    assert OBJECTION in objector.read(".objection")
    assert len(objector.select(".objection a")) == 1
    await installation.wait_until_consistent(case.driver.application)

    await case.set_clock("2026-03-11 09:00")
    await official.goto(path)
    await official.follow("[data-command=refuse-service]")
    await official.submit({official.find("textarea[name*=answers]").get("name"): ANSWER})
    assert official.select("#hearing")
    await installation.wait_until_consistent(case.driver.application)
    await case.driver.perform_action(ScriptedCaseAction(do="notify", at="2026-03-11 10:00"))

    await objector.goto(path)
    assert ANSWER in objector.read("#hearing")
