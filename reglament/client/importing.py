"""`reglament evaluation import`: upload a spreadsheet of reported data and show the progress of its import."""

import asyncio
import hashlib
from contextlib import suppress
from pathlib import Path
from uuid import uuid4

import httpx

from reglament.client.client import Answered, Client
from shared.progress import Progress, track_progress

EVERY = 0.5
"""Seconds between two polls for the progress of an import."""


async def imported(client: Client, path: str, table: Path) -> httpx.Response:
    """Upload a spreadsheet with a progress bar.

    Retry with the same idempotency key until the API accepts or finally refuses it.
    """
    headers = {
        "Authorization": f"Bearer {client.token}",
        "Accept-Language": client.language,
        "Idempotency-Key": str(uuid4()),
    }
    with track_progress("Sending the table", unit="rows") as progress:
        while True:
            response = await _upload_with_progress(client, path, table, headers, progress)
            if "Retry-After" not in response.headers:
                return response
            progress.title, progress.done, progress.total = response.json()["title"], 0, None
            await asyncio.sleep(float(response.headers["Retry-After"]))


async def _upload_with_progress(
    client: Client, path: str, table: Path, headers: dict[str, str], progress: Progress
) -> httpx.Response:
    """Make one attempt to upload the spreadsheet, and poll for the progress of the import until the response
    arrives.
    """
    earlier_ids = {upload["id"] for upload in await client.get(path)}
    file_digest = await asyncio.to_thread(_hash_file, table)
    with table.open("rb") as stream:
        sending = asyncio.ensure_future(client.http.post(path, headers=headers, files={"file": (table.name, stream)}))
        while not sending.done():
            with suppress(TimeoutError):
                await asyncio.wait_for(asyncio.shield(sending), EVERY)
            with suppress(Answered):  # A failed poll only pauses the progress bar.
                matching = (
                    t for t in await client.get(path) if t["file"] == file_digest and t["id"] not in earlier_ids
                )
                if upload := next(matching, None):
                    progress.title, progress.done, progress.total = upload["title"], upload["done"], upload["rows"]
        return await sending


def _hash_file(table: Path) -> str:
    with table.open("rb") as stream:
        return hashlib.file_digest(stream, "sha256").hexdigest()
