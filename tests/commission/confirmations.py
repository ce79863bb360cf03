"""Switches a test district's policies, and finds the requests that wait for a second official."""

from shared.case.policies import SUBJECT_ID_OF_POLICY_EVENTS
from shared.contracts.intake import PolicySet
from tests.commission.district import District
from tests.commission.lists import RECEIVED_AT
from tests.commission.office import HEAD


async def set_policy(district: District, name: str, *, on: bool) -> None:
    policy = PolicySet(happened_at=RECEIVED_AT, provider=district.code, policy=name, on=on)
    await district.office.deliver_event("intake", SUBJECT_ID_OF_POLICY_EVENTS, policy)


async def get_waiting_paths(district: District) -> list[str]:
    queue = await district.office.get_json(HEAD, f"{district.payments_path}/confirmations")
    return [f"/confirmations/{request['id']}" for request in queue["waiting"]]
