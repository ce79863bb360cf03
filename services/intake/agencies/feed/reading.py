"""Read an agency's events from the feed's table. The paging API, webhooks and Kafka delivery all use this module."""

from collections.abc import Collection, Iterator, Sequence
from decimal import Decimal
from itertools import groupby
from operator import itemgetter
from typing import Any, NamedTuple

from asyncpg import UndefinedColumnError, UndefinedTableError
from pydantic_core import from_json

from services.intake.agencies.agency.domain import Agency
from services.intake.agencies.feed.access import can_agency_see_money_amounts, list_feed_channels_of_agency
from services.intake.agencies.feed.projections import SELECT_PAGE_SQL
from shared.address import get_public_base_url
from shared.contracts.agency_events import EVENT_DATA_CLASSES, AgencyEvent
from shared.kernel.node import ServiceNode
from shared.kernel.store.event_store import EventRow, EventStorePosition
from shared.kernel.store.vault import KeyRing

DEFAULT_CLOUD_EVENT_SOURCE = "urn:reglament:installation"
EVENT_TYPES_WITH_SUM_OF_MONEY = frozenset(data.get_type() for data in EVENT_DATA_CLASSES if "sum" in data.model_fields)


class EventAtFeedPosition(NamedTuple):
    """An event for agencies, with its position (`place`) in the feed.

    Several events may share a position, so a reader must handle all of them before it moves its checkpoint there.
    """

    place: EventStorePosition
    event: AgencyEvent


class FeedPage(NamedTuple):
    """One page of an agency's events. The next page starts after `end`. `is_full` is True if the feed continues after `end`."""

    events: list[EventAtFeedPosition]
    end: EventStorePosition
    is_full: bool


class FeedRows(NamedTuple):
    """The feed's stored rows between two positions, read once so that pages for several agencies can be built from them."""

    channels: Collection[str]
    start: EventStorePosition
    end: EventStorePosition
    is_full: bool
    entries: Sequence[EventRow]
    keys: KeyRing

    def build_page(self, agency: Agency, channels: Collection[str], after: EventStorePosition) -> FeedPage:
        """Return the page of an agency's events after the position `after`. `channels` must be those that the agency may read."""
        entries = [row for row in self.entries if row["channel"] in channels and row.global_position > after]
        events = (
            _build_events_for_agency(entries, self.keys if can_agency_see_money_amounts(agency) else None)
            if entries
            else ()
        )
        return FeedPage(list(events), self.end, self.is_full)


async def read_feed_page(node: ServiceNode, agency: Agency, after: EventStorePosition, limit: int) -> FeedPage:
    """Return one page of the agency's events after the position `after`.

    Events that share a position are never split between pages, so a page may have slightly more than `limit` events. If
    the feed is not built as far as `after`, the page is empty and ends at `after`.
    """
    channels = set(list_feed_channels_of_agency(agency))
    rows = await read_feed_rows(node, channels, after, limit, with_sums=can_agency_see_money_amounts(agency))
    return rows.build_page(agency, channels, after)


async def read_feed_rows(
    node: ServiceNode, channels: Collection[str], after: EventStorePosition, limit: int, *, with_sums: bool
) -> FeedRows:
    """Read one page of the feed's rows. If `with_sums` is true, also load the keys that decrypt their sums of money."""
    try:
        rows = await node.store.pool.fetch(SELECT_PAGE_SQL, list(channels), *after, limit)
    except UndefinedTableError, UndefinedColumnError:  # the worker has yet to create this release's tables
        rows = []
    if not rows:
        return FeedRows(channels, after, after, False, [], KeyRing({}))
    end = EventStorePosition(rows[0]["end_tx"], rows[0]["end_position"])
    is_full = end < EventStorePosition(rows[0]["built_tx"], rows[0]["built_position"])
    entries = [row for row in rows if row["id"]]
    keys = await node.vault.load_keys(row["key_owner"] for row in entries if with_sums and row["key_owner"])
    return FeedRows(channels, after, max(end, after), is_full, entries, keys)


def _build_events_for_agency(entries: Sequence[EventRow], keys: KeyRing | None) -> Iterator[EventAtFeedPosition]:
    source = get_public_base_url() or DEFAULT_CLOUD_EVENT_SOURCE
    for _, group in groupby(entries, key=itemgetter("position", "id")):
        rows = list(group)
        first = rows[0]
        event = AgencyEvent(
            specversion="1.0",
            id=first.id,
            source=source,
            type=first.type,
            subject=first["about"],
            time=first["time"],
            data=_build_event_data_field(rows, keys),
        )
        yield EventAtFeedPosition(first.global_position, event)


def _build_event_data_field(rows: Sequence[EventRow], keys: KeyRing | None) -> dict[str, Any]:
    """Return the `data` field of one event for agencies. Its sum of money is included only if `keys` is given.

    A pay list is stored as one row per procedure, so the line counts and sums of its rows are added up.
    """
    data: dict[str, Any] = from_json(rows[0].data)
    if len(rows) > 1:
        data["lines"] = sum(from_json(row.data)["lines"] for row in rows)
    if keys is not None and rows[0].type in EVENT_TYPES_WITH_SUM_OF_MONEY:
        texts = (keys.open(row["key_owner"], row["encrypted_sum"]) for row in rows if row["key_owner"])
        sums = [Decimal(text) for text in texts if text]
        data["sum"] = f"{sum(sums):.2f}" if len(sums) == len(rows) else None
    return data
