"""Reads a case or looks up a person as an agency."""

from reglament.client.client import Client
from tests.support.agencies import AGENCIES_API

CASES = f"{AGENCIES_API}/cases"


async def get_status(client: Client, path: str) -> int:
    return (await client.http.get(path, headers={"Authorization": f"Bearer {client.token}"})).status_code


async def look_up(agency: Client, number: str, year: int) -> list[tuple[str, str, bool]]:
    found = await agency.command(f"{AGENCIES_API}/lookups", {"number": number, "year": year})
    return [(period["since"], period["until"], period["stopped"]) for period in found["items"]]
