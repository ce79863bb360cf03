"""`reglament demo --fill`: ask a running demo installation to fill its office with sample cases, and show the progress."""

import asyncio
from typing import Any

from reglament.client.client import Answered, Client
from reglament.client.connection import PATIENCE, NotServing, opened
from shared.progress import track_progress

OFFICE_FILLING_API_PATH = "/api/demonstration/v1/fillings"
POLL_SECONDS = 0.5


async def fill_office_and_wait(url: str, cases: int) -> dict[str, Any]:
    """Start filling the demo office with sample cases, wait until the job ends or fails, and return its last status.

    Raises Answered if the API refuses the request, and NotServing if `url` is not a demo installation.
    """
    async with opened(url, PATIENCE) as http:
        client = Client(http)
        try:
            filling = await client.command(OFFICE_FILLING_API_PATH, {"cases": cases})
        except Answered as error:
            if error.status in (404, 405):
                raise NotServing(f"{url} is not a demo installation; start one with `reglament run --demo`") from None
            raise
        with track_progress("Preparing the staff and the examples", cases, "cases") as progress:
            while filling["state"] == "filling":
                await asyncio.sleep(POLL_SECONDS)
                filling = await client.get(f"{OFFICE_FILLING_API_PATH}/{filling['id']}")
                if filling["done"]:
                    progress.title, progress.done = f"Filling the office: {filling['day']}", filling["done"]
    return filling


def describe_filling_failure(filling: dict[str, Any]) -> str:
    cause = filling["problem"] or "The installation's log has the cause."
    return f"The filling stopped on {filling['day']}, after {filling['done']} cases. {cause} Repeat the command to continue."
