"""`reglament evaluation import`: upload a spreadsheet of reported data and show the progress of its import."""

import asyncio
import hashlib
from collections.abc import Callable
from contextlib import suppress
from functools import partial
from pathlib import Path
from uuid import uuid4

import httpx
from rich.console import Console
from rich.progress import BarColumn, MofNCompleteColumn, Progress, TextColumn, TimeRemainingColumn

from reglament.client.client import Answered, Client

EVERY = 0.5
"""Seconds between two polls for the progress of an import."""


async def imported(client: Client, path: str, table: Path) -> httpx.Response:
    """Upload a spreadsheet with a progress bar.

    Retry with the same idempotency key until the API accepts or finally refuses it.
    """
    columns = (TextColumn("{task.description}"), BarColumn(), MofNCompleteColumn(), TimeRemainingColumn())
    headers = {
        "Authorization": f"Bearer {client.token}",
        "Accept-Language": client.language,
        "Idempotency-Key": str(uuid4()),
    }
    with Progress(*columns, console=Console(stderr=True), transient=True) as progress:
        bar = progress.add_task("sending", total=None)
        while True:
            response = await _upload_with_progress(client, path, table, headers, partial(progress.update, bar))
            if "Retry-After" not in response.headers:
                return response
            progress.update(bar, description=response.json()["title"], total=None)
            await asyncio.sleep(float(response.headers["Retry-After"]))


async def _upload_with_progress(
    client: Client, path: str, table: Path, headers: dict[str, str], show: Callable[..., None]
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
                    show(description=upload["stage"], total=upload["rows"] or None, completed=upload["done"])
        return await sending


def _hash_file(table: Path) -> str:
    with table.open("rb") as stream:
        return hashlib.file_digest(stream, "sha256").hexdigest()
