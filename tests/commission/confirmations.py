"""Holds and finds a test district's requests that wait for a second official."""

from tests.commission.district import District
from tests.commission.office import HEAD


async def hold_requests(district: District, *, on: bool = True) -> None:
    await district.office.hold_requests(district.code, on=on)


async def get_waiting_paths(district: District) -> list[str]:
    queue = await district.office.get_json(HEAD, f"{district.payments_path}/confirmations")
    return [f"/confirmations/{request['id']}" for request in queue["waiting"]]
