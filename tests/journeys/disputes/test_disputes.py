"""Hearings and complaints in whole cases of 2026: who else takes part, what is e-mailed, and what the file keeps."""

from uuid import UUID

import pytest

from reglament.client.client import Client
from reglament.examples.format import ScriptedCaseAction
from services.notification.mail.notices import compose_email_to_applicant
from services.notification.settings import MailSettings
from tests.documents.pdf_text import extract_pdf_text
from tests.journeys.complaints import ContestedCase
from tests.journeys.disputes.short_cases import (
    begin_heard_case,
)
from tests.journeys.downloads import download_case_file
from tests.journeys.filing import CABINET, INTAKE
from tests.journeys.installation import Installation
from tests.support.hearing import REASONS, HeardCase
from tests.support.waiting import eventually

OBJECTION, ANSWER = "Мен Созақта қырық жыл тұрамын.", "Тіркеу туралы анықтама берілмеген."
DECISION_REASONS = "Ауданда тұратыны расталды."


async def refuse_after_objection(case: HeardCase, ground: str = "not-resident") -> ContestedCase:
    """Answer the objection and refuse on 11 March, tell the applicant, and return the case for a complaint."""
    await case.set_clock("2026-03-11 09:00")
    [objection] = (await case.fetch_state())["hearing"]["objections"]
    assert (await case.refuse(ground, answers={objection["id"]: ANSWER}))["code"] == "accepted"
    await case.driver.perform_action(ScriptedCaseAction.model_validate({"do": "notify", "at": "2026-03-11 10:00"}))
    return await ContestedCase.of(case.installation, case.driver)


async def compose_latest_email(installation: Installation, applicant: Client, application: str, template: str) -> str:
    await installation.wait_until_consistent(application)
    messages = (await applicant.get(f"{CABINET}/applications/{application}"))["messages"]
    message = [message for message in messages if message["template"] == template][-1]
    work = await installation.system.nodes["notification"].begin_unit_of_work()
    email = await compose_email_to_applicant(work, MailSettings(host="127.0.0.1"), application, UUID(message["id"]))
    assert email is not None
    return f"{email['Subject']}\n{email.get_content()}"


async def test_nobody_is_erased_during_a_hearing_and_nothing_of_it_outlives_the_erasure(
    installation: Installation,
) -> None:
    heard = await begin_heard_case(installation)
    await heard.announce()
    await heard.reply("objections", text=OBJECTION, scans=[await heard.upload_scan("applicant")])
    account = (await (await heard.get_client("register")).get(heard.intake))["applicant"]["account"]
    erasure = f"{INTAKE}/persons/{account}/erasure"
    assert (await installation.send(installation.operator, erasure)).status_code == 409
    case = await refuse_after_objection(heard)
    await case.move_clock("2031-05-05 10:00")
    await installation.send_ok(installation.operator, erasure)
    await installation.wait_until_consistent(account)

    async def is_forgotten() -> bool:
        state = str(await case.clerk.get(f"/api/notification/v1/applications/{case.driver.application}"))
        return not any(text in state for text in (OBJECTION, ANSWER, REASONS))

    await eventually(is_forgotten)
    letter = f"/api/commission/v1/applications/{case.driver.application}/hearing/paper"
    assert (await installation.send(case.clerk, letter, method="GET")).status_code == 404


@pytest.mark.typesets
async def test_emails_and_file_tell_the_whole_dispute(installation: Installation) -> None:
    heard = await begin_heard_case(installation)
    await heard.set_clock("2026-03-05 15:00")
    await heard.announce("not-as-required")
    await heard.announce()
    await heard.reply("objections", text=OBJECTION, scans=[await heard.upload_scan("applicant")])
    case = await refuse_after_objection(heard)
    await case.move_clock("2026-05-04 10:00")
    complaint = await case.complain()
    await case.clerk.command(f"{complaint}/passing-on", {"to": "Облыс әкімдігі"})
    await case.clerk.command(f"{complaint}/extension", {"reason": "Қосымша тексеру"})
    decision = {"outcome": "cancelled", "reasons": DECISION_REASONS, "scans": [await case.upload_scan()]}
    await case.clerk.command(f"{complaint}/decisions", decision)
    successor = (await case.read_cabinet())["succession"]["cancelled"]["successor"]["number"]

    for template, expected in {
        "refusal-intended": ("10 наурыз, 18:30", REASONS),
        "objection-received": ("Қарсылығыңыз тіркелді",),
        "determine-refused": (ANSWER, "11.06.2026"),
        "complaint-registered": ("-C1", "13 мамыр"),
        "complaint-passed-on": ("Облыс әкімдігі", "13 мамыр"),
        "complaint-extended": ("Қосымша тексеру", "28 мамыр"),
        "complaint-decided": ("Шағым қанағаттандырылды", successor, DECISION_REASONS),
    }.items():
        email = await compose_latest_email(installation, case.applicant, case.driver.application, template)
        assert [text for text in expected if text not in email] == [], template

    files = await download_case_file(installation, case.applicant, case.driver)
    texts = {
        name[3:-4]: " ".join(extract_pdf_text(pdf).split()) for name, pdf in files.items() if name.endswith(".pdf")
    }
    assert "не отвечают" in texts["Preliminary decision, 05.03.2026, replaced"]
    assert "не отвечают" not in texts["Preliminary decision"]
    assert ANSWER in texts["Refusal with its reasons, cancelled"]
    assert texts["Notice, 11 March 2026"].count(ANSWER) == 1
    assert texts["Refusal with its reasons, cancelled"].endswith("1 / 1")
    assert OBJECTION in texts["Messages and objections"]
    assert "Келіспеймін" in texts["Receipt for the complaint"]
    assert successor in texts["Notice of the complaint-s outcome"]
    assert "Асель Төлеген" in texts["Notice of the complaint-s outcome"]
    assert f"cancelled on 04.05.2026. The application went on as case {successor}" in files["00 Index.html"].decode()
