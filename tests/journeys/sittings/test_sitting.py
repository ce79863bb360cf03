"""The sitting end to end: roll call and quorum, recusal, the open vote, tie-breaking, and the deputy acting for the
chair.
"""

import pytest

from tests.journeys.filing import (
    COMMISSION,
    DECIDED_AT,
    PRESENT_MEMBERS,
    SittingDriver,
    create_convened_sitting,
    create_decided_sitting,
    create_discussed_sitting,
    form_separate_body,
)
from tests.journeys.installation import Installation, format_karaganda_time
from tests.support.waiting import eventually

ALL_MEMBERS = ("chair", "deputy", "member-1", "member-2", "member-3")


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

    async def test_roll_cannot_be_called_before_the_start_time(self, installation: Installation) -> None:
        sitting = await create_convened_sitting(installation)
        roll = {"present": [installation.get_account_id(m) for m in PRESENT_MEMBERS]}
        await installation.send_refused(
            "secretary", f"{sitting.path}/roll-call", roll, code="sitting-not-begun", status=409
        )

    async def test_only_the_secretary_can_call_the_roll(self, installation: Installation) -> None:
        sitting = await create_convened_sitting(installation)
        roll = {"present": [installation.get_account_id(m) for m in PRESENT_MEMBERS]}
        await installation.send_refused("member-1", f"{sitting.path}/roll-call", roll, code="wrong-role", status=403)

    async def test_non_member_cannot_be_recorded_as_present(self, installation: Installation) -> None:
        sitting = await create_convened_sitting(installation)
        await installation.set_clock("2019-12-03 10:30")
        roll = {"present": [installation.get_account_id("head")]}
        await installation.send_refused("secretary", f"{sitting.path}/roll-call", roll, code="not-member", status=409)

    async def test_nothing_is_discussed_before_the_roll_call(self, installation: Installation) -> None:
        sitting = await create_convened_sitting(installation)
        await installation.send_refused(
            "secretary",
            f"{sitting.applications[0].agenda_item_api_path}/note",
            {"note": "…"},
            code="no-roll-call",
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

    async def test_abstaining_and_silent_members_count_for_neither_side(self, installation: Installation) -> None:
        sitting = await create_discussed_sitting(installation)
        await sitting.vote({"chair": "for", "member-1": "abstain"})
        reasons = {"reasons": "Талқыланды."}
        path = f"{sitting.applications[0].agenda_item_api_path}/decision"
        await installation.send_refused("secretary", path, reasons, code="votes-missing", status=409)
        await sitting.decide(silent=["member-2"])
        count = await sitting.get_vote_count()
        assert (count["outcome"], count["in_favour"], count["against"], count["abstained"]) == ("granted", 1, 0, 2)

    @pytest.mark.parametrize(("casting", "outcome"), [("for", "granted"), ("against", "refused")])
    async def test_the_chair_breaks_a_tie(self, installation: Installation, casting: str, outcome: str) -> None:
        sitting = await create_discussed_sitting(installation, ALL_MEMBERS[:4])
        other = {"for": "against", "against": "for"}[casting]
        await sitting.vote({"chair": casting, "deputy": other, "member-1": casting, "member-2": other})
        await sitting.decide()
        count = await sitting.get_vote_count()
        assert (count["in_favour"], count["against"], count["chair_broke_tie"]) == (2, 2, True)
        assert count["outcome"] == outcome

    async def test_a_member_votes_once(self, installation: Installation) -> None:
        sitting = await create_discussed_sitting(installation)
        await sitting.vote({"member-1": "for"})
        await sitting.vote({"member-1": "for"})  # the same again changes nothing
        await assert_vote_refused(installation, sitting, "member-1", "against", "voted-already")

    async def test_absent_member_cannot_vote(self, installation: Installation) -> None:
        await assert_vote_refused(
            installation, await create_discussed_sitting(installation), "member-3", "for", "not-present"
        )

    async def test_nobody_votes_before_the_discussion(self, installation: Installation) -> None:
        sitting = await (await create_convened_sitting(installation)).call_roll()
        await assert_vote_refused(installation, sitting, "member-1", "for", "not-discussed")

    async def test_nobody_can_vote_after_the_vote_is_closed(self, installation: Installation) -> None:
        await assert_vote_refused(
            installation, await create_decided_sitting(installation), "member-1", "against", "item-decided"
        )

    async def test_the_secretary_doesnt_vote(self, installation: Installation) -> None:
        await assert_vote_refused(
            installation, await create_discussed_sitting(installation), "secretary", "for", "not-member"
        )


class TestRecusal:
    async def test_recused_member_counts_for_the_quorum_but_cannot_vote(self, installation: Installation) -> None:
        sitting = await create_discussed_sitting(installation)  # three of five
        await recuse(installation, sitting, "member-2")
        await assert_vote_refused(installation, sitting, "member-2", "for", "recused-from-item")
        await sitting.vote({"chair": "for", "member-1": "for"})
        await sitting.decide()
        count = await sitting.get_vote_count()
        assert (count["outcome"], count["in_favour"], count["against"]) == ("granted", 2, 0)

    async def test_secretary_can_record_a_members_recusal(self, installation: Installation) -> None:
        sitting = await create_discussed_sitting(installation)
        await recuse(installation, sitting, "member-2", by="secretary")
        recused = (await sitting.get_details())["items"][0]["recused"]
        assert recused == {installation.get_account_id("member-2"): "Жақын туыс."}

    async def test_member_cannot_recuse_after_voting(self, installation: Installation) -> None:
        sitting = await create_discussed_sitting(installation)
        await sitting.vote({"member-2": "for"})
        path = f"{sitting.applications[0].agenda_item_api_path}/recusals/{installation.get_account_id('member-2')}"
        await installation.send_refused("member-2", path, {"reason": "Туыс."}, code="voted-already", status=409)

    async def test_where_all_are_recused_nothing_is_decided(self, installation: Installation) -> None:
        sitting = await create_discussed_sitting(installation)
        for member in PRESENT_MEMBERS:
            await recuse(installation, sitting, member)
        body = {"reasons": "Талқыланды."}
        await installation.send_refused(
            "secretary",
            f"{sitting.applications[0].agenda_item_api_path}/decision",
            body,
            code="nobody-may-vote",
            status=409,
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

    async def test_sittings_are_listed_by_body(self, installation: Installation) -> None:
        bodies = [await form_separate_body(installation, ["chair", "member-1"]) for _ in range(2)]
        sittings = {body: await create_convened_sitting(installation, body=body) for body in bodies}

        async def sitting_ids(body: str) -> list[str]:
            page = await installation.get("secretary", f"{COMMISSION}/sittings", body=body)
            return [item["id"] for item in page["items"]]

        async def both_are_listed() -> bool:
            return all([sitting.id in await sitting_ids(body) for body, sitting in sittings.items()])

        await eventually(both_are_listed)
        for body, sitting in sittings.items():
            assert await sitting_ids(body) == [sitting.id]
