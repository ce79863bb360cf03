"""The institute's register: its cases with who examines each, and each expert's load."""

import asyncio
from collections.abc import Mapping

from starlette.responses import Response

from services.portal.api_client import INTAKE_API_PATH
from services.portal.api_types import ExaminationPage
from services.portal.offices.register.filters import is_period_valid, read_first_position
from services.portal.offices.register.pages import ROWS_PER_PAGE
from services.portal.offices.register.search import (
    RefusedSearch,
    RegisterFilters,
    build_search,
    empty_page_if_refused,
    handle_search,
    read_search_text,
)
from services.portal.visit import PortalRequestContext

COUNTED_FILTER_NAMES = ("from", "to", "by", "expert")
FILTER_NAMES = (*COUNTED_FILTER_NAMES, "state", "late", "sort")
FILTER_BY_TAB: Mapping[str, Mapping[str, str]] = {
    "all": {},
    "to-name": {"state": "to-name"},
    "under-way": {"state": "under-way"},
    "overdue": {"late": "now"},
    "concluded": {"state": "concluded"},
    "closed": {"state": "closed"},
}


async def examination_register_page(visit: PortalRequestContext) -> Response:
    if visit.request.method == "POST":
        return await handle_search(visit)
    query, asked, search_text = visit.request.query_params, _read_filters(visit), read_search_text(visit)
    has_valid_period = is_period_valid(asked)
    filters = asked if has_valid_period else {name: asked[name] for name in asked.keys() - {"from", "to"}}
    page: RegisterFilters = {**filters, "cursor": query.get("cursor"), "limit": ROWS_PER_PAGE}
    found, totals = await asyncio.gather(
        _fetch_page(visit, search_text, page),
        visit.api.read(
            "/api/intake/v1/register/examinations/counts", **{n: filters.get(n) for n in COUNTED_FILTER_NAMES}
        ),
    )
    if search_text and found["total"] == 1 and set(query) == {"search"}:
        return visit.redirect(f"/cases/{found['items'][0]['id']}")
    chosen = {name: filters[name] for name in ("state", "late") if name in filters}
    return visit.render_page(
        "expertise/register.html",
        200 if has_valid_period else 422,
        asked=asked,
        has_valid_period=has_valid_period,
        sought=search_text,
        found=found,
        first_position=read_first_position(query),
        totals=totals,
        tabs=FILTER_BY_TAB,
        tab=next((tab for tab, tab_filter in FILTER_BY_TAB.items() if tab_filter == chosen), None),
    )


async def _fetch_page(
    visit: PortalRequestContext, search_text: str, filters: RegisterFilters
) -> ExaminationPage | RefusedSearch:
    if not search_text:
        return await visit.api.read("/api/intake/v1/register/examinations", **filters)
    search = visit.api.post("/api/intake/v1/register/examinations/searches", json=build_search(search_text, filters))
    return await empty_page_if_refused(visit, search)


async def download_examination_register(visit: PortalRequestContext) -> Response:
    return await visit.proxy_file_download(
        f"{INTAKE_API_PATH}/register/examinations/export", params=_read_filters(visit)
    )


def _read_filters(visit: PortalRequestContext) -> dict[str, str]:
    query = visit.request.query_params
    return {name: query[name] for name in FILTER_NAMES if query.get(name)}
