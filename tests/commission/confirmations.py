"""Holds and finds a test district's requests that wait for a second official."""

from typing import Any

from tests.commission.district import District
from tests.commission.office import HEAD


async def hold_requests(district: District, *, on: bool = True) -> None:
    await district.office.hold_requests(district.code, on=on)


async def get_waiting_paths(district: District) -> list[str]:
    queue = await district.office.get_json(HEAD, f"{district.payments_path}/confirmations")
    return [f"/confirmations/{request['id']}" for request in queue["waiting"]]


def list_values(command: dict[str, Any]) -> list[str]:
    """Return what a command's form shows before its last line, which says that the command will wait."""
    *lines, wait = command["says"]
    assert wait["name"] == "takes_effect"
    return [line["value"] for line in lines]
