"""Produces events for an agency and waits for their delivery."""

from typing import Any

from tests.intake.agencies.feed.reading import read_to_the_end
from tests.intake.intake_client import IntakeClient
from tests.support.agencies import AddedAgency
from tests.support.waiting import eventually


async def register_and_withdraw(counter: IntakeClient) -> None:
    """Cause two events: the registration of a case, and its end."""
    response = await counter.post(f"/applications/{await counter.register_application()}/withdrawal")
    assert response.is_success, response.text


async def read_feed(agency: AddedAgency) -> list[dict[str, Any]]:
    events, _ = await read_to_the_end(await agency.log_in())
    return events


async def wait_for_state(agency: AddedAgency, reason: str | None) -> dict[str, Any]:
    """Wait until the hook's stored state has this reason, or a success for None. Return the state."""
    state: dict[str, Any] = {}

    async def has_reason() -> bool:
        state.update((await agency.operator.get(agency.management_path))["deliveries"][0])
        return bool(state["reason"] == reason and (reason or state["delivered_at"]))

    await eventually(has_reason)
    return state
