"""Complaints in whole cases of 2026. The dates follow from articles 91 and 92 of the Code and article 25 of the Law."""

import asyncio
from datetime import timedelta

import pytest

from reglament.demo.step_requests import confirm_waiting_requests
from services.intake.disputes.complaint import registering
from tests.journeys.disputes.short_cases import (
    play_monthly_grant,
    play_refusal,
)
from tests.journeys.filing import INTAKE, create_registered_application
from tests.journeys.installation import Installation
from tests.journeys.plain_pages import open_page
from tests.journeys.transports import ALSO_OVER_KAFKA_IF_EXHAUSTIVE
from tests.support.messages import list_step_messages
from tests.support.waiting import eventually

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


async def test_page_shows_a_complaint_as_received_until_late_events_have_arrived(
    installation: Installation, monkeypatch: pytest.MonkeyPatch
) -> None:
    case = await play_refusal(installation)
    await installation.wait_until_consistent(case.driver.application)
    path = f"/cases/{case.driver.application}"

    async def read_pages():
        return [(await open_page(installation, reader, path)).response.text for reader in (case.applicant, case.clerk)]

    with monkeypatch.context() as outage:
        outage.setattr(registering, "MAX_EVENT_DELAY", timedelta(0))
        assert f'{path}/complain"' in (await read_pages())[0]
        await case.applicant.command(f"{case.path}/complaints", {"about": "decision", "text": "Келіспеймін"})
        assert all(
            "its number and receipt will follow" in page and "Келіспеймін" in page for page in await read_pages()
        )

    async def is_registered():
        return all('data-complaint="registered"' in page and "will follow" not in page for page in await read_pages())

    await eventually(is_registered)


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
    await installation.wait_until_consistent(case.driver.application)
    await confirm_waiting_requests(case.executor, case.driver.stage.provider_code, case.driver.application)
    given = (await case.read_cabinet())["given"]
    assert (given["stopped"], given["owed"], given["disputed"]) == (None, "0.00", False)
    assert [await case.count_events(name) for name in ("GrantResumed", "DecisionCancelled")] == [1, 0]


async def test_no_complaint_is_taken_before_the_code(installation: Installation) -> None:
    filing = await create_registered_application(installation)
    await filing.refuse()
    path = f"{INTAKE}/applications/{filing.id}/complaints"
    await installation.send_refused("clerk", path, {"text": "?"}, code="complaint-law-unknown", status=409)
