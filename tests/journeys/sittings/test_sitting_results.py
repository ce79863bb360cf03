"""Voting again, sending an application back, and a withdrawal after the vote. The MCI of 2015 is 1,982 tenge."""

import pytest

from tests.journeys.filing import COMMISSION
from tests.journeys.hardship_sitting import (
    HardshipSitting,
    convene_unexamined_sitting,
)
from tests.journeys.installation import Installation
from tests.support.messages import list_step_messages
from tests.support.variations import variations

TEN_MCI = {"what": "hardship", "count": "10", "votes": "for"}
REASON = {"reason": "В протоколе 10 МРП вместо 100."}


async def send_first_case_back(sitting: HardshipSitting) -> None:
    await sitting.send("head", f"{COMMISSION}/determinations/{sitting.cases[0].application}/referral", REASON)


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
