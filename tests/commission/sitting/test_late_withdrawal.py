"""A request to withdraw that arrives after the vote is closed."""

from tests.commission.office import EXECUTOR, FARIDA, MEMBERS
from tests.notification.cabinet_state import render_cabinet_state
from tests.support.law_today import local_time


async def test_late_withdrawal_is_declined_with_both_times(office):
    application = await office.create_admitted_application()
    agenda = {"starts_at": local_time("2019-12-03 10:00"), "place": "3", "agenda": [application]}
    sitting = await office.post_ok(EXECUTOR, "/sittings", body=office.body, **agenda)
    office.clock.at = local_time("2019-12-03 11:00")
    rows = [{"application": application, "votes": "against", "reasons": "No premises."}]
    await office.post_ok(FARIDA, f"/sittings/{sitting}/results", present=MEMBERS, items=rows)
    office.clock.at = local_time("2019-12-04 09:00")
    await office.ask_to_withdraw(application)
    await office.wait_until_processed()
    state = await render_cabinet_state(office.node, application)
    assert (state["status"]["code"], state["withdrawal"]) == ("in-progress", None)
    [message] = [message for message in state["messages"] if message["template"] == "withdrawal-declined"]
    for moment in ("4 December 2019", "09:00", "3 December 2019", "11:00"):
        assert moment in message["text"].replace("\u202f", " "), message
    assert [step["step"] for step in state["open"] if step["kind"] != "notify"] == ["draw-protocol"]
