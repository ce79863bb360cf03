"""The queue and the case show the last day to announce a refusal, and then the deadline of the payment."""

import pytest

from shared.identity.roles import AccountRoleGrant, Role
from tests.journeys.filing import NOTIFICATION
from tests.journeys.installation import Installation
from tests.support.confirming import send_confirmed
from tests.support.law_today import HARDSHIP_ACTS, build_hardship, prepare_case
from tests.support.messages import list_step_messages

GRANT = (
    {"do": "determine", "at": "2026-03-10 12:00", "outcome": "granted"},
    {"do": "notify", "at": "2026-03-10 15:00"},
)


@pytest.mark.exhaustive
async def test_hardship_case_from_the_last_day_to_announce_to_its_payment(installation: Installation) -> None:
    driver = await prepare_case(installation, build_hardship("deadlines"), (*HARDSHIP_ACTS, *GRANT))
    await driver.play_until("sign-protocol")
    application, provider = driver.application, driver.stage.provider_code

    async def read(handle: str, path: str) -> dict:
        await installation.wait_until_consistent(application)
        return await (await driver.stage.get_client(handle)).get(path)

    async def list_tasks(role: str) -> list[dict]:
        await installation.wait_until_consistent(application)
        official = installation.make_client(None, AccountRoleGrant(role=Role(role), provider=provider))
        queue = await official.get(f"{NOTIFICATION}/queues/{role}")
        return [task for task in queue["items"] if task["application"] == application]

    case_path = f"{NOTIFICATION}/applications/{application}"
    schedule = (await read("head", case_path))["refusal_schedule"]
    assert (schedule["announce_by"], schedule["announce_by_passed"]) == ("2026-03-10", False)
    assert [task["refusal_schedule"] for task in await list_tasks("head")] == [schedule]
    state = await driver.play_all_actions()
    assert state["given"]["pay_by"]["due"] == "2026-03-17T18:30:00+05:00"
    assert list_step_messages(state)[-1]["text"].endswith("The deadline is 17 March 2026.")
    assert [(t["kind"], t["due"]) for t in await list_tasks("executor")] == [("carry_out", "2026-03-17T18:30:00+05:00")]
    entitlement = f"/api/commission/v1/entitlements/{application}"
    assert (await read("executor", entitlement))["pay_by"] == state["given"]["pay_by"]
    await send_confirmed(driver.stage, f"{entitlement}/payments")
    assert (await read("head", case_path))["given"]["pay_by"] is None
    assert await list_tasks("executor") == []
