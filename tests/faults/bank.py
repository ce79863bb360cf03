"""An agency that follows its feed by cursor and pays every order in it. The checks trust its own record of transfers.

A real connector drops an event that it already has. This one does not, so a repeated order shows as a double payment.
"""

import asyncio
import time
from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field
from datetime import date
from typing import Any, NamedTuple

from reglament.client.client import Client
from tests.support.agencies import AGENCIES_API, AddedAgency

FEED_PAGE_SIZE = 5
"""Pages are short, so that many of them end among events that were written together."""
FEED_POLL_SECONDS = 0.3
TOKEN_REUSE_SECONDS = 30
"""An agency's token lasts five minutes, and most of that is left for a request that waits out an outage."""

FeedEvent = dict[str, Any]


class Transfer(NamedTuple):
    """One line of a payment order, and what the bank did with it."""

    order: str
    application: str
    iban: str | None
    sum: str
    outcome: str


@dataclass
class Bank:
    """`events` is the feed as it was read so far. Money for one of the `closed_accounts` is returned."""

    agency: AddedAgency
    fetch_today: Callable[[], Awaitable[date]]
    closed_accounts: set[str | None] = field(default_factory=set)
    events: list[FeedEvent] = field(default_factory=list)
    transfers: list[Transfer] = field(default_factory=list)
    _seen: set[tuple[str, str]] = field(default_factory=set)
    _login: tuple[Client, float] | None = None

    async def follow_feed(self) -> None:
        """Read the feed and pay its orders until cancelled."""
        cursor = ""
        while True:
            page = await (await self._get_client()).get(f"{AGENCIES_API}/events", after=cursor, limit=FEED_PAGE_SIZE)
            for event in page["items"]:
                self.events.append(event)
                self._seen.add((event.get("subject", ""), get_event_name(event)))
                if get_event_name(event) == "payment.ordered":
                    await self._pay_order(event["data"]["order"])
            cursor = page["next"]
            await asyncio.sleep(0 if page["more"] else FEED_POLL_SECONDS)

    def has_read(self, application: str, event_name: str) -> bool:
        return (application, event_name) in self._seen

    async def _pay_order(self, order: str) -> None:
        lines = [line async for page in (await self._get_client()).pages(order) for line in page["items"]]
        today, report = (await self.fetch_today()).isoformat(), []
        for line in lines:
            outcome = "returned" if line["iban"] in self.closed_accounts else "paid"
            self.transfers.append(Transfer(order, line["application"], line["iban"], line["sum"], outcome))
            report.append({"line": line["line"], "outcome": outcome, "on": today})
        await (await self._get_client()).command(f"{order}/outcomes", {"lines": report})

    async def _get_client(self) -> Client:
        if self._login is None or time.monotonic() > self._login[1]:
            self._login = await self.agency.log_in(), time.monotonic() + TOKEN_REUSE_SECONDS
        return self._login[0]


async def read_whole_feed(agency: AddedAgency) -> list[FeedEvent]:
    client, events = await agency.log_in(), []
    page: dict[str, Any] = {"next": "", "more": True}
    while page["more"]:
        page = await client.get(f"{AGENCIES_API}/events", after=page["next"], limit=1000)
        events += page["items"]
    return events


def get_event_name(event: FeedEvent) -> str:
    return str(event["type"]).removeprefix("reglament.").removesuffix(".v1")
