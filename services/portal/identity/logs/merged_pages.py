"""Merge the pages of a list that several services keep, such as the security log."""

from collections.abc import Sequence
from datetime import datetime

from services.portal.api_client import Page
from services.portal.api_types import DisclosureItem, SecurityLogItem


def merge_newest_first[EntryT: (DisclosureItem, SecurityLogItem)](
    pages: Sequence[Page[EntryT]], limit: int
) -> tuple[list[EntryT], str | None]:
    """Return the newest `limit` items of all pages, and the cursor from which every service continues.

    Each page must have been requested with the same cursor and limit.
    """
    items = [item for page in pages for item in page["items"]]
    items.sort(key=lambda item: datetime.fromisoformat(item["at"]), reverse=True)
    has_more = len(items) > limit or any(page["next"] for page in pages)
    return items[:limit], items[limit - 1]["cursor"] if has_more else None
