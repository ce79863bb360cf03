"""Erases a person of a case, and opens the pages and routes that showed their data."""

import httpx

from reglament.client.client import Client
from reglament.demo.driver import ExampleCaseDriver
from tests.journeys.installation import Installation


async def open_path(installation: Installation, reader: Client, path: str) -> httpx.Response:
    headers = {"Cookie": f"session={reader.token}", "Authorization": f"Bearer {reader.token}", "Accept-Language": "en"}
    return await installation.http.get(path, headers=headers)


async def erase_applicant(
    installation: Installation, case: ExampleCaseDriver, person: str = "", at: str = "2026-05-06 10:00"
) -> None:
    """Erase the applicant, or another person of the case, after the retention period."""
    person = person or str((await installation.load_case("intake", case.application)).person)
    await case.stage.move_demo_clock(case.parse_local_time(at))
    await installation.send_ok(installation.operator, f"/api/intake/v1/persons/{person}/erasure")
    await installation.wait_until_consistent(person)
