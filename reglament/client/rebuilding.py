"""Rebuild a read model, and show how far that is."""

import asyncio
from contextlib import suppress
from typing import Any

import httpx

from reglament.client.client import Answered, Client
from shared.progress import Progress, track_progress

PROGRESS_POLL_SECONDS = 1.0


async def rebuild_read_model(client: Client, service: str, view: str) -> Any:
    path = f"/api/{service}/v1/views/{view}/rebuild"
    with track_progress(f"Rebuilding {view} of {service}", unit="records") as progress:
        following = asyncio.create_task(_follow(client, path, progress))
        try:
            return await client.command(path)
        finally:
            following.cancel()


async def _follow(client: Client, path: str, progress: Progress) -> None:
    with suppress(Answered, httpx.TransportError):  # An earlier release's server reports no progress.
        while True:
            await asyncio.sleep(PROGRESS_POLL_SECONDS)
            counts = await client.get(path)
            progress.done, progress.total = counts["done"], counts["total"]
