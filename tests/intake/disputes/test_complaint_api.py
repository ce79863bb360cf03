"""Complaints about an application of 2 March 2026. The dates follow from articles 91 and 92 of the Code."""

import re
from datetime import date

import pytest

from services.intake.agencies.feed.disputes import convert_dispute_event_for_agencies
from services.intake.disputes.complaint.registering import register_waiting_complaints
from shared.contracts.agency_events import ComplaintDecisionRetractedData
from shared.contracts.commission import Giving, GrantStopped
from shared.contracts.complaints import ComplaintDecisionRetracted
from shared.contracts.intake import RepresentativeNamed
from shared.contracts.notification import ApplicantNotified
from shared.documents.issuing import DocumentIssuer
from shared.eds.command_signer import CommandSignatureRecorder
from shared.eds.notary import SignatureVerifier
from shared.eds.trust import EMPTY_TRUST_CONFIG
from shared.identity.roles import Role
from tests.documents.pdf_text import extract_pdf_text
from tests.intake.intake_client import OTHER_IIN, PREFIX, SECRET
from tests.intake.running_case import CITIZENS_PACKAGE, RunningCase, send_refused
from tests.support.law_today import build_short_hardship, local_time
from tests.support.upgrades import repeat_migration

REASONS = {"reasons": "Ауданда тұратыны расталды."}


@pytest.fixture
def procedures():
    return {build_short_hardship().edition.code: build_short_hardship()}


@pytest.fixture
async def undecided(counter):
    return await RunningCase.register(counter, build_short_hardship(), **CITIZENS_PACKAGE)


@pytest.fixture
async def case(undecided):
    """The application was refused on 11 March, and the applicant was told a day later."""
    await undecided.receive_decision("2026-03-11 10:00", ground="not-resident")
    await undecided.receive_notice("2026-03-12 10:00", "determine-refused")
    return undecided


async def complain(case, sender=None, **body):
    """File a complaint, by default from the cabinet, and return its path."""
    filed = await (sender or case.applicant).command(f"{case.path}/complaints", {"text": "Келіспеймін", **body})
    return f"{case.path}/complaints/{filed['id']}"


async def read_latest_complaint(case):
    return (await case.applicant.get(f"{case.path}/complaints"))["items"][-1]


async def count_cancellations(case):
    return sum(event["type"] == "DecisionCancelled" for event in await case.head.get(f"{case.path}/facts"))


async def download_scan(case, scan):
    path = f"/applications/{case.id}/documents/{scan}"
    return await case.counter.get(path, Role.APPLICANT, provider=None, account=case.account)


async def read_pdf(reader, path):
    return extract_pdf_text((await reader.file(path))[1])


async def look_up_printed_code(case, text):
    [code] = set(re.findall(r"[0-9A-Z]{4}-[0-9A-Z]{4}-[0-9A-Z]{5}", text))
    return (await case.counter.client.post(f"{PREFIX}/papers/codes/searches", json={"code": code})).json()


@pytest.mark.typesets
async def test_late_complaint_is_taken_and_lateness_counts_from_the_real_receipt(case):
    await case.receive_hand_over(ApplicantNotified)
    case.move_clock("2026-06-15 10:00")
    assert (await case.applicant.get(case.path))["complaints"]["last_days"]["decision"] == "2026-06-12"
    complaint = await complain(case, at="2026-06-12 10:00+05:00")  # an applicant cannot backdate
    assert (await read_latest_complaint(case))["late"]
    assert "may be left unconsidered" in (await case.read_cabinet())["messages"][-1]["text"]
    await case.applicant.command(f"{complaint}/withdrawal", {})
    assert (await read_latest_complaint(case))["outcome"] == "unconsidered"

    unknown = {"scans": ["0" * 64]}
    assert await send_refused(case.clerk, f"{case.path}/complaints", unknown) == (422, "complaint-scan-not-uploaded")
    scan = await case.upload_scan()
    await complain(case, case.clerk, at="2026-06-12T18:00:00+05:00", text=None, scans=[scan])
    posted = await read_latest_complaint(case)
    assert (posted["late"], posted["number"][-3:], posted["pass_on_by"][:10]) == (False, "-C2", "2026-06-17")
    assert (await download_scan(case, scan)).content.startswith(b"%PDF")
    found = await look_up_printed_code(case, await read_pdf(case.clerk, posted["receipt"]))
    assert (found["kind"], found["number"]) == ("complaint-receipt", posted["number"])


@pytest.mark.typesets
async def test_court_cancels_a_refusal_after_the_complaint_was_dismissed(case):
    complaint = await complain(case)
    decision = {"scans": [await case.upload_scan()], **REASONS}
    await case.clerk.command(f"{complaint}/decisions", {"outcome": "dismissed", **decision})
    [dismissal] = (await read_latest_complaint(case))["decisions"]
    assert "court" in dismissal["next_step"]
    notice = (await case.applicant.file(dismissal["paper"]))[1]
    assert "Жалоба не удовлетворена" in extract_pdf_text(notice)
    assert await send_refused(case.applicant, f"{case.path}/complaints", {"text": "!"}) == (409, "complain-at-counter")
    offers = {c["name"] for c in await case.clerk.get(f"{case.path}/commands") if "/complaints" in c["href"]}
    assert offers == {"register-complaint", "record-court-decision", "retract-complaint-decision"}
    await case.clerk.command(f"{complaint}/decisions", {"outcome": "cancelled", "decided_by": "court", **decision})
    assert await count_cancellations(case) == 1
    assert (await case.applicant.file(dismissal["paper"]))[1] == notice


async def test_commands_are_told_to_retry_while_a_notice_has_overtaken_its_decision(undecided):
    case = undecided
    with case.hold_back_events():
        await case.receive_decision("2026-03-11 10:00", ground="not-resident")
    await case.receive_notice("2026-03-12 10:00", "determine-refused")
    retry, mistake = (409, "not-open-yet"), {"reason": "Қате тіркелген."}
    for command in ("cancellation", "annulment"):
        assert await send_refused(case.head, f"{case.path}/{command}", mistake) == retry
    assert await send_refused(case.clerk, f"{case.path}/corrections", {"name": "Әлия Серікова", **mistake}) == retry
    assert await send_refused(case.applicant, f"{case.path}/withdrawal", {}) == retry


async def register_waiting(case):
    issuer = DocumentIssuer(CommandSignatureRecorder(SignatureVerifier(EMPTY_TRUST_CONFIG), SECRET))
    await register_waiting_complaints(case.counter.node, issuer)
    return await case.applicant.get(f"{case.path}/complaints")


async def test_complaint_is_not_one_of_silence_while_a_notice_has_overtaken_its_decision(undecided):
    case = undecided
    with case.hold_back_events():
        await case.receive_decision("2026-03-11 10:00", ground="not-resident")
    await case.receive_notice("2026-03-12 10:00", "determine-refused")
    case.move_clock("2026-03-16 09:00")  # Without the decision, the answer looks overdue.
    await complain(case)
    assert (await register_waiting(case))["items"] == []

    await case.catch_up()
    assert [one["about"] for one in (await register_waiting(case))["items"]] == ["decision"]


async def delay_events(case, source, seconds):
    sql = "update watermarks set at = now() - make_interval(secs => $2) where source = $1"
    await case.counter.node.store.pool.execute(sql, source, seconds)


@pytest.mark.parametrize("source", ["commission", "notification"])
async def test_complaint_of_the_last_day_is_in_time_though_a_service_is_down(case, source):
    """Three months from 12 March end on 12 June, and the three working days to pass it on run from that Friday."""
    case.move_clock("2026-06-12 17:00")
    await delay_events(case, source, 31)
    complaint = await complain(case, about="decision")
    waiting = await register_waiting(case)
    assert (waiting["items"], [one["text"] for one in waiting["unregistered"]]) == ([], ["Келіспеймін"])
    assert await send_refused(case.head, f"{complaint}/satisfaction", REASONS) == (409, "not-open-yet")

    case.move_clock("2026-06-15 10:00")
    await delay_events(case, source, 0)
    await register_waiting(case)
    listed = await register_waiting(case)
    [one] = listed["items"]
    assert (one["late"], one["received_at"][:16], one["pass_on_by"][:10]) == (False, "2026-06-12T17:00", "2026-06-17")
    assert (complaint.endswith(one["id"]), listed["unregistered"]) == (True, [])


async def test_waiting_complaint_of_a_decision_that_is_overdue_is_one_of_silence(undecided):
    undecided.move_clock("2026-04-16 09:00")
    await delay_events(undecided, "commission", 31)
    await complain(undecided, about="decision")
    await delay_events(undecided, "commission", 0)
    assert [one["about"] for one in (await register_waiting(undecided))["items"]] == ["silence"]


async def test_intake_lists_the_applicants_own_cases(case):
    assert [one["id"] for one in await case.applicant.get(f"{PREFIX}/accounts/me/applications")] == [str(case.id)]


async def test_waiting_complaint_that_repeats_an_open_one_says_why_it_has_no_number(case):
    await delay_events(case, "commission", 31)
    for _ in range(2):
        await complain(case, about="decision")
    await delay_events(case, "commission", 0)
    await register_waiting(case)
    listed = await register_waiting(case)
    assert len(listed["items"]) == 1
    assert [one["refusal"] for one in listed["unregistered"]] == ["A complaint about this is registered already"]


@pytest.mark.parametrize(
    ("about", "subject"),
    [(None, "stop"), ("stop", "stop"), ("silence", "stop"), ("demand", "stop"), ("decision", "decision")],
)
async def test_complaint_can_contest_a_stop_that_is_still_on_its_way(undecided, about, subject):
    case = undecided
    gives = Giving(what="living-alone", count="60", sum="259500.00", total="259500.00", first=date(2026, 3, 1))
    await case.receive_decision("2026-03-11 10:00", gives=gives)
    await case.receive_notice("2026-03-12 10:00", "determine-granted")
    stop = GrantStopped(happened_at=local_time("2026-03-20 10:00"), ground="moved", since=gives.first, owed="0.00")
    with case.hold_back_events():
        await case.receive("commission", stop)
    await delay_events(case, "commission", 31)
    case.move_clock("2026-03-23 10:00")

    [offer] = [one for one in await case.applicant.get(f"{case.path}/commands") if one["name"] == "complain"]
    assert "stop" in [choice["const"] for choice in offer["form"]["properties"]["about"]["oneOf"]]
    await complain(case, about=about)

    await case.catch_up()
    await delay_events(case, "commission", 0)
    assert [one["about"] for one in (await register_waiting(case))["items"]] == [subject]


async def test_silence_is_complained_of_only_after_the_term_and_starts_no_successor(undecided):
    case = undecided
    case.move_clock("2026-03-13 18:00")
    early = await send_refused(case.applicant, f"{case.path}/complaints", {"text": "?"})
    assert early == (409, "nothing-to-complain-of")
    case.move_clock("2026-03-16 09:00")
    complaint = await complain(case)
    assert (await read_latest_complaint(case))["about"] == "silence"
    await case.head.command(f"{complaint}/satisfaction", REASONS)
    assert (await count_cancellations(case), (await case.read_cabinet())["result"]) == (0, None)


async def test_erasure_waits_for_the_complaint_and_five_years_after_it(case):
    case.move_clock("2026-05-04 10:00")
    complaint = await complain(case)
    operator = case.counter.operator
    erasure = f"{PREFIX}/persons/{case.account}/erasure"
    assert await send_refused(operator, erasure) == (409, "erasure-blocked-by-open-complaints")
    await case.applicant.command(f"{complaint}/withdrawal", {})
    case.move_clock("2031-04-01 10:00")
    assert await send_refused(operator, erasure) == (409, "retention-runs")
    case.move_clock("2031-05-05 10:00")
    await operator.command(erasure)
    [blank] = (await case.clerk.get(f"{case.path}/complaints"))["items"]
    assert (blank["text"], blank["receipt"], blank["outcome"]) == (None, None, "unconsidered")
    assert await send_refused(case.clerk, f"{case.path}/complaints", {"text": "?"}) == (409, "complaint-in-erased-case")


@pytest.mark.typesets
async def test_complaints_documents_do_not_change_with_the_applicants_name(undecided):
    case = undecided
    case.move_clock("2026-03-16 09:00")
    complaint = await complain(case)
    await case.applicant.command(f"{complaint}/withdrawal", {})
    filed = await read_latest_complaint(case)
    await case.clerk.command(f"{case.path}/corrections", {"name": "Басқа Есім", "reason": "Қате"})
    for link in (filed["receipt"], filed["decisions"][0]["paper"]):
        assert "Басқа Есім" not in await read_pdf(case.clerk, link)


async def test_applicants_own_withdrawal_cannot_be_retracted(case):
    complaint = await complain(case)
    await case.applicant.command(f"{complaint}/withdrawal", {})
    refusal = await send_refused(case.clerk, f"{complaint}/decisions/1/retraction", {"reason": "Қате"})
    assert refusal == (409, "complaint-decision-not-retractable")


@pytest.mark.typesets
async def test_clerk_retracts_a_mistaken_dismissal_and_records_the_right_decision(case):
    case.move_clock("2026-05-04 10:00")
    complaint = await complain(case)
    scan = await case.upload_scan()
    mistake = {"outcome": "dismissed", "reasons": "Бөтен іс.", "scans": [scan]}
    await case.clerk.command(f"{complaint}/decisions", mistake)
    notice = await read_pdf(case.applicant, f"{complaint}/decisions/1/paper")
    retraction = f"{complaint}/decisions/1/retraction"
    reason = {"reason": "Басқа шағымның шешімі."}
    second = await complain(case, case.clerk)
    assert await send_refused(case.clerk, retraction, reason) == (409, "complaint-already-open")
    await case.applicant.command(f"{second}/withdrawal", {})

    await case.clerk.command(retraction, reason)
    state = await case.read_cabinet()
    assert state["open_complaint"]["answer_by"] == "2026-05-13T18:30:00+05:00"
    assert ("13 May" in state["messages"][-1]["text"], "Бөтен іс" in str(state)) == (True, False)
    assert (await download_scan(case, scan)).status_code == 404
    assert (await look_up_printed_code(case, notice))["code"] == "complaint-notice-retracted"
    assert await send_refused(case.clerk, retraction, reason) == (409, "complaint-decision-not-retractable")

    await case.clerk.command(f"{complaint}/decisions", {"outcome": "cancelled", "reasons": "Дұрыс.", "scans": [scan]})
    [decision] = (await case.applicant.get(f"{case.path}/complaints"))["items"][0]["decisions"]
    assert "Жалоба удовлетворена" in await read_pdf(case.applicant, decision["paper"])
    assert await count_cancellations(case) == 1
    stored = await case.load()
    told_to_agencies = convert_dispute_event_for_agencies(stored, stored.get_latest_event(ComplaintDecisionRetracted))
    assert told_to_agencies == (ComplaintDecisionRetractedData, {"complaint": state["open_complaint"]["number"]})


@pytest.mark.typesets
async def test_representative_objects_and_complains_until_the_power_ends(undecided):
    case = undecided
    details = {"name": "Серік Өкіл", "number": OTHER_IIN, "until": "2026-05-05", "power_of_attorney": "identity"}
    documents = [{"code": "identity", "sheets": 1}]  # the act lists no document of its own for a representative
    await case.clerk.command(f"{case.path}/representative", {"representative": details, "documents": documents})
    account = (await case.load()).get_latest_event(RepresentativeNamed).representative.account
    representative = case.counter.make_client(Role.APPLICANT, None, account)
    await case.receive_announcement("2026-03-05 15:00", "not-resident")
    assert {"object", "waive-hearing"} <= {c["name"] for c in await representative.get(f"{case.path}/commands")}
    await representative.command(f"{case.path}/hearing/objections", {"text": "Мен Созақта қырық жыл тұрамын."})
    titles = {c["name"]: c["title"] for c in await representative.get(f"{case.path}/commands")}
    assert titles["waive-hearing"] == "I have nothing to add"
    await case.receive_decision("2026-03-11 09:00", ground="not-resident")
    await case.receive_notice("2026-03-11 10:00", "determine-refused")

    case.move_clock("2026-05-04 10:00")
    complaint = await complain(case, representative)
    filed = await read_latest_complaint(case)
    assert "Серік Өкіл" in await read_pdf(representative, filed["receipt"])
    case.move_clock("2026-05-06 10:00")
    assert await send_refused(representative, f"{complaint}/withdrawal", {}) == (403, "power-of-attorney-over")
    assert (await read_latest_complaint(case))["state"] == "registered"


async def test_ended_case_keeps_the_last_day_that_an_earlier_release_counted(undecided, postgres, monkeypatch):
    """The notice of 12 March has reached nobody."""
    case = undecided
    monkeypatch.setattr("shared.case.disputes.grievances.find_delivery", lambda *_: None)
    await case.receive_decision("2026-03-11 10:00", ground="not-resident")
    await case.receive_notice("2026-03-12 10:00", "determine-refused")
    assert (await case.applicant.get(case.path))["complaints"] is None
    await repeat_migration(postgres, case.counter.node.store, "intake/migrations/0019_old_notices.sql", "old_notices")
    assert (await case.applicant.get(case.path))["complaints"]["last_days"] == {"decision": "2026-06-12"}
