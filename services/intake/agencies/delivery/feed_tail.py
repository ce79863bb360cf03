"""Read the newest events for all agencies in one query, so that more agencies do not cause more queries."""

import asyncio
from time import monotonic

from services.intake.agencies.agency.domain import Agency
from services.intake.agencies.feed import projections
from services.intake.agencies.feed.reading import FeedPage, FeedRows, read_feed_page, read_feed_rows
from services.intake.agencies.feed.subscription import get_agency_feed
from shared.kernel.node import ServiceNode
from shared.kernel.store.event_store import EventStorePosition
from shared.kernel.subscriptions.notify import wait_for_wakeup

FEED_ROWS_PER_PAGE = 500
MAX_AGE_OF_CACHED_FEED_ROWS_SECONDS = 2.0
"""How long cached rows of the event feed may be reused for deliveries to agencies.

The time is short, because old rows could reveal the sums of a person whose data has since been erased.
"""
NEW_EVENTS_TIMEOUT_SECONDS = 60.0
FEED_REBUILD_POLL_SECONDS = 1.0


class SharedAgencyFeedReader:
    """Reads new rows of the agencies' event feed as they appear, and shares them among all deliveries.

    The owner must set `channels` to all channels (event types per procedure) that any of the agencies reads.
    """

    def __init__(self, node: ServiceNode) -> None:
        self._node = node
        self.channels: frozenset[str] = frozenset()
        self._end: EventStorePosition | None = None
        self._newest: FeedRows | None = None
        self._read_at = 0.0
        self._advanced = asyncio.Event()

    async def run(self) -> None:
        end, is_full = await projections.FEED_TABLES.find_checkpoint(self._node.store), False
        while True:
            self._end, advanced, self._advanced = end, self._advanced, asyncio.Event()
            advanced.set()
            if not is_full:
                await get_agency_feed(self._node).wait_for_events(end, NEW_EVENTS_TIMEOUT_SECONDS)
            self._newest = await read_feed_rows(self._node, self.channels, end, FEED_ROWS_PER_PAGE, with_sums=True)
            end, is_full, self._read_at = self._newest.end, self._newest.is_full, monotonic()

    async def is_end_of_feed(self, position: EventStorePosition) -> bool:
        while self._end is None:
            await self._advanced.wait()
        return self._end == position

    async def wait_for_page(self, agency: Agency, channels: frozenset[str], after: EventStorePosition) -> FeedPage:
        """Wait until the feed has rows after the position `after`, and return the agency's next page, which may have no events.

        A delivery that has fallen behind cannot use the shared rows, so it queries the database until it has caught up.
        """
        while self._end is None or self._end <= after:
            await self._advanced.wait()
        rows, is_fresh = self._newest, monotonic() - self._read_at < MAX_AGE_OF_CACHED_FEED_ROWS_SECONDS
        if rows and is_fresh and rows.start <= after and channels.issubset(rows.channels):
            return rows.build_page(agency, channels, after)
        while (page := await read_feed_page(self._node, agency, after, FEED_ROWS_PER_PAGE)).end == after:
            await wait_for_wakeup(self._advanced, FEED_REBUILD_POLL_SECONDS)
        return page
