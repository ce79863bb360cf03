"""An applicant objects on a phone in Kazakh, and the head answers in the refusal."""

import pytest

from reglament.examples.format import ScriptedCaseAction
from shared.documents.sample_scan import make_sample_scan_pdf
from tests.browser.visitors import DisplaySettings, Visitors
from tests.journeys.installation import Installation
from tests.support.hearing import REASONS, prepare_heard_case

PHONE = DisplaySettings("kk", 360)
OBJECTION, ANSWER = "Мен Созақта қырық жыл тұрамын.", "Анықтамада басқа мекенжай көрсетілген."


@pytest.mark.exhaustive
async def test_applicant_objects_and_reads_the_answer(installation: Installation, visitors: Visitors) -> None:
    case = await prepare_heard_case(installation)
    path, head = f"/cases/{case.driver.application}", case.driver.find_username_for_step_kind("determine")
    await visitors.close()  # the head has a new role, which a session of an earlier test lacks
    visitors.numbers["objector"] = case.driver.applicant.number
    await case.set_clock("2026-03-05 15:00")
    async with visitors.page(head, PHONE) as page:
        await page.goto(path)
        await page.click("[data-command=intend-refusal]")
        await page.select_option("[name=ground]", "not-resident")
        await page.fill("[name=reasons]", REASONS)
        await page.click("main form button:not([type=button])")
        await page.wait_for_selector("#hearing")
    await installation.wait_until_consistent(case.driver.application)

    async with visitors.page("objector", PHONE) as page:
        await page.goto("/")
        assert "10 наурыз" in await page.inner_text(".objection-awaited")
        await page.click(".objection-awaited")
        assert "10 наурыз" in await page.inner_text(".hearing-date")
        await page.click("[data-command=object]")
        assert REASONS in await page.inner_text("main form")
        await page.fill("[name=text]", OBJECTION)
        scan = {"name": "a.pdf", "mimeType": "application/pdf", "buffer": make_sample_scan_pdf("Residence")}
        await page.set_input_files("[name='scans.files.scan']", scan)  # type: ignore[arg-type]
        await page.click("main form button:not([type=button])")
        assert OBJECTION in await page.inner_text(".objection")
        assert await page.locator(".objection a").count() == 1
    await installation.wait_until_consistent(case.driver.application)

    await case.set_clock("2026-03-11 09:00")
    async with visitors.page(head, PHONE) as page:
        await page.goto(path)
        await page.click("[data-command=refuse-service]")
        await page.fill("textarea[name^=answers]", ANSWER)
        await page.click("main form button:not([type=button])")
        await page.wait_for_selector("#hearing")
    await installation.wait_until_consistent(case.driver.application)
    await case.driver.perform_action(ScriptedCaseAction.model_validate({"do": "notify", "at": "2026-03-11 10:00"}))

    async with visitors.page("objector", PHONE) as page:
        await page.goto(path)
        assert ANSWER in await page.inner_text("#hearing")
