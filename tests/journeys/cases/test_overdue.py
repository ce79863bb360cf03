"""An overdue action is escalated to the head once. Entering a timely act afterwards withdraws the escalation."""

import asyncio
from typing import Any

from tests.journeys.filing import ApplicationDriver, create_registered_application
from tests.journeys.installation import Installation, format_karaganda_time
from tests.journeys.transports import ALSO_OVER_KAFKA_IF_EXHAUSTIVE
from tests.support.waiting import TEST_TIMEOUT_SECONDS

AFTER_CHECK_DEADLINE = "2019-11-28 09:00"
"""The morning after the check's deadline. An application of Monday 25 November is due on Wednesday 27 at 18:30."""


async def wait_for_escalations(filing: ApplicationDriver, events: int = 1) -> dict[str, Any]:
    """Wait until the cabinet shows this many escalation events, and return its state."""
    async with asyncio.timeout(TEST_TIMEOUT_SECONDS):
        while len((state := await filing.get_cabinet_state())["escalations"]) < events:
            await asyncio.sleep(0.05)
    return state


class TestOverdueCheck:
    @ALSO_OVER_KAFKA_IF_EXHAUSTIVE
    async def test_timely_check_entered_late_withdraws_the_escalation(self, installation: Installation) -> None:
        filing = await create_registered_application(installation)
        await installation.set_clock(AFTER_CHECK_DEADLINE)
        await wait_for_escalations(filing)
        await installation.send_ok(
            "executor", f"{filing.path}/admission", {"at": format_karaganda_time("2019-11-27 17:00")}
        )
        state = await wait_for_escalations(filing, events=2)
        assert [e["event"] for e in state["escalations"]] == ["ActionEscalated", "EscalationWithdrawn"]
        assert [e["late"] for e in state["timeline"] if e["event"] == "ApplicationAdmitted"] == [False]
        assert "escalation-withdrawn" in [m["template"] for m in state["messages"]]
