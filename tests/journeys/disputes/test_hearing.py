"""The hearing before a refusal, in whole cases of March 2026. The dates are worked out from article 73 of the Code.

Monday 9 March is a day off, so the two working days after Thursday 5 March are the 6th and the 10th.
"""

import pytest

from reglament.examples.format import ScriptedCaseAction
from shared.identity.roles import AccountRoleGrant, Role
from tests.documents.pdf_text import extract_pdf_text
from tests.journeys.disputes.short_cases import (
    begin_heard_case,
)
from tests.journeys.installation import Installation
from tests.support.hearing import REASONS, HeardCase, prepare_heard_case
from tests.support.law_today import build_grant
from tests.support.messages import list_step_messages

OBJECTION, ANSWER = "Мен Созақта қырық жыл тұрамын.", "Тіркеу туралы анықтама берілмеген."
GRANT_ACTS = ({"do": "register", "receipt": "2026-03-05 10:00", "at": "2026-03-05 10:10"},)


async def announce_on_5_march(installation: Installation) -> HeardCase:
    case = await begin_heard_case(installation)
    await case.set_clock("2026-03-05 15:00")
    assert (await case.announce())["code"] == "accepted"
    return case


async def notify(case: HeardCase, at: str) -> None:
    await case.driver.perform_action(ScriptedCaseAction.model_validate({"do": "notify", "at": at}))


async def read_pdf(case: HeardCase, path: str) -> str:
    _, content = await (await case.get_client("applicant")).file(path)
    return " ".join(extract_pdf_text(content).split())


async def read_listed_time_to_object(case: HeardCase) -> str | None:
    listed = await (await case.get_client("applicant")).get("/api/cabinet/v1/applications")
    return {item["id"]: item["object_until"] for item in listed["items"]}[case.driver.application]


@pytest.mark.usefixtures("paper_sittings")
@pytest.mark.typesets
async def test_refusal_waits_for_the_hearing_and_answers_the_objection(installation: Installation) -> None:
    case = await prepare_heard_case(installation)
    await case.set_clock("2026-03-05 15:00")
    assert (await case.refuse())["code"] == "not-heard-yet"
    assert {"intend-refusal", "refuse-service"} & (await case.list_commands("determine")).keys() == {"intend-refusal"}
    await case.announce()
    state = await case.fetch_state()
    assert (state["hearing"]["object_until"], state["hearing"]["refuse_from"], state["open"][0]["due"]) == (
        *("2026-03-10T18:30:00+05:00", "2026-03-11T09:00:00+05:00", "2026-03-13T18:30:00+05:00"),
    )
    assert list_step_messages(state)[-1]["template"] == "refusal-intended"
    assert await read_listed_time_to_object(case) == "2026-03-10T18:30:00+05:00"
    letter = await read_pdf(case, f"/api/commission/v1/applications/{state['id']}/hearing/paper")
    assert [text for text in (REASONS, "10 марта 2026 года, 18:30") if text not in letter] == []

    await case.set_clock("2026-03-10 18:00")
    early = await case.refuse()
    assert (early["code"], "11 March 2026" in early["detail"]) == ("not-heard-yet", True)
    await case.set_clock("2026-03-11 09:00")
    assert (await case.refuse(at="2026-03-10T18:00:00+05:00"))["code"] == "not-heard-yet"
    await case.reply("objections", text=OBJECTION)  # late, but still before the refusal
    assert await read_listed_time_to_object(case) is None
    assert (await case.refuse())["code"] == "objection-not-answered"
    (objection,) = (await case.list_commands("determine"))["refuse-service"]["form"]["properties"]["answers"][
        "required"
    ]
    assert (await case.refuse(answers={objection: ANSWER}))["code"] == "accepted"
    assert (await case.reply("objections", text="Тағы"))["code"] == "hearing-over"
    assert (await case.fetch_state())["hearing"]["objections"][0]["answer"] is None

    await notify(case, "2026-03-11 10:00")
    assert list_step_messages(await case.fetch_state())[-1]["text"].endswith(f"11.03.2026: {ANSWER}")
    (shown,) = (await case.fetch_state())["hearing"]["objections"]
    assert (shown["text"], shown["answer"], shown["crossed"]) == (OBJECTION, ANSWER, False)
    visitor = installation.make_client(None, AccountRoleGrant(role=Role.EXECUTOR, provider=state["offices"][0]))
    summary = await visitor.get(f"/api/notification/v1/applications/{state['id']}")
    assert [text for text in (OBJECTION, ANSWER) if text in str(summary)] == []
    refusal = await read_pdf(case, f"{case.decision}/paper")
    assert (refusal.count(OBJECTION), refusal.count(ANSWER)) == (1, 1)


@pytest.mark.exhaustive
async def test_waiver_lets_the_check_refuse_at_once_but_only_on_its_ground(installation: Installation) -> None:
    case = await prepare_heard_case(installation, build_grant("hearing"), GRANT_ACTS, "check")
    assert (await case.reply("waiver"))["code"] == "no-refusal-announced"
    await case.announce("not-as-required")
    await case.set_clock("2026-03-06 10:00")
    assert (await case.reply("waiver", "register"))["code"] == "hearing-scan-needed"
    scan = await case.upload_scan()
    await case.reply("waiver", "register", scans=[scan])
    download = await installation.send(await case.get_client("check"), f"{case.intake}/documents/{scan}", method="GET")
    assert download.content.startswith(b"%PDF")
    assert (await case.refuse("incomplete-package"))["code"] == "not-heard-yet"
    assert (await case.refuse("not-as-required"))["code"] == "accepted"


@pytest.mark.exhaustive
async def test_another_ground_starts_the_periods_again_and_the_refusal_is_late(installation: Installation) -> None:
    case = await announce_on_5_march(installation)
    first = (await case.fetch_state())["hearing"]["announcement"]
    await case.reply("waiver")
    await case.set_clock("2026-03-11 10:00")
    await case.announce("unreliable-data")
    hearing = (await case.fetch_state())["hearing"]
    assert (hearing["object_until"], hearing["waived_at"]) == ("2026-03-13T18:30:00+05:00", None)
    assert (await case.reply("waiver", announcement=first))["code"] == "announcement-replaced"
    await case.set_clock("2026-03-13 18:00")
    assert (await case.refuse("unreliable-data"))["code"] == "not-heard-yet"
    state = await case.driver.perform_action(
        ScriptedCaseAction.model_validate({"do": "overdue", "at": "2026-03-16 09:00"})
    )
    assert state["open"][0]["escalated"]
    assert (await case.refuse("unreliable-data"))["code"] == "accepted"
    assert (await case.fetch_state())["actions"][-1]["late"]
