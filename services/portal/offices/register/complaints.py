"""The page that lists complaints. It accepts the same filters as the register of applications, so reports can link to it."""

import asyncio

from starlette.responses import Response

from services.portal.api_types import ComplaintRegisterPage
from services.portal.offices.register.filters import describe_filters, is_period_valid
from services.portal.offices.register.search import (
    RefusedSearch,
    RegisterFilters,
    build_search,
    empty_page_if_refused,
    handle_search,
    read_search_text,
)
from services.portal.visit import PortalRequestContext

FILTER_NAMES_SHARED_WITH_CASE_LIST = ("from", "to", "by", "provider", "procedure", "unit")
FILTER_BY_TAB = {
    "all": {},
    **{state: {"state": state} for state in ("open", "satisfied", "dismissed", "unconsidered")},
    "overdue": {"overdue": "true"},
    "late": {"late": "true"},
}
"""The filter that each tab of the complaints page applies, by tab name."""
ROWS_PER_PAGE = 30


async def complaints_page(visit: PortalRequestContext) -> Response:
    if visit.request.method == "POST":
        return await handle_search(visit)
    query, search_text = visit.request.query_params, read_search_text(visit)
    shared = {name: query[name] for name in FILTER_NAMES_SHARED_WITH_CASE_LIST if query.get(name)}
    if not is_period_valid(shared):
        return visit.render_page("problem.html", 422, problem=visit.build_portal_error("register-wrong-period"))
    chosen = {name: query[name] for name in ("state", "late", "overdue") if query.get(name)}
    found, choices = await asyncio.gather(
        _fetch_page(visit, search_text, {**shared, **chosen, "cursor": query.get("cursor"), "limit": ROWS_PER_PAGE}),
        visit.api.read("/api/intake/v1/register/choices"),
    )
    return visit.render_page(
        "offices/register/complaints.html",
        found=found,
        sought=search_text,
        tabs=FILTER_BY_TAB,
        chosen=chosen,
        asked=shared,
        choices=choices,
        describe=lambda say: describe_filters(say, shared, choices, with_tabs=False),
    )


async def _fetch_page(
    visit: PortalRequestContext, search_text: str, filters: RegisterFilters
) -> ComplaintRegisterPage | RefusedSearch:
    if not search_text:
        return await visit.api.read("/api/intake/v1/register/complaints", **filters)
    search = visit.api.post("/api/intake/v1/register/complaints/searches", json=build_search(search_text, filters))
    return await empty_page_if_refused(visit, search)
