"""Where a body has the last word, its vote against is the preliminary decision, and the protocol waits for the hearing.

All days are in March 2026. The 23rd to the 25th are days off.
"""

import json
from datetime import date
from typing import Any
from uuid import UUID, uuid4

import pytest

from shared.case.disputes.hearing import find_latest_hearing, list_refusal_announcements
from shared.case.disputes.hearing_guard import build_intended_refusal_event
from shared.case.disputes.remedies import describe_remedies_against_refusal, find_refusal
from shared.case.loading import load_case
from shared.contracts.delivery import NoticeHandedOver
from shared.contracts.hearing import ApplicantObjected, HearingWaived
from shared.contracts.intake import FigureSet
from shared.documents.decisions import build_refusal_document
from shared.documents.sample_scan import make_sample_scan_pdf
from tests.commission.office import (
    ASEL,
    BOLAT,
    CHINGIZ,
    DANA,
    ERLAN,
    FARIDA,
    HEAD,
    MEMBERS,
    CommissionDriver,
    load_test_edition,
)
from tests.commission.sitting.held_sitting import GROUND, HeldSitting, build_edition_decided_by_head, hold_sitting
from tests.support.law_today import local_time


@pytest.fixture
async def sitting(office: CommissionDriver) -> HeldSitting:
    return await hold_sitting(office, json.loads(load_test_edition().text))


async def test_chair_approves_only_after_the_hearing_and_the_answer(sitting: HeldSitting) -> None:
    """Worked example 5, with an objection."""
    office = sitting.office
    await sitting.record_votes()
    hearing = await sitting.load_hearing()
    assert (hearing.object_until, hearing.refuse_from) == (
        local_time("2026-03-26 18:30"),
        local_time("2026-03-27 09:00"),
    )
    assert find_latest_hearing(await office.load_case(sitting.winner)) is None
    digest = await office.draft_and_sign_protocol(sitting.id)

    sitting.move_clock("26 18:00")
    objection, problem = await sitting.object(), await sitting.approve(digest)
    assert problem["code"] == "not-heard-yet"
    assert "KRG/2019/000001" in problem["detail"]
    assert "27 наурыз, 09:00" in problem["detail"]
    sitting.move_clock("27 09:00")
    assert (await sitting.approve(digest))["code"] == "objection-not-answered"
    [item] = await office.get_json(BOLAT, f"{sitting.path}/refused-items")
    assert (item["waits_for"], item["hearing"]["objections"][0]["text"]) == ("answer", "I have rented a workshop.")

    commands = await sitting.list_commands()
    assert "KRG/2019/000001" in commands["record-paper-approval"]["blocked"]["detail"]
    assert commands["answer-objections"]["form"]["properties"]["answers"]["required"] == [str(objection)]
    answers = f"{sitting.path}/items/{sitting.loser}/answers"
    assert await office.post_refused(FARIDA, answers, answers={str(uuid4()): "No."}) == "unknown-objection"
    await office.post_ok(FARIDA, answers, answers={str(objection): "The lease has expired."})
    assert (await sitting.list_commands())["record-paper-approval"]["blocked"] is None
    assert "code" not in await sitting.approve(digest)
    hearing = await sitting.load_hearing()
    assert (hearing.state, hearing.objections[0].answer_text) == ("refused", "The lease has expired.")


async def test_approval_is_the_chairs_work_only_when_no_hearing_blocks_it(sitting: HeldSitting) -> None:
    async def list_tasks() -> list[list[str]]:
        return [await sitting.list_current_tasks(account) for account in (ASEL, FARIDA)]

    await sitting.record_votes()
    await sitting.office.draft_and_sign_protocol(sitting.id)
    sitting.move_clock("26 18:00")
    assert await list_tasks() == [[], []]
    answers = {str(await sitting.object()): "The lease has expired."}
    assert await list_tasks() == [[], ["Қарсылыққа жауап беру"]]
    await sitting.office.post_ok(FARIDA, f"{sitting.path}/items/{sitting.loser}/answers", answers=answers)
    sitting.move_clock("27 09:00")
    assert await list_tasks() == [["Хаттаманы бекіту"], []]


async def test_objection_is_the_secretarys_work_while_members_still_sign(sitting: HeldSitting) -> None:
    await sitting.record_votes()
    await sitting.office.draft_protocol(sitting.id)
    await sitting.object()
    assert await sitting.list_current_tasks(FARIDA) == ["Қарсылыққа жауап беру"]


async def test_protocol_waits_for_the_time_from_the_delivery(office: CommissionDriver) -> None:
    sitting = await hold_sitting(office, json.loads(load_test_edition().text), "paper")
    await sitting.record_votes()
    digest = await office.draft_and_sign_protocol(sitting.id)
    sitting.move_clock("27 09:00")
    assert (await sitting.approve(digest))["code"] == "notice-not-delivered-yet"
    [item] = await office.get_json(BOLAT, f"{sitting.path}/refused-items")
    assert item["waits_for"] == "delivery"
    notice, told_at = (await sitting.load_hearing()).announcement.id, local_time("2026-03-26 12:00")
    record = NoticeHandedOver(happened_at=office.clock.at, message=notice, way="post", told_at=told_at)
    await office.deliver_event("notification", str(sitting.loser), record)
    sitting.move_clock("30 18:00")
    assert (await sitting.approve(digest))["code"] == "not-heard-yet"
    sitting.move_clock("31 09:00")
    assert "code" not in await sitting.approve(digest)


async def test_objection_that_is_only_a_scan_can_be_read_and_answered(sitting: HeldSitting) -> None:
    await sitting.record_votes()
    await sitting.reply(ApplicantObjected, scans=("0" * 64,))
    [item] = await sitting.office.get_json(BOLAT, f"{sitting.path}/refused-items")
    [objection] = item["hearing"]["objections"]
    assert (objection["text"], objection["files"]) == (None, 1)
    answering = (await sitting.list_commands())["answer-objections"]
    assert answering["form"]["properties"]["answers"]["required"] == [objection["id"]]


async def test_deferring_a_contested_item_lets_the_winner_go_on(sitting: HeldSitting) -> None:
    office = sitting.office
    await sitting.record_votes()
    await office.draft_protocol(sitting.id)
    await office.post_ok(FARIDA, f"{sitting.path}/items/{sitting.loser}/deferral", reason="The objection convinces.")
    await office.sign_and_approve_protocol(sitting.id)
    assert "ContractDrawn" in await office.get_event_names(sitting.winner)
    assert (await sitting.load_hearing()).state == "lapsed"
    assert (await office.load_case(sitting.loser)).progress.get_open_step("convene")


async def test_vote_of_an_earlier_release_is_announced_without_losing_signatures(sitting: HeldSitting) -> None:
    office = sitting.office
    await sitting.record_votes_as_earlier_release()
    digest = await office.draft_and_sign_protocol(sitting.id)
    assert (await sitting.approve(digest))["code"] == "not-heard-yet"
    assert "announce-vote" in await sitting.list_commands()
    for _ in range(2):
        await office.post_ok(FARIDA, f"{sitting.path}/items/{sitting.loser}/announcement")
    assert (await sitting.approve(digest))["code"] == "not-heard-yet"
    await sitting.reply(HearingWaived)
    assert "code" not in await sitting.approve(digest)
    case = await office.load_case(sitting.loser)
    assert len(list_refusal_announcements(case)) == 1


async def test_refusal_needs_its_ground(sitting: HeldSitting) -> None:
    office, results = sitting.office, f"{sitting.path}/results"
    row = {"application": sitting.loser, "votes": "against", "reasons": "No premises."}
    problem = (await office.post(FARIDA, results, present=MEMBERS, items=[row])).json()
    assert (problem["code"], problem["errors"][0]["pointer"]) == ("refusal-ground-required", "/items/0/ground")


async def test_refusal_before_the_code_needs_neither_ground_nor_hearing(office: CommissionDriver) -> None:
    application = await office.create_admitted_application()
    sitting = await office.convene_sitting(application)
    await office.begin_sitting(sitting)
    await office.decide_item(sitting, application, *["against"] * len(MEMBERS))
    await office.sign_and_approve_protocol(sitting)
    case = await office.load_case(application)
    assert (refusal := find_refusal(case))
    assert "5.4" in describe_remedies_against_refusal(case, refusal)["basis"]["en"].replace("5(4)", "5.4")


async def test_earlier_vote_without_a_ground_holds_the_protocol_until_one_is_named(sitting: HeldSitting) -> None:
    office, reasons = sitting.office, f"{sitting.path}/corrections/{sitting.loser}/reasons"
    await sitting.record_votes_as_earlier_release(ground=None)
    digest = await office.draft_and_sign_protocol(sitting.id)
    assert (await sitting.approve(digest))["code"] == "refusal-ground-required"
    [item] = await office.get_json(FARIDA, f"{sitting.path}/refused-items")
    assert item["waits_for"] == "ground"
    assert {"announce-vote", "correct-reasons"} & (await sitting.list_commands()).keys() == {"correct-reasons"}
    correction = {"reasons": "No premises.", "reason": "The ground was left out."}
    assert await office.post_refused(FARIDA, reasons, **correction) == "refusal-ground-required"
    await office.post_ok(FARIDA, reasons, ground=GROUND, **correction)
    assert (await sitting.load_hearing()).intent.ground == GROUND


async def test_hearing_that_an_earlier_release_began_without_a_ground_is_completed(sitting: HeldSitting) -> None:
    office = sitting.office
    await sitting.record_votes_as_earlier_release(ground=None)
    work = await office.node.begin_unit_of_work()
    case = await load_case(work, sitting.loser)
    intent = build_intended_refusal_event(case, "decide", "", "No premises.", work.now, sitting=UUID(sitting.id))
    work.record_integration_event(case.subject, intent)
    await work.commit()
    digest = await office.draft_and_sign_protocol(sitting.id)
    assert (await sitting.approve(digest))["code"] == "not-heard-yet"
    sitting.move_clock("27 09:00")
    assert "code" not in await sitting.approve(digest)


async def test_earlier_refusal_on_a_ground_that_was_not_law_yet_keeps_its_document(office: CommissionDriver) -> None:
    case, at = await office.load_case(await office.create_registered_application()), local_time("2021-12-01 12:00")
    document = build_refusal_document(case, "check", "no-consent", "No consent.", None, at, specimen=False)
    assert "согласия" in document.values["ground"]["ru"]


async def test_contract_is_neither_signed_nor_closed_while_a_correction_is_heard(office: CommissionDriver) -> None:
    sitting = await hold_sitting(office, build_edition_decided_by_head())
    await sitting.record_votes()
    await office.sign_and_approve_protocol(sitting.id)
    decision, path = f"/determinations/{sitting.winner}", f"/contracts/{sitting.winner}"
    await office.post_ok(HEAD, f"{decision}/grant")
    await office.post_ok(HEAD, f"{decision}/announcements", ground=GROUND, reasons="No premises.")
    office.clock.at = local_time("2026-04-20 10:00")
    signature = {"party": "applicant", "digest": await office.complete_contract(sitting.winner)}
    assert await office.post_refused(sitting.winner, f"{path}/signatures", **signature) == "correction-being-heard"
    assert await office.post_refused(HEAD, f"{path}/closure", reason="Not signed.") == "correction-being-heard"


async def test_mistaken_grant_can_be_corrected_while_another_item_is_heard(sitting: HeldSitting) -> None:
    office = sitting.office
    await sitting.record_votes()
    assert (await sitting.approve(await office.draft_and_sign_protocol(sitting.id)))["code"] == "not-heard-yet"
    announcement = (await sitting.load_hearing()).announcement.id
    sitting.move_clock("26 10:00")
    await office.post_ok(FARIDA, f"{sitting.path}/items/{sitting.winner}/revote", reason="Entered in the wrong row.")
    row = {"application": sitting.winner, "votes": "against", "reasons": "No plan.", "ground": GROUND}
    await office.post_ok(FARIDA, f"{sitting.path}/results", present=MEMBERS, items=[row])
    assert (await sitting.load_hearing()).announcement.id == announcement
    sitting.move_clock("27 09:00")
    problem = await sitting.approve(await office.draft_and_sign_protocol(sitting.id))
    assert (problem["code"], "31 наурыз, 09:00" in problem["detail"]) == ("not-heard-yet", True)
    assert "ContractDrawn" not in await office.get_event_names(sitting.winner)


async def test_protocol_that_nobody_signs_is_drafted_only_after_the_hearing(office: CommissionDriver) -> None:
    edition = json.loads(load_test_edition().text)
    procedure = edition["procedure"]
    for action in procedure["actions"]:
        kinds = [step["kind"] for step in action["steps"]]
        if "draw-protocol" in kinds:
            action["steps"] = action["steps"][: kinds.index("draw-protocol") + 1]
            procedure["actions"] = procedure["actions"][: procedure["actions"].index(action) + 1]
    procedure["ends"] = [
        {"after": [f"draw-protocol.{outcome}"], "outcome": outcome, "assumed": True}
        for outcome in ("granted", "refused")
    ]
    sitting = await hold_sitting(office, edition)
    await sitting.record_votes()
    objection = await sitting.object()
    assert await office.post_refused(FARIDA, f"{sitting.path}/protocol") == "not-heard-yet"
    assert not (await office.load_case(sitting.winner)).progress.ended
    await office.post_ok(FARIDA, f"{sitting.path}/items/{sitting.loser}/answers", answers={str(objection): "Expired."})
    sitting.move_clock("27 09:00")
    await office.draft_protocol(sitting.id)
    hearing = await sitting.load_hearing()
    assert (hearing.state, hearing.objections[0].answer_text) == ("refused", "Expired.")


async def test_another_ground_or_count_is_announced_anew_and_a_grant_ends_the_hearing(sitting: HeldSitting) -> None:
    office, corrections = sitting.office, f"{sitting.path}/corrections/{sitting.loser}"
    await sitting.record_votes(votes={str(m): "for" if m == ERLAN else "against" for m in MEMBERS})

    async def correct(what: str, **fields: Any) -> int:
        await office.post_ok(FARIDA, f"{corrections}/{what}", reason="A slip.", **fields)
        return len(list_refusal_announcements(await office.load_case(sitting.loser)))

    sitting.move_clock("20 10:00")
    assert await correct("reasons", reasons="There are no premises.") == 1
    assert (
        await office.post_refused(FARIDA, f"{corrections}/reasons", reasons="No.", reason="A slip.", ground="mood")
        == "unknown-ground"
    )
    assert await correct("reasons", reasons="The lease is forged.", ground="unreliable-data") == 2
    assert (await sitting.load_hearing()).refuse_from == local_time("2026-03-30 09:00")
    assert await correct("vote", member=DANA, choice="for") == 3
    assert await correct("vote", member=CHINGIZ, choice="for", reasons="A feasible plan.") == 3
    assert (await sitting.load_hearing()).state == "granted"
    await office.sign_and_approve_protocol(sitting.id)


async def test_without_an_approval_the_last_signers_answer_waits(office: CommissionDriver) -> None:
    edition = json.loads(load_test_edition().text)
    del edition["procedure"]["actions"][-1]["steps"][0]["after"][0]  # the contract no longer waits for the approval
    for action in edition["procedure"]["actions"]:
        action["steps"] = [step for step in action["steps"] if step["kind"] != "approve-protocol"]
    sitting = await hold_sitting(
        office, json.loads(json.dumps(edition).replace('"approve-protocol"', '"sign-protocol"'))
    )
    await sitting.record_votes()
    digest, protocol = await office.draft_and_sign_protocol(sitting.id), f"{sitting.path}/protocol"

    on_paper: dict[str, Any] = {"digest": digest, "members": [str(ASEL)]}
    response = await office.upload(FARIDA, f"{protocol}/paper-signatures", make_sample_scan_pdf("1"), **on_paper)
    assert response.json()["code"] == "not-heard-yet"
    assert await office.post_refused(ASEL, f"{protocol}/signatures", digest=digest) == "not-heard-yet"
    assert await office.post_refused(FARIDA, f"{protocol}/refusals", member=ASEL, reason="Ill.") == "not-heard-yet"
    await sitting.reply(ApplicantObjected, scans=("ab" * 32,))
    [item] = await office.get_json(FARIDA, f"{sitting.path}/refused-items")
    assert "answer-objections" in await sitting.list_commands()
    answers = {item["hearing"]["objections"][0]["id"]: "The lease has expired."}
    await office.post_ok(FARIDA, f"{sitting.path}/items/{sitting.loser}/answers", answers=answers)
    sitting.move_clock("27 09:00")
    await office.post_ok(ASEL, f"{protocol}/signatures", digest=digest)
    assert (await sitting.load_hearing()).objections[0].answer_text == "The lease has expired."


async def test_form_that_corrects_the_reasons_requires_the_ground(sitting: HeldSitting) -> None:
    await sitting.record_votes()
    form = (await sitting.list_commands())["correct-reasons"]["form"]
    assert ("ground" in form["required"], form["properties"]["ground"]["default"]) == (True, GROUND)


async def hold_sitting_with_condition(office: CommissionDriver, when: str, act: str | None = None) -> HeldSitting:
    edition = json.loads(load_test_edition().text)
    edition["act"]["code"] = act or edition["act"]["code"]
    ground = {"code": "dated", "when": when, "title": edition["procedure"]["title"], "assumed": True}
    edition["procedure"]["refusal_grounds"].append(ground)
    return await hold_sitting(office, edition)


@pytest.mark.parametrize(
    ("when", "vote", "code"),
    [
        ("year_of(received) > 2000", {"votes": "for"}, "ground-applies"),
        ("year_of(received) < 2000", {"votes": "against", "reasons": "-", "ground": "dated"}, "ground-does-not-apply"),
    ],
)
async def test_last_word_cannot_contradict_a_grounds_condition(
    office: CommissionDriver, when: str, vote: dict[str, str], code: str
) -> None:
    sitting = await hold_sitting_with_condition(office, when)
    rows = [{"application": sitting.winner, **vote}]
    response = await office.post(FARIDA, f"{sitting.path}/results", present=MEMBERS, items=rows)
    assert not response.is_success
    assert code in response.text


async def test_corrected_ground_stores_the_calculation_of_that_moment(office: CommissionDriver) -> None:
    sitting = await hold_sitting_with_condition(office, "mci < 4000", act=f"act-{uuid4().hex[:8]}")
    await sitting.record_votes()
    await enter_mci(sitting, "3000.00")
    path = f"{sitting.path}/corrections/{sitting.loser}/reasons"
    await office.post_ok(FARIDA, path, reasons="-", reason="-", ground="dated")
    assert (await office.load_case(sitting.loser)).standing_vote.calculation.grounds == ("dated",)


async def enter_mci(sitting: HeldSitting, tenge: str, since: date = date(2026, 1, 1)) -> None:
    office = sitting.office
    figure = FigureSet(happened_at=office.clock.at, figure="mci", since=since, tenge=tenge, source="-")
    await office.deliver_event("intake", f"figures:{(await office.load_case(sitting.loser)).edition.act.code}", figure)


@pytest.mark.parametrize("is_reworded", [False, True])
async def test_refusal_is_reviewed_when_its_figure_is_corrected(office: CommissionDriver, is_reworded: bool) -> None:
    """The MCI of 2026 is 4,325 tenge, so the ground holds until the figure is corrected to 5,000."""
    sitting = await hold_sitting_with_condition(office, "mci < 4500", act=f"act-{uuid4().hex[:8]}")
    rows = [
        {"application": application, "votes": "against", "reasons": "-", "ground": ground}
        for application, ground in ((sitting.loser, "dated"), (sitting.winner, GROUND))
    ]
    await office.post_ok(FARIDA, f"{sitting.path}/results", present=MEMBERS, items=rows)
    if is_reworded:  # The day of this correction has another MCI, which the body did not use.
        await enter_mci(sitting, "4400.00", since=date(2026, 3, 20))
        sitting.move_clock("20 10:00")
        await office.post_ok(
            FARIDA, f"{sitting.path}/corrections/{sitting.loser}/reasons", reasons="New", reason="-", ground="dated"
        )
    await office.waive_hearings(sitting.loser, sitting.winner)
    await office.sign_and_approve_protocol(sitting.id)
    for application in (sitting.loser, sitting.winner):
        await office.notify_applicant(application, "refused")
    await enter_mci(sitting, "5000.00")
    for application, kinds in ((sitting.loser, ["refusal-outdated"]), (sitting.winner, [])):
        review = await office.get_json(HEAD, f"/applications/{application}/benefit-review")
        assert [cause["kind"] for cause in review["causes"]] == kinds


async def test_announcement_of_a_vote_stores_its_calculation(office: CommissionDriver) -> None:
    sitting = await hold_sitting_with_condition(office, "year_of(received) < 2000")
    await sitting.record_votes()
    calculation = (await sitting.load_hearing()).intent.calculation
    assert calculation
    assert calculation.excluded_grounds == ("dated",)
