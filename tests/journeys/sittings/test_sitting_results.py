"""A sitting recorded as one table, voting again, and sending an application back. The MCI of 2015 is 1,982 tenge."""

from dataclasses import replace

import pytest

from tests.documents.pdf_text import extract_pdf_text
from tests.journeys.filing import COMMISSION
from tests.journeys.hardship_sitting import (
    HardshipSitting,
    convene_unexamined_sitting,
    prepare_unexamined_case,
    take_to_sitting,
)
from tests.journeys.installation import Installation, Json
from tests.journeys.officials import play_between
from tests.support.messages import list_step_messages
from tests.support.variations import variations

TEN_MCI = {"what": "hardship", "count": "10", "votes": "for"}
REASON = {"reason": "В протоколе 10 МРП вместо 100."}


def list_errors(problem: Json) -> list[tuple[str, str]]:
    return [(error["pointer"], error["code"]) for error in problem["errors"]]


async def send_first_case_back(sitting: HardshipSitting) -> None:
    await sitting.send("head", f"{COMMISSION}/determinations/{sitting.cases[0].application}/referral", REASON)


@pytest.mark.typesets
async def test_table_is_recorded_whole_or_not_at_all(installation: Installation) -> None:
    sitting = await convene_unexamined_sitting(installation, 4)
    chair, deputy, *others = sitting.members
    wrong = sitting.build_results(
        {**TEN_MCI, "count": "301"}, {"votes": "against"}, TEN_MCI, {"votes": "for", "recused": [deputy]}
    )
    problem = await sitting.send_refused("secretary", f"{sitting.path}/results", wrong, "more-than-allowed", 422)
    assert list_errors(problem) == [
        ("/items/0/count", "more-than-allowed"),
        ("/items/1/reasons", "decision-reasons-required"),
        ("/items/3/what", "nothing-proposed"),
    ]
    too_few = sitting.build_results(TEN_MCI) | {"present": [chair, deputy]}
    await sitting.send_refused("secretary", f"{sitting.path}/results", too_few, "no-quorum")
    assert (await sitting.get("secretary", sitting.path))["state"] == "scheduled"

    tie = {chair: "for", others[0]: "for", others[1]: "against", others[2]: "against"}
    split = {"what": "low-income", "votes": tie, "recused": [deputy], "reasons": "Голос председателя."}
    await sitting.record(TEN_MCI, {"votes": "against", "reasons": "Доход выше порога."}, split, {"deferred": True})
    items = await sitting.get_items()
    assert [item["state"] for item in items] == ["granted", "refused", "granted", "taken-off"]
    assert items[0]["votes"] == dict.fromkeys(sitting.members, "for")
    assert items[0]["reasons"]
    assert (items[2]["count"]["chair_broke_tie"], list(items[2]["recused"])) == (True, [deputy])
    assert await sitting.get_open_steps() == [["draw-protocol"]] * 3 + [["convene"]]

    await sitting.draft_protocol()
    secretary = await sitting.stage.get_client("secretary")
    _, annex = await secretary.file(f"{sitting.path}/items/{sitting.cases[1].application}/paper")
    assert "не предлагалась" in extract_pdf_text(annex)
    _, annex = await secretary.file(f"{sitting.path}/items/{sitting.cases[0].application}/paper")
    assert "10 МРП (19 820 тенге)" in " ".join(extract_pdf_text(annex).split())


async def test_members_own_vote_is_never_overwritten(installation: Installation) -> None:
    sitting = await convene_unexamined_sitting(installation, 1)
    item, results = f"{sitting.path}/items/{sitting.cases[0].application}", f"{sitting.path}/results"
    await sitting.send("secretary", f"{sitting.path}/roll-call", {"present": sitting.members})
    await sitting.send("secretary", f"{item}/note", {"note": "Заслушан акт."})
    await sitting.send("secretary", f"{item}/proposal", {"what": "low-income"})
    await sitting.send("deputy", f"{item}/votes", {"choice": "against"})
    for row, code in (
        ({"votes": dict.fromkeys(sitting.members, "for"), "reasons": "-"}, "voted-already"),
        ({"votes": {sitting.members[0]: "for"}, "reasons": "-"}, "votes-missing"),
        ({**TEN_MCI, "reasons": "-"}, "proposed-before"),
    ):
        await sitting.send_refused("secretary", results, sitting.build_results(row), code)
    await sitting.record({"votes": "for", "reasons": "Нуждается."})
    [recorded] = await sitting.get_items()
    assert (recorded["count"]["in_favour"], recorded["count"]["against"]) == (4, 1)
    assert recorded["note"] == "Заслушан акт."


async def test_case_is_voted_on_again_sent_back_and_granted_after_a_new_sitting(installation: Installation) -> None:
    sitting = await convene_unexamined_sitting(installation, 2)
    case = sitting.cases[0]
    revote = f"{sitting.path}/items/{case.application}/revote"
    referral = f"{COMMISSION}/determinations/{case.application}/referral"
    await sitting.record(TEN_MCI, TEN_MCI)
    await sitting.sign(await sitting.draft_protocol(), "chair")
    await sitting.send_refused("head", referral, REASON, "step-not-open-yet")

    await sitting.send("secretary", revote, REASON)
    assert await sitting.get_open_steps() == [["decide"], ["draw-protocol"]]
    await sitting.record({**TEN_MCI, "count": "20"})
    digest = await sitting.draft_protocol()
    await sitting.sign(digest, "chair", "deputy", "member-1", "member-2")
    await sitting.send("secretary", f"{sitting.path}/protocol/refusals", {"member": sitting.members[4], **REASON})
    await sitting.send_refused("secretary", revote, REASON, "protocol-final")
    due = (await sitting.get_state(case))["open"][0]["due"]

    await send_first_case_back(sitting)
    await sitting.sign(digest, "member-3")  # a late signature of the old protocol no longer concerns the case
    assert await sitting.get_open_steps() == [["convene"], ["determine"]]
    protocol = await sitting.get("secretary", f"{sitting.path}/protocol")
    assert (protocol["digest"], protocol["intact"]) == (digest, True)

    second = await HardshipSitting(installation, [case]).convene("2015-12-03 10:00")
    await second.record({**TEN_MCI, "count": "100"})
    await second.sign(await second.draft_protocol())
    assert (await second.get_state(case))["open"][0]["due"] == due == "2015-12-04T18:30:00+06:00"
    for act in case.example_case.acts[-2:]:
        state = await case.perform_action(act)
    assert state["given"]["gives"]["sum"] == "198\N{NO-BREAK SPACE}200 tenge"
    templates = [message["template"] for message in list_step_messages(state)]
    assert templates[templates.index("heard-again") + 1] == "sitting-scheduled"
    for service in ("intake", "expertise", "commission", "notification"):
        await installation.wait_until_consistent(case.application)
        ended = (await installation.load_case(service, case.application)).progress.ended
        assert ended
        assert ended.outcome == "assistance"


async def test_withdrawal_is_accepted_after_a_revote_and_after_a_case_is_sent_back(installation: Installation) -> None:
    sitting = await convene_unexamined_sitting(installation, 2)
    sent_back, reopened = sitting.cases
    await sitting.record(TEN_MCI, TEN_MCI)
    await reopened.intake.withdraw_application(reopened.example_case.acts[0])
    assert (await sitting.get_state(reopened))["status"]["code"] == "in-progress"
    await sitting.send("secretary", f"{sitting.path}/items/{reopened.application}/revote", REASON)
    assert [item["state"] for item in await sitting.get_items()] == ["granted", "withdrawn"]
    await sitting.sign(await sitting.draft_protocol())
    await send_first_case_back(sitting)
    await sent_back.intake.withdraw_application(sent_back.example_case.acts[0])
    assert [(await sitting.get_state(case))["status"]["code"] for case in sitting.cases] == ["withdrawn"] * 2


@pytest.mark.parametrize("is_signed", variations([False, True], always=[False]))
async def test_withdrawal_after_the_vote_is_accepted_once_the_protocol_is_signed(
    installation: Installation, is_signed: bool
) -> None:
    sitting = await convene_unexamined_sitting(installation, 1)
    [case] = sitting.cases
    await sitting.record(TEN_MCI)
    if is_signed:
        await sitting.sign(await sitting.draft_protocol())
    await case.intake.withdraw_application(case.example_case.acts[0])
    if not is_signed:
        assert (await sitting.get_state(case))["status"]["code"] == "in-progress"
        await sitting.sign(await sitting.draft_protocol())
    assert (await sitting.get_state(case))["status"]["code"] == "withdrawn"


async def test_proposal_of_the_first_benefit_in_the_list_can_be_changed(installation: Installation) -> None:
    sitting = await convene_unexamined_sitting(installation, 1)
    item, commands = f"{sitting.path}/items/{sitting.cases[0].application}", f"{sitting.path}/commands"
    await sitting.send("secretary", f"{sitting.path}/roll-call", {"present": sitting.members})
    await sitting.send("secretary", f"{item}/note", {"note": "-"})
    [proposal] = [offer for offer in await sitting.get("secretary", commands) if offer["name"] == "propose-help"]
    first = proposal["form"]["properties"]["what"]["oneOf"][0]["const"]
    await sitting.send("secretary", f"{item}/proposal", {"what": first})
    [change] = [offer for offer in await sitting.get("secretary", commands) if offer["name"] == "propose-help"]
    assert proposal["step"]
    assert (change["form"], change["step"]) == (proposal["form"], None)


async def test_refusal_needs_no_proposal_but_cannot_be_corrected_to_a_grant(installation: Installation) -> None:
    """The application would be granted without a benefit to give."""
    sitting = await convene_unexamined_sitting(installation, 1)
    application = sitting.cases[0].application
    item = f"{sitting.path}/items/{application}"
    await sitting.send("secretary", f"{sitting.path}/roll-call", {"present": sitting.members})
    await sitting.send("secretary", f"{item}/note", {"note": "-"})
    [proposal] = [c for c in await sitting.get("secretary", f"{sitting.path}/commands") if c["name"] == "propose-help"]
    choices = proposal["form"]["properties"]["what"]["oneOf"]
    assert [choice["title"].replace("\N{NO-BREAK SPACE}", " ") for choice in choices[:2]] == [
        "Outdoor wheelchair: 50 MCI – 99 100 ₸",
        "Indoor wheelchair: 21,5 MCI – 42 613 ₸",
    ]
    await sitting.send("secretary", f"{item}/decision", {"reasons": "-", "silent": sitting.members})
    correction = {"member": sitting.members[0], "choice": "for", "reason": "-", "reasons": "-"}
    path = f"{sitting.path}/corrections/{application}/vote"
    await sitting.send_refused("secretary", path, correction, "nothing-proposed")


@pytest.mark.usefixtures("paper_sittings")
async def test_table_flags_help_that_was_already_granted_this_year(installation: Installation) -> None:
    granted = await prepare_unexamined_case(installation)
    await play_between(granted, "register")
    again = await prepare_unexamined_case(installation)
    again.applicant = replace(again.applicant, number=granted.applicant.number)
    await take_to_sitting(installation, [again])
    sitting = await HardshipSitting(installation, [again]).convene()
    [given] = (await sitting.get("secretary", f"{sitting.path}/results"))["rows"][again.application]["earlier_help"]
    assert (given["day"], given["bars"]) == ("2015-12-04", "hardship")
