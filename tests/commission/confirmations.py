"""Switches a test district's policies, and finds the requests that wait for a second official."""

from tests.commission.district import District
from tests.commission.office import HEAD


async def set_policy(district: District, name: str, *, on: bool) -> None:
    await district.office.switch_policy(district.code, name, on=on)


async def get_waiting_paths(district: District) -> list[str]:
    queue = await district.office.get_json(HEAD, f"{district.payments_path}/confirmations")
    return [f"/confirmations/{request['id']}" for request in queue["waiting"]]
