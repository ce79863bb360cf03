"""Withdrawing an application: accepted until the vote is closed."""

from tests.journeys.filing import (
    create_admitted_application,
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

    async def test_clerk_can_record_a_withdrawal_at_the_counter(self, installation: Installation) -> None:
        filing = await create_admitted_application(installation)
        await installation.set_clock("2019-11-27 10:00")
        request = {"at": format_karaganda_time("2019-11-27 09:30")}
        await installation.send_ok("clerk", f"{filing.path}/withdrawal", request)
        state = await filing.get_cabinet_state()
        message = next(m for m in state["messages"] if m["template"] == "withdrawal-granted")
        assert (state["status"]["code"], "09:30" in message["text"]) == ("withdrawn", True)
