"""The page that shows a citizen which government offices have read the citizen's personal data."""

import asyncio
from collections.abc import Iterable
from datetime import datetime

import httpx
from starlette.responses import Response

from services.portal.api_client import Page
from services.portal.api_types import DisclosureItem, QueryValue
from services.portal.formatting import DEFAULT_TIME_ZONE
from services.portal.identity.logs.merged_pages import merge_newest_first
from services.portal.visit import PortalRequestContext

ACCESS_LOG_ENTRIES_PER_PAGE = 200


async def disclosures_page(visit: PortalRequestContext) -> Response:
    """Show the access log of the user's personal data: which offices read the data, and when."""
    paging: dict[str, QueryValue] = {
        "cursor": visit.request.query_params.get("from"),
        "limit": ACCESS_LOG_ENTRIES_PER_PAGE,
    }
    first = await visit.api.read("/api/intake/v1/accounts/me/disclosures", **paging)
    links = map(httpx.URL, first["elsewhere"])
    others: list[Page[DisclosureItem]] = await asyncio.gather(
        *(visit.api.read_supplied_url(link.path, **dict(link.params), **paging) for link in links)
    )
    readings, cursor = merge_newest_first([first, *others], ACCESS_LOG_ENTRIES_PER_PAGE)
    return visit.render_page("identity/logs/disclosures.html", groups=_group_access_log_entries(readings), next=cursor)


def _group_access_log_entries(readings: Iterable[DisclosureItem]) -> list[list[DisclosureItem]]:
    """Group access-log entries by hour, reader and application, because viewing one page creates entries in several services."""
    groups: dict[tuple[str | None, ...], list[DisclosureItem]] = {}
    for reading in readings:
        hour = datetime.fromisoformat(reading["at"]).astimezone(DEFAULT_TIME_ZONE).strftime("%F %H")
        key = (hour, reading["reader"], reading["office"], reading["ground"], reading["number"])
        groups.setdefault(key, []).append(reading)
    return list(groups.values())
