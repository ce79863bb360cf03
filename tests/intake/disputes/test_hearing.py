"""The hearing before a check's refusal. The dates follow article 73 of the Code and the calendar of each year."""

import json
from datetime import timedelta
from functools import cache, partial
from typing import Any
from uuid import uuid4

import pytest

from services.notification.cabinet.hearing import describe_hearing
from shared.case.disputes.hearing import find_latest_hearing
from shared.case.events import CaseEvent
from shared.case.questions import build_url_path_for_agency_answer, list_questions_to_agencies
from shared.contracts.canonical import canonical
from shared.contracts.hearing import ApplicantObjected, HearingWaived, RefusalIntended
from shared.identity.roles import Role
from shared.kernel.store.documents import delete_document
from shared.procedure.editions import PublishedEdition, parse_edition
from tests.documents.pdf_text import extract_pdf_text
from tests.intake.agencies.registers import add_register, read_case
from tests.intake.intake_client import SAMPLE_PDF, IntakeClient, package_body
from tests.intake.running_case import RunningCase, send_refused
from tests.support.law_today import build_grant, local_time
from tests.support.missing_files import list_missing_files

PROCEDURE, PROVIDER = "karaganda-today/new-business-ideas", "karaganda-today"


@cache
def build_short_grant() -> PublishedEdition:
    """Return the grant with a total of 4 working days, and with a fee."""
    edition = json.loads(build_grant().text)
    edition["procedure"]["total"]["term"] = {"working_days": 4}
    edition["procedure"]["fee"] = {"mci": "2", "ground": "incomplete-package", "paragraph": "§9"}
    return parse_edition(canonical(edition | {"procedure": edition["procedure"] | {"code": "short"}}))


@pytest.fixture
def procedures() -> dict[str, PublishedEdition]:
    return {published.edition.code: published for published in (build_grant(), build_short_grant())}


def set_clock(counter: IntakeClient, moment: str) -> None:
    counter.node.clock.at = local_time(moment)  # type: ignore[attr-defined]


async def register(counter: IntakeClient, moment: str, procedure: str = PROCEDURE) -> str:
    set_clock(counter, moment)
    body = package_body(procedure=procedure, receipt=local_time(moment).isoformat())
    body["project"] |= {"title": moment, "amount": "100000"}
    body["documents"][0]["sheets"] = local_time(moment).month  # the same package is not registered twice
    response = await counter.post("/applications", body, provider=PROVIDER)
    assert response.status_code == 201, response.text
    return str(response.json()["id"])


async def send(counter: IntakeClient, application: str, route: str, **body: Any) -> str:
    """Send the executor's refusal or announcement, and return the error's code or `accepted`."""
    body = {"ground": "incomplete-package", "reasons": "Смета жоқ."} | body
    response = await counter.post(f"/applications/{application}/{route}", body, Role.EXECUTOR, provider=PROVIDER)
    return str(response.json().get("code", "accepted"))


async def send_waiver(counter: IntakeClient, application: str, **body: Any) -> str:
    """Send the applicant's waiver, and return the error's code or `accepted`."""
    account = (await read_case(counter, application)).registered.applicant.account
    path = f"/applications/{application}/hearing/waiver"
    response = await counter.post(path, body, Role.APPLICANT, provider=None, account=account)
    return str(response.json().get("code", "accepted"))


async def test_law_of_the_refusals_day_says_whether_a_hearing_is_needed(counter: IntakeClient) -> None:
    short = build_short_grant().edition.code
    cases = [("2021-06-30", PROCEDURE), ("2021-07-01", PROCEDURE), ("2025-12-01", short), ("2026-02-02", short)]
    codes = [await send(counter, await register(counter, f"{day} 10:00", code), "refusal") for day, code in cases]
    assert codes == ["accepted", "not-heard-yet", "not-heard-yet", "accepted"]


async def test_waiver_covers_only_its_announcement_and_an_objection_can_cross_the_refusal(
    counter: IntakeClient,
) -> None:
    application = await register(counter, "2026-03-05 15:00")
    assert await send(counter, application, "hearing/announcements") == "accepted"
    set_clock(counter, "2026-03-06 10:00")
    assert await send_waiver(counter, application) == "accepted"
    assert await send(counter, application, "refusal", at=local_time("2026-03-06 09:59").isoformat()) == "not-heard-yet"
    set_clock(counter, "2026-03-11 10:00")
    assert await send(counter, application, "refusal", ground="not-as-required") == "not-heard-yet"
    await send(counter, application, "hearing/announcements", ground="not-as-required")
    assert await send(counter, application, "refusal", ground="not-as-required") == "notice-not-delivered-yet"
    await (await RunningCase.open(counter, application)).receive_hand_over(RefusalIntended)
    assert await send(counter, application, "refusal", ground="not-as-required") == "not-heard-yet"
    assert await send_waiver(counter, application) == "accepted"
    assert await send(counter, application, "refusal", ground="not-as-required") == "accepted"

    case = await read_case(counter, application)
    hearing = find_latest_hearing(case)
    assert hearing is not None
    assert (hearing.object_until, hearing.refuse_from) == (
        local_time("2026-03-13 18:30"),
        local_time("2026-03-16 09:00"),
    )
    sent_at = local_time("2026-03-11 10:00") - timedelta(seconds=1)
    body = ApplicantObjected(happened_at=sent_at, announcement=hearing.announcement.id, handed_in_through="cabinet")
    crossing = CaseEvent(uuid4(), "intake", 99, body.name(), body)
    case.events[crossing.id] = crossing
    assert [(o["id"], o["crossed"]) for o in (describe_hearing(case) or {})["objections"]] == [(str(crossing.id), True)]


async def test_waiver_needs_the_current_announcement(counter: IntakeClient) -> None:
    application = await register(counter, "2026-03-05 15:00")
    assert await send_waiver(counter, application) == "no-refusal-announced"
    await send(counter, application, "hearing/announcements")
    first = find_latest_hearing(await read_case(counter, application))
    assert first is not None
    set_clock(counter, "2026-03-06 10:00")
    await send(counter, application, "hearing/announcements", ground="not-as-required")
    assert await send_waiver(counter, application, announcement=str(first.announcement.id)) == "announcement-replaced"


async def test_waiver_at_the_counter_needs_a_scan_and_cannot_precede_the_announcement(counter: IntakeClient) -> None:
    application = await register(counter, "2026-03-05 15:00")
    await send(counter, application, "hearing/announcements")
    set_clock(counter, "2026-03-06 10:00")
    waive = partial(counter.post, f"/applications/{application}/hearing/waiver", provider=PROVIDER)
    assert (await waive()).json()["code"] == "hearing-scan-needed"

    upload = await counter.client.post(
        f"/api/intake/v1/applications/{application}/documents",
        files={"file": ("waiver.pdf", SAMPLE_PDF, "application/pdf")},
        headers=counter.auth_headers(Role.CHANCELLERY, PROVIDER) | {"Idempotency-Key": str(uuid4())},
    )
    scans, handed_in_at = [upload.json()["id"]], local_time("2026-03-05 17:00")
    too_early = await waive({"scans": scans, "at": local_time("2026-03-05 14:59").isoformat()})
    assert too_early.json()["code"] == "before-its-ground"
    (await waive({"scans": scans, "at": handed_in_at.isoformat()})).raise_for_status()
    waived = (await read_case(counter, application)).get_latest_event(HearingWaived)
    assert (waived.happened_at, waived.handed_in_through) == (handed_in_at, "chancellery")
    assert await list_missing_files(counter.node.store, counter.node.vault) == []
    await delete_document(counter.node.store.pool, (await read_case(counter, application)).person, scans[0])
    missing = await list_missing_files(counter.node.store, counter.node.vault)
    assert f"intake:{application}" in [problem.subject for problem in missing]


@pytest.mark.typesets
async def test_unpaid_fee_is_announced_and_left_to_the_executor(counter: IntakeClient) -> None:
    procedure = build_short_grant().edition.code
    application = await register(counter, "2025-12-01 10:00", procedure)
    gateway = await add_register(counter, "fee-paid", procedure=procedure)
    (question,) = list_questions_to_agencies(await read_case(counter, application))
    await (await gateway.log_in()).command(build_url_path_for_agency_answer(application, question.id), {"answer": "no"})
    assert (await read_case(counter, application)).progress.ended is None
    letter = await counter.get(f"/applications/{application}/hearing/paper", provider=PROVIDER)
    assert "3 декабря 2025 года" in " ".join(extract_pdf_text(letter.content).split())
    await (await RunningCase.open(counter, application)).receive_hand_over(RefusalIntended)
    set_clock(counter, "2025-12-04 09:00")
    assert await send(counter, application, "refusal") == "accepted"


@pytest.fixture
async def heard(counter: IntakeClient) -> RunningCase:
    application = await register(counter, "2026-03-05 15:00")
    assert await send(counter, application, "hearing/announcements") == "accepted"
    return await RunningCase.open(counter, application)


async def test_objection_needs_a_text_or_an_uploaded_scan(heard: RunningCase) -> None:
    path = f"{heard.path}/hearing/objections"
    assert (await send_refused(heard.applicant, path, {}))[1] == "objection-empty"
    assert (await send_refused(heard.applicant, path, {"scans": ["0" * 64]}))[1] == "hearing-scan-not-uploaded"
    await heard.clerk.command(path, {"scans": [await heard.upload_scan()]})


async def test_announcement_takes_five_different_objections(heard: RunningCase) -> None:
    path = f"{heard.path}/hearing/objections"
    for text in "112345":
        await heard.applicant.command(path, {"text": text})
    assert (await send_refused(heard.applicant, path, {"text": "6"}))[1] == "too-many-objections"
