"""Part of the `day` benchmark: a browser that loads pages, sends commands and keeps one page live."""

import asyncio
from collections import Counter
from dataclasses import dataclass
from typing import Any
from uuid import uuid4

import httpx

from reglament.client.client import Client

RELOADED = "reloaded"


@dataclass
class Browser:
    browser: httpx.AsyncClient
    running_reloads: int = 0

    @property
    def api(self) -> Client:
        """Unlike `send_command`, this client retries."""
        return Client(self.browser, self.browser.cookies["session"])

    async def open_page(self, path: str, form: dict[str, str] | None = None) -> None:
        """Load a page. Only a form may redirect, so that being sent to the login page counts as an error."""
        response = await self.browser.request("POST" if form else "GET", path, data=form)
        while form and response.next_request and response.next_request.url.path.startswith(path):
            response = await self.browser.send(response.next_request)
        response.raise_for_status()

    async def send_command(self, path: str, body: dict[str, Any]) -> str:
        headers = {"Authorization": f"Bearer {self.browser.cookies['session']}", "Idempotency-Key": str(uuid4())}
        return str((await self.browser.post(path, json=body, headers=headers)).raise_for_status().json()["id"])

    async def wait_for_read_model(self, path: str, after: str) -> None:
        """Unlike the client, this waits for any length of time."""
        headers = {"Authorization": f"Bearer {self.browser.cookies['session']}"}
        while True:
            response = await self.browser.get(path, params={"after": after}, headers=headers)
            if "Reglament-Behind" not in response.raise_for_status().headers:
                return

    async def watch_page(self, path: str, stream_path: str, opened: asyncio.Event, outcomes: Counter[str]) -> None:
        """Do what `portal.js` does in every release: load the page again after each event that differs from the last.

        `outcomes` counts the reloads and their errors. Return when the server ends the stream.
        """
        seen, headers = None, {"Accept": "text/event-stream"}
        async with (
            asyncio.TaskGroup() as reloads,
            self.browser.stream("GET", stream_path, headers=headers, timeout=None) as response,
        ):
            async for line in response.raise_for_status().aiter_lines():
                if line.startswith("data:"):
                    if seen and seen != line:
                        reloads.create_task(self._reload(path, outcomes))
                    seen = line
                    opened.set()

    async def _reload(self, path: str, outcomes: Counter[str]) -> None:
        self.running_reloads += 1
        try:
            await self.open_page(path)
            outcomes[RELOADED] += 1
        except httpx.HTTPError as error:
            outcomes[f"a reload raised {type(error).__name__}"] += 1
        finally:
            self.running_reloads -= 1
