"""Withdrawing an application: accepted until the vote is closed, and declined afterwards with both times stated."""

from tests.journeys.filing import (
    create_admitted_application,
    create_approved_sitting,
    create_convened_sitting,
    create_decided_sitting,
    create_registered_application,
)
from tests.journeys.installation import Installation, format_karaganda_time


class TestBeforeTheVoteIsClosed:
    async def test_intake_accepts_a_withdrawal_while_it_has_custody(self, installation: Installation) -> None:
        filing = await create_registered_application(installation)
        await filing.withdraw()
        state = await filing.get_cabinet_state()
        assert (state["status"]["code"], state["result"]["event"]) == ("withdrawn", "ApplicationWithdrawn")
        assert state["withdrawal"] is None
        await installation.send_refused(
            filing.applicant, f"{filing.path}/withdrawal", {}, code="case-ended", status=409
        )

    async def test_withdrawal_during_the_vote_takes_only_its_item_off_the_agenda(
        self, installation: Installation
    ) -> None:
        sitting = await (await create_convened_sitting(installation, 2)).call_roll()
        withdrawn, remaining = sitting.applications
        await sitting.discuss(withdrawn)
        await sitting.vote({"chair": "for", "member-1": "for"}, withdrawn)
        await withdrawn.withdraw()
        assert (await withdrawn.get_cabinet_state())["status"]["code"] == "withdrawn"
        path = f"{withdrawn.agenda_item_api_path}/votes"
        await installation.send_refused("member-2", path, {"choice": "for"}, code="not-on-agenda", status=409)
        items = {i["application"]: i["off"] for i in (await sitting.get_details())["items"]}
        assert items == {withdrawn.id: "withdrawn", remaining.id: None}
        await sitting.discuss(remaining)
        await sitting.vote(dict.fromkeys(sitting.present, "for"), remaining)
        await sitting.decide(remaining)
        assert await remaining.get_open_steps() == ["draw-protocol"]

    async def test_clerk_can_record_a_withdrawal_at_the_counter(self, installation: Installation) -> None:
        filing = await create_admitted_application(installation)
        await installation.set_clock("2019-11-27 10:00")
        request = {"at": format_karaganda_time("2019-11-27 09:30")}
        await installation.send_ok("clerk", f"{filing.path}/withdrawal", request)
        state = await filing.get_cabinet_state()
        message = next(m for m in state["messages"] if m["template"] == "withdrawal-granted")
        assert (state["status"]["code"], "09:30" in message["text"]) == ("withdrawn", True)


class TestAfterTheVoteIsClosed:
    async def test_late_withdrawal_is_declined_with_both_times(self, installation: Installation) -> None:
        sitting = await create_decided_sitting(installation)
        await installation.set_clock("2019-12-04 09:00")
        filing = sitting.applications[0]
        await filing.withdraw()
        state = await filing.get_cabinet_state()
        message = next(m for m in state["messages"] if m["template"] == "withdrawal-declined")
        assert (state["status"]["code"], state["withdrawal"]) == ("in-progress", None)
        for moment in ("4 December 2019", "09:00", "3 December 2019", "11:00"):
            assert moment in message["text"].replace("\u202f", " "), message
        assert await filing.get_open_steps() == ["draw-protocol"]

    async def test_case_continues_after_a_declined_withdrawal(self, installation: Installation) -> None:
        filing = (await create_approved_sitting(installation)).applications[0]
        for is_told in (False, True):
            if is_told:
                await filing.notify_applicant()
            before = await filing.get_open_steps()
            await filing.withdraw()
            assert await filing.get_open_steps() == before
        case = await installation.load_case("intake", filing.id)
        assert [event.name for event in case.events.values()].count("WithdrawalDeclined") == 2
