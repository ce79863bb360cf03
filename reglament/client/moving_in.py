"""Previews an office's table, confirms it and follows its import."""

import asyncio
import json
from pathlib import Path
from typing import Any
from urllib.parse import quote

from reglament.client.client import Answered, Client
from shared.progress import track_progress

POLL_SECONDS = 0.5


async def import_table(
    client: Client, provider: str, file: Path, matching: dict[str, Any], *, only_check: bool = False, page: int = 1
) -> dict[str, Any]:
    """Return the preview. Its `import` is the import that has ended or awaits approval, or None if none was started.

    Each of its `budgets` also has what was `available` before the import, or None if that year had no budget.
    """
    path = f"/api/intake/v1/providers/{quote(provider, safe='')}/imports"
    files, data = {"file": (file.name, await asyncio.to_thread(file.read_bytes))}, {"matching": json.dumps(matching)}
    with track_progress("Checking the table"):
        preview = await client.command(f"{path}/tables/checks", files=files, data=data | {"page": str(page)})
        for charge in preview["budgets"]:
            charge["available"] = await _fetch_available_budget(client, provider, charge["year"])
    if only_check or preview["digest"] is None or preview["unanswered"]:
        return preview | {"import": None}
    with track_progress("Importing", preview["new"], "rows") as progress:
        started = await client.command(f"{path}/tables", files=files, data=data | {"digest": preview["digest"]})
        while True:
            [found] = [one for one in await client.get(path) if one["id"] == started["id"]]
            if found["state"] != "running":
                return preview | {"import": found}
            progress.done = found["done"]
            await asyncio.sleep(POLL_SECONDS)


async def _fetch_available_budget(client: Client, provider: str, year: int) -> str | None:
    try:
        return str((await client.get(f"/api/commission/v1/budgets/{quote(provider, safe='')}/{year}"))["available"])
    except Answered as error:
        if error.status not in (404, 422):  # A year long ago can have no budget.
            raise
        return None
