"""Complaints in whole cases of 2026. The dates follow from articles 91 and 92 of the Code and article 25 of the Law."""

import asyncio
import re
from decimal import Decimal

import pytest

from tests.documents.pdf_text import extract_pdf_text
from tests.journeys.disputes.short_cases import (
    play_case,
    play_monthly_grant,
    play_refusal,
)
from tests.journeys.filing import COMMISSION, INTAKE, create_registered_application
from tests.journeys.installation import Installation
from tests.journeys.officials import apply_policy
from tests.journeys.transports import ALSO_OVER_KAFKA_IF_EXHAUSTIVE
from tests.support.messages import list_step_messages

REASONS = {"reasons": "Ауданда тұратыны расталды."}


@ALSO_OVER_KAFKA_IF_EXHAUSTIVE
async def test_complaint_keeps_its_deadlines_and_ends_in_a_successor(installation: Installation) -> None:
    case = await play_refusal(installation)
    await case.move_clock("2026-05-04 10:00")
    path, body = f"{case.path}/complaints", {"text": "Мен ауданда тұрамын."}
    await installation.send_refused(case.applicant, path, {}, code="empty-complaint", status=422)
    answers = await asyncio.gather(*(installation.send(case.applicant, path, body) for _ in range(2)))
    assert sorted(answer.json().get("code", "") for answer in answers) == ["", "complaint-already-open"]
    filed = await case.read_complaint()
    assert (filed["about"], filed["late"], filed["text"]) == ("decision", False, body["text"])
    assert (filed["pass_on_by"], filed["answer_by"]) == ("2026-05-08T18:30:00+05:00", "2026-05-13T18:30:00+05:00")

    complaint = f"{path}/{filed['id']}"
    await installation.send_refused(case.executor, f"{complaint}/satisfaction", REASONS, code="wrong-role", status=403)
    await case.clerk.command(f"{complaint}/passing-on", {"to": "Облыс әкімдігі"})
    await case.clerk.command(f"{complaint}/extension", {"reason": "Қосымша тексеру"})
    assert (await case.read_complaint())["answer_by"] == "2026-05-28T18:30:00+05:00"
    decision = {"outcome": "cancelled", "scans": [await case.upload_scan()], **REASONS}
    await case.clerk.command(f"{complaint}/decisions", decision)
    await installation.send_refused(
        case.head, f"{complaint}/satisfaction", REASONS, code="complaint-already-decided", status=409
    )
    assert await case.count_events("DecisionCancelled") == 1
    messages = [m for m in (await case.read_cabinet())["messages"] if m["event"].startswith("Complaint")]
    assert [filed["number"] in message["text"] for message in messages] == [True] * 4
    assert (messages[-1]["title"], REASONS["reasons"] in messages[-1]["text"]) == ("The complaint was satisfied", True)
    assert await case.list_offers(case.applicant) == set()


async def test_debt_is_not_asked_for_during_a_complaint_and_goes_with_the_stop(installation: Installation) -> None:
    case = await play_monthly_grant(installation)
    await case.stop_after_three_payments()
    assert "to be repaid" in list_step_messages(await case.read_cabinet())[-1]["text"]
    await installation.send_refused(
        case.applicant, f"{case.path}/complaints", {"text": "?"}, code="complaint-subject-required", status=422
    )
    complaint = await case.complain(about="stop")
    state = await case.read_cabinet()
    assert (state["given"]["owed"], state["given"]["disputed"]) == ("8650.00", True)
    assert not [message for message in state["messages"] if "to be repaid" in message["text"]]
    assert (await case.executor.get(case.entitlement))["disputed"]

    await case.head.command(f"{complaint}/satisfaction", REASONS)
    given = (await case.read_cabinet())["given"]
    assert (given["stopped"], given["owed"], given["disputed"]) == (None, "0.00", False)
    assert [await case.count_events(name) for name in ("GrantResumed", "DecisionCancelled")] == [1, 0]


@pytest.mark.typesets
async def test_late_complaint_is_taken_and_lateness_counts_from_the_real_receipt(installation: Installation) -> None:
    case = await play_refusal(installation)
    await case.move_clock("2026-06-15 10:00")
    last_day = (await case.applicant.get(case.path))["complaints"]["last_days"]["decision"]
    assert last_day == "2026-06-12"
    complaint = await case.complain(at="2026-06-12 10:00+05:00")  # an applicant cannot backdate
    assert (await case.read_complaint())["late"]
    assert "may be left unconsidered" in list_step_messages(await case.read_cabinet())[-1]["text"]
    await case.applicant.command(f"{complaint}/withdrawal", {})
    assert (await case.read_complaint())["outcome"] == "unconsidered"

    unknown = {"scans": ["0" * 64]}
    await installation.send_refused(
        case.clerk, f"{case.path}/complaints", unknown, code="complaint-scan-not-uploaded", status=422
    )
    scan = await case.upload_scan()
    await case.complain(case.clerk, at="2026-06-12T18:00:00+05:00", text=None, scans=[scan])
    posted = await case.read_complaint()
    assert (posted["late"], posted["number"][-3:], posted["pass_on_by"][:10]) == (False, "-C2", "2026-06-17")
    assert (await installation.send(case.applicant, f"{case.path}/documents/{scan}", method="GET")).content.startswith(
        b"%PDF"
    )
    receipt = extract_pdf_text((await case.clerk.file(posted["receipt"]))[1])
    [code] = set(re.findall(r"[0-9A-Z]{4}-[0-9A-Z]{4}-[0-9A-Z]{5}", receipt))
    found = await installation.http.post(f"{INTAKE}/papers/codes/searches", json={"code": code})
    assert (found.json()["kind"], found.json()["number"]) == ("complaint-receipt", posted["number"])


@pytest.mark.typesets
async def test_court_cancels_a_refusal_after_the_complaint_was_dismissed(installation: Installation) -> None:
    case = await play_refusal(installation)
    complaint, decision = await case.complain(), {"scans": [await case.upload_scan()], **REASONS}
    await case.clerk.command(f"{complaint}/decisions", {"outcome": "dismissed", **decision})
    [dismissal] = (await case.read_complaint())["decisions"]
    assert "court" in dismissal["next_step"]
    notice = (await case.applicant.file(dismissal["paper"]))[1]
    assert "Жалоба не удовлетворена" in extract_pdf_text(notice)
    await installation.send_refused(
        case.applicant, f"{case.path}/complaints", {"text": "!"}, code="complain-at-counter", status=409
    )
    assert await case.list_offers(case.clerk) == {
        "register-complaint",
        "record-court-decision",
        "retract-complaint-decision",
    }
    await case.clerk.command(f"{complaint}/decisions", {"outcome": "cancelled", "decided_by": "court", **decision})
    assert await case.count_events("DecisionCancelled") == 1
    assert (await case.applicant.file(dismissal["paper"]))[1] == notice


async def test_silence_is_complained_of_only_after_the_term_and_starts_no_successor(installation: Installation) -> None:
    case = await play_case(installation)
    await case.move_clock("2026-03-13 18:00")
    await installation.send_refused(
        case.applicant, f"{case.path}/complaints", {"text": "?"}, code="nothing-to-complain-of", status=409
    )
    await case.move_clock("2026-03-16 09:00")
    complaint = await case.complain()
    assert (await case.read_complaint())["about"] == "silence"
    await case.head.command(f"{complaint}/satisfaction", REASONS)
    assert (await case.count_events("DecisionCancelled"), (await case.read_cabinet())["result"]) == (0, None)


async def test_no_complaint_is_taken_before_the_code(installation: Installation) -> None:
    filing = await create_registered_application(installation)
    await filing.refuse()
    path = f"{INTAKE}/applications/{filing.id}/complaints"
    await installation.send_refused("clerk", path, {"text": "?"}, code="complaint-law-unknown", status=409)


async def test_erasure_waits_for_the_complaint_and_five_years_after_it(installation: Installation) -> None:
    case = await play_refusal(installation)
    await case.move_clock("2026-05-04 10:00")
    complaint = await case.complain()
    erasure = f"{INTAKE}/persons/{(await case.clerk.get(case.path))['applicant']['account']}/erasure"
    await installation.send_refused(
        installation.operator, erasure, code="erasure-blocked-by-open-complaints", status=409
    )
    await case.applicant.command(f"{complaint}/withdrawal", {})
    await case.move_clock("2031-04-01 10:00")
    await installation.send_refused(installation.operator, erasure, code="retention-runs", status=409)
    await case.move_clock("2031-05-05 10:00")
    await installation.send_ok(installation.operator, erasure)
    [blank] = (await case.clerk.get(f"{case.path}/complaints"))["items"]
    assert (blank["text"], blank["receipt"], blank["outcome"]) == (None, None, "unconsidered")
    await installation.send_refused(
        case.clerk, f"{case.path}/complaints", {"text": "?"}, code="complaint-in-erased-case", status=409
    )


async def test_cancelled_stop_refunds_what_was_repaid(installation: Installation) -> None:
    case = await play_monthly_grant(installation)
    await case.stop_after_three_payments()
    await case.executor.command(f"{case.entitlement}/returns", {"sum": "1000"})
    await case.head.command(f"{await case.complain(about='stop')}/satisfaction", REASONS)
    assert not (await case.read_complaint())["awaits_resumption"]
    assert (await case.executor.get(case.entitlement))["due"] == "1000.00"


async def test_under_four_eyes_a_second_official_confirms_the_resumption(installation: Installation) -> None:
    case = await play_monthly_grant(installation)
    await case.stop_after_three_payments()
    await installation.wait_until_consistent(case.driver.application)
    payments = f"{COMMISSION}/payments/sozak-short-today"
    disputed_by_others = Decimal((await case.head.get(payments))["disputed"])
    complaint = await case.complain(about="stop")
    await installation.wait_until_consistent(case.driver.application)
    async with apply_policy(installation, "sozak-short-today", "four-eyes"):
        assert Decimal((await case.head.get(payments))["disputed"]) - disputed_by_others == 8650
        await case.head.command(f"{complaint}/satisfaction", REASONS)
        assert (await case.read_complaint())["awaits_resumption"]
        [offer] = [c for c in await case.executor.get(f"{case.entitlement}/commands") if c["name"] == "confirm-request"]
        await case.executor.command(offer["href"], {})
    assert (await case.read_cabinet())["given"]["stopped"] is None
