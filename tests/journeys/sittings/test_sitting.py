"""The sitting end to end: roll call and quorum, recusal, the open vote, tie-breaking, and the deputy acting for the
chair.
"""

from tests.journeys.filing import (
    DECIDED_AT,
    PRESENT_MEMBERS,
    SittingDriver,
    create_convened_sitting,
    create_discussed_sitting,
)
from tests.journeys.installation import Installation, format_karaganda_time


async def recuse(installation: Installation, sitting: SittingDriver, member: str, by: str | None = None) -> None:
    path = f"{sitting.applications[0].agenda_item_api_path}/recusals/{installation.get_account_id(member)}"
    await installation.send_ok(by or member, path, {"reason": "Жақын туыс."})


async def assert_vote_refused(
    installation: Installation, sitting: SittingDriver, member: str, choice: str, code: str
) -> None:
    path = f"{sitting.applications[0].agenda_item_api_path}/votes"
    await installation.send_refused(member, path, {"choice": choice}, code=code, status=409)


class TestRollCall:
    async def test_two_of_five_are_no_quorum_so_the_agenda_opens_again(self, installation: Installation) -> None:
        sitting = await (await create_convened_sitting(installation)).call_roll(("chair", "member-1"))
        details = await sitting.get_details()
        assert (details["quorum"], details["state"]) == (False, "no-quorum")
        state = await sitting.applications[0].get_cabinet_state()
        assert ([o["step"] for o in state["open"]], state["reopened"]) == (["convene"], ["convene"])
        assert "unscheduled-no-quorum" in [m["template"] for m in state["messages"]]
        await installation.send_refused(
            "secretary",
            f"{sitting.applications[0].agenda_item_api_path}/note",
            {"note": "…"},
            code="not-on-agenda",
            status=409,
        )


class TestOpenVote:
    async def test_more_for_than_against_grants(self, installation: Installation) -> None:
        sitting = await create_discussed_sitting(installation)
        await sitting.vote({"chair": "for", "member-1": "for", "member-2": "against"})
        await sitting.decide(at=DECIDED_AT)
        count = await sitting.get_vote_count()
        assert count == {
            "outcome": "granted",
            "in_favour": 2,
            "against": 1,
            "abstained": 0,
            "chair_broke_tie": False,
        }
        assert await sitting.applications[0].get_open_steps() == ["draw-protocol"]

    async def test_the_secretary_doesnt_vote(self, installation: Installation) -> None:
        await assert_vote_refused(
            installation, await create_discussed_sitting(installation), "secretary", "for", "not-member"
        )


class TestDeputyActingForChair:
    async def test_deputy_breaks_the_tie_and_approves_for_an_absent_chair(self, installation: Installation) -> None:
        sitting = await create_discussed_sitting(installation, ("deputy", "member-1", "member-2", "member-3"))
        await sitting.vote({"deputy": "against", "member-1": "for", "member-2": "for", "member-3": "against"})
        await sitting.decide(at=DECIDED_AT)
        count = await sitting.get_vote_count()
        assert (count["outcome"], count["chair_broke_tie"]) == ("refused", True)
        protocol = await sitting.draft_protocol()
        assert protocol["approver"] == installation.get_account_id("deputy")
        await sitting.sign("member-1", "member-2", "member-3")
        path, request = f"{sitting.path}/protocol/approval", {"digest": protocol["digest"]}
        await installation.send_refused("chair", path, request, code="not-presiding", status=403)
        await sitting.approve(by="deputy")
        assert await sitting.applications[0].get_open_steps() == ["notify"]

    async def test_deputy_breaks_the_tie_for_a_recused_chair(self, installation: Installation) -> None:
        sitting = await create_discussed_sitting(installation, ("chair", "deputy", "member-1"))
        await recuse(installation, sitting, "chair")
        await sitting.vote({"deputy": "for", "member-1": "against"})
        await sitting.decide(at=DECIDED_AT)
        count = await sitting.get_vote_count()
        assert (count["outcome"], count["chair_broke_tie"]) == ("granted", True)
        # the chair presided over the sitting all the same
        assert (await sitting.draft_protocol())["approver"] == installation.get_account_id("chair")


class TestBackdatingAndListing:
    async def test_decision_may_be_backdated_but_not_dated_in_the_future(self, installation: Installation) -> None:
        sitting = await create_discussed_sitting(installation)
        await sitting.vote(dict.fromkeys(PRESENT_MEMBERS, "for"))
        await installation.set_clock("2019-12-04 09:00")
        path = f"{sitting.applications[0].agenda_item_api_path}/decision"
        ahead = {"reasons": "…", "at": format_karaganda_time("2019-12-04 09:30")}
        problem = await installation.send_refused("secretary", path, ahead, code="in-the-future", status=422)
        assert "09:0" in problem["detail"]  # The present time has the offset of the stated one, and is not in UTC.
        before = {"reasons": "…", "at": format_karaganda_time("2019-12-03 10:15")}
        await installation.send_refused("secretary", path, before, code="before-its-ground", status=422)
        await installation.send_ok("secretary", path, {"reasons": "…", "at": format_karaganda_time("2019-12-03 11:00")})
        state = await sitting.applications[0].get_cabinet_state()
        done = next(a for a in state["actions"] if a["code"] == "sitting")
        assert done["completed_at"] == "2019-12-03T11:00:00+06:00"
