"""Part of the `day` benchmark: agencies that get every event by webhook, and also poll the feed."""

import asyncio
import time
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass

from reglament.client.client import Client
from services.intake.agencies.agency.token_api import AGENCY_TOKEN_LIFETIME
from shared.kernel.runtime.cancellation import cancel_and_wait
from tests.support.agencies import AGENCIES_API, AddedAgency
from tests.support.webhooks import WebhookReceiver

AGENCY_COUNT = 3
POLL_SECONDS = 1.0
PAGE_SIZE = 1_000
CATCH_UP_TIMEOUT_SECONDS = 300


@dataclass
class FeedReader:
    agency: AddedAgency
    cursor: str = ""
    event_count: int = 0

    async def read_to_end(self, client: Client) -> None:
        has_more = True
        while has_more:
            page = await client.get(f"{AGENCIES_API}/events", after=self.cursor, limit=PAGE_SIZE)
            self.cursor, has_more = page["next"], page["more"]
            self.event_count += len(page["items"])

    async def poll(self) -> None:
        while True:
            client = await self.agency.log_in()
            renew_at = time.monotonic() + AGENCY_TOKEN_LIFETIME.total_seconds() / 2
            while time.monotonic() < renew_at:
                await self.read_to_end(client)
                await asyncio.sleep(POLL_SECONDS)


@dataclass
class Agencies:
    receiver: WebhookReceiver
    readers: list[FeedReader]

    @asynccontextmanager
    async def poll_feeds(self) -> AsyncIterator[list[asyncio.Task[None]]]:
        """Yield the polling tasks. One that is done has failed."""
        tasks = [asyncio.create_task(reader.poll()) for reader in self.readers]
        try:
            yield tasks
        finally:
            await cancel_and_wait(*tasks)

    async def catch_up(self) -> int:
        """Wait until no further event comes, and the webhooks have brought as many as the feed. Return their number."""
        clients, before = [await reader.agency.log_in() for reader in self.readers], -1
        async with asyncio.timeout(CATCH_UP_TIMEOUT_SECONDS):
            while True:
                await asyncio.gather(*map(FeedReader.read_to_end, self.readers, clients, strict=True))
                if before == (read := sum(reader.event_count for reader in self.readers)) <= len(self.receiver.hooks):
                    return read
                before = read
                await asyncio.sleep(POLL_SECONDS)
