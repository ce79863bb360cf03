"""Hearings and complaints in whole cases of 2026: who else takes part, what is e-mailed, and what the file keeps."""

import re
from uuid import UUID

import pytest

from reglament.client.client import Client
from reglament.examples.format import ScriptedCaseAction
from services.intake.agencies.feed.disputes import convert_dispute_event_for_agencies
from services.notification.mail.notices import compose_email_to_applicant
from services.notification.settings import MailSettings
from shared.contracts.agency_events import ComplaintDecisionRetractedData
from shared.contracts.complaints import ComplaintDecisionRetracted
from shared.contracts.intake import RepresentativeNamed
from shared.identity.roles import AccountRoleGrant, Role
from tests.documents.pdf_text import extract_pdf_text
from tests.journeys.complaints import ContestedCase
from tests.journeys.disputes.short_cases import (
    begin_heard_case,
    play_case,
    play_refusal,
)
from tests.journeys.downloads import download_case_file
from tests.journeys.filing import CABINET, INTAKE
from tests.journeys.installation import Installation
from tests.support.hearing import REASONS, HeardCase
from tests.support.messages import list_step_messages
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


async def name_representative(case: HeardCase, until: str) -> Client:
    number, clerk = case.installation.new_iin(), await case.get_client("register")
    representative = {"name": "Серік Өкіл", "number": number, "until": until, "power_of_attorney": "identity"}
    documents = [{"code": "identity", "sheets": 1}]  # the act lists no document of its own for a representative
    await clerk.command(f"{case.intake}/representative", {"representative": representative, "documents": documents})
    await case.installation.wait_until_consistent(case.driver.application)
    named = (await case.installation.load_case("intake", case.driver.application)).get_latest_event(RepresentativeNamed)
    assert named
    assert named.representative
    return case.installation.make_client(str(named.representative.account), AccountRoleGrant(role=Role.APPLICANT))


async def compose_latest_email(installation: Installation, applicant: Client, application: str, template: str) -> str:
    await installation.wait_until_consistent(application)
    messages = (await applicant.get(f"{CABINET}/applications/{application}"))["messages"]
    message = [message for message in messages if message["template"] == template][-1]
    work = await installation.system.nodes["notification"].begin_unit_of_work()
    email = await compose_email_to_applicant(work, MailSettings(host="127.0.0.1"), application, UUID(message["id"]))
    assert email is not None
    return f"{email['Subject']}\n{email.get_content()}"


@pytest.mark.typesets
async def test_representative_objects_and_complains_until_the_power_ends(installation: Installation) -> None:
    heard = await begin_heard_case(installation)
    await heard.set_clock("2026-03-05 15:00")
    representative = await name_representative(heard, until="2026-05-05")
    await heard.announce()
    assert {"object", "waive-hearing"} <= {c["name"] for c in await representative.get(f"{heard.intake}/commands")}
    await representative.file(f"/api/commission/v1/applications/{heard.driver.application}/hearing/paper")
    await representative.command(f"{heard.intake}/hearing/objections", {"text": OBJECTION})
    await installation.wait_until_consistent(heard.driver.application)
    titles = {c["name"]: c["title"] for c in await representative.get(f"{heard.intake}/commands")}
    assert titles["waive-hearing"] in ("Қосарым жоқ", "I have nothing to add")
    case = await refuse_after_objection(heard)

    await case.move_clock("2026-05-04 10:00")
    complaint = await case.complain(representative)
    filed = await case.read_complaint()
    receipt = extract_pdf_text((await representative.file(filed["receipt"]))[1])
    assert "Серік Өкіл" in receipt
    [listed] = (await representative.get(f"{CABINET}/applications"))["items"]
    assert listed["open_complaint"] == {"number": filed["number"], "answer_by": "2026-05-13T18:30:00+05:00"}
    await case.move_clock("2026-05-06 10:00")
    await installation.send_refused(
        representative, f"{complaint}/withdrawal", {}, code="power-of-attorney-over", status=403
    )
    assert (await case.read_complaint())["state"] == "registered"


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


@pytest.mark.typesets
async def test_complaints_documents_do_not_change_with_the_applicants_name(installation: Installation) -> None:
    case = await play_case(installation)
    await case.move_clock("2026-03-16 09:00")
    await case.applicant.command(f"{await case.complain()}/withdrawal", {})
    filed = await case.read_complaint()
    links = (filed["receipt"], filed["decisions"][0]["paper"])
    await case.clerk.command(f"{case.path}/corrections", {"name": "Басқа Есім", "reason": "Қате"})
    assert [link for link in links if "Басқа Есім" in extract_pdf_text((await case.clerk.file(link))[1])] == []
    retraction = f"{case.path}/complaints/{filed['id']}/decisions/1/retraction"
    await installation.send_refused(
        case.clerk, retraction, {"reason": "Қате"}, code="complaint-decision-not-retractable", status=409
    )


@pytest.mark.typesets
async def test_clerk_retracts_a_mistaken_dismissal_and_records_the_right_decision(installation: Installation) -> None:
    case = await play_refusal(installation)
    await case.move_clock("2026-05-04 10:00")
    complaint, scan = await case.complain(), await case.upload_scan()
    await case.clerk.command(
        f"{complaint}/decisions", {"outcome": "dismissed", "reasons": "Бөтен іс.", "scans": [scan]}
    )
    notice = extract_pdf_text((await case.applicant.file(f"{complaint}/decisions/1/paper"))[1])
    [code] = set(re.findall(r"[0-9A-Z]{4}-[0-9A-Z]{4}-[0-9A-Z]{5}", notice))
    retraction, reason = f"{complaint}/decisions/1/retraction", {"reason": "Басқа шағымның шешімі."}
    second = await case.complain(case.clerk)
    await installation.send_refused(case.clerk, retraction, reason, code="complaint-already-open", status=409)
    await case.applicant.command(f"{second}/withdrawal", {})

    await case.clerk.command(retraction, reason)
    state = await case.read_cabinet()
    assert state["open_complaint"]["answer_by"] == "2026-05-13T18:30:00+05:00"
    assert ("13 May" in list_step_messages(state)[-1]["text"], "Бөтен іс" in str(state)) == (True, False)
    assert (await installation.send(case.applicant, f"{case.path}/documents/{scan}", method="GET")).status_code == 404
    found = await installation.http.post(f"{INTAKE}/papers/codes/searches", json={"code": code})
    assert found.json()["code"] == "complaint-notice-retracted"
    await installation.send_refused(
        case.clerk, retraction, reason, code="complaint-decision-not-retractable", status=409
    )

    await case.clerk.command(f"{complaint}/decisions", {"outcome": "cancelled", "reasons": "Дұрыс.", "scans": [scan]})
    [decision] = (await case.applicant.get(f"{case.path}/complaints"))["items"][0]["decisions"]
    assert "Жалоба удовлетворена" in extract_pdf_text((await case.applicant.file(decision["paper"]))[1])
    assert await case.count_events("DecisionCancelled") == 1
    stored = await installation.load_case("intake", case.driver.application)
    told_to_agencies = convert_dispute_event_for_agencies(stored, stored.get_latest_event(ComplaintDecisionRetracted))
    assert told_to_agencies == (ComplaintDecisionRetractedData, {"complaint": state["open_complaint"]["number"]})
