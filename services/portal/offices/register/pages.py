"""The register of applications: a table with filters and a search, its printout and its export."""

import asyncio
from collections.abc import Mapping
from decimal import Decimal

from starlette.responses import Response

from services.portal.api_client import INTAKE_API_PATH
from services.portal.api_types import RegisterCounts, RegisterPage, RegisterRow
from services.portal.offices.register.complaints import complaints_page
from services.portal.offices.register.filters import (
    FILTER_BY_TAB,
    TAB_FILTER_NAMES,
    describe_filters,
    find_current_tab,
    is_period_valid,
    read_filters,
    read_first_position,
)
from services.portal.offices.register.search import RefusedSearch, RegisterFilters, build_search, empty_page_if_refused
from services.portal.visit import GET_AND_POST, PageRoute, PortalRequestContext

ROWS_PER_PAGE = 30
ROWS_PER_PRINT_REQUEST = 200
MAX_PRINTED_ROWS = 5_000
"""The most rows that the register's print view shows, about 250 sheets. A browser takes minutes to lay out more."""
SEARCH_TEXT_COOKIE = "sought"
"""Name of the encrypted cookie that holds the search text.

The text may name a person, so it is never put in a URL.
"""


async def register_page(visit: PortalRequestContext) -> Response:
    query = visit.request.query_params
    if visit.works_at_institute and not (visit.handles_cases or visit.can_audit):
        return visit.redirect("/examinations")
    if visit.request.method == "POST":
        return await handle_search(visit)
    if "number" in query:
        return await _open_application_by_number(visit, query["number"].strip())
    asked, search_text = read_filters(query), read_search_text(visit)
    has_valid_period = is_period_valid(asked)
    filters = asked if has_valid_period else {name: asked[name] for name in asked.keys() - {"from", "to"}}
    found, counts, choices = await asyncio.gather(
        _fetch_page(visit, search_text, {**filters, "cursor": query.get("cursor"), "limit": ROWS_PER_PAGE}),
        _fetch_counts_per_tab(visit, search_text, filters),
        visit.api.read("/api/intake/v1/register/choices", holder=filters.get("holder")),
    )
    if search_text and found["total"] == 1 and set(query) == {"search"}:
        return visit.redirect(f"/cases/{found['items'][0]['id']}")
    tab = find_current_tab(filters)
    return visit.render_page(
        "offices/register/register.html",
        200 if has_valid_period else 422,
        asked=asked,
        has_valid_period=has_valid_period,
        sought=search_text,
        found=found,
        first_position=read_first_position(query),
        counts=counts,
        choices=choices,
        tabs=FILTER_BY_TAB,
        tab=tab,
        describe=lambda say: describe_filters(say, filters, choices, with_tabs=not (tab and counts)),
    )


async def printed_register_page(visit: PortalRequestContext) -> Response:
    """Show all applications that match the filters on one page, laid out for printing in landscape."""
    filters, search_text = read_filters(visit.request.query_params), read_search_text(visit)
    if not is_period_valid(filters):
        return visit.render_page("problem.html", 422, problem=visit.build_portal_error("register-wrong-period"))
    asked = filters | ({"addresses": "true"} if visit.works_in_settlement else {})
    page, choices = await asyncio.gather(
        _fetch_page(visit, search_text, {**asked, "limit": 1}),
        visit.api.read("/api/intake/v1/register/choices", holder=filters.get("holder")),
    )
    if page["total"] > MAX_PRINTED_ROWS:
        return visit.render_page("problem.html", 422, problem=visit.build_portal_error("register-too-long"))
    rows: list[RegisterRow] = [*page["items"]]
    while cursor := page["next"]:
        page = await _fetch_page(visit, search_text, {**asked, "cursor": cursor, "limit": ROWS_PER_PRINT_REQUEST})
        rows += page["items"]
    return await asyncio.to_thread(  # Thousands of rows take long enough to hold up other requests.
        visit.render_page,
        "offices/register/print.html",
        rows=rows,
        granted=sum(Decimal(row["sum"] or 0) for row in rows),
        sought=search_text,
        choices=choices,
        describe=lambda say: describe_filters(say, filters, choices, with_tabs=True),
    )


async def download_register(visit: PortalRequestContext) -> Response:
    return await visit.proxy_file_download(
        f"{INTAKE_API_PATH}/register/export", params=read_filters(visit.request.query_params)
    )


def read_search_text(visit: PortalRequestContext) -> str:
    return visit.read_encrypted_cookie(SEARCH_TEXT_COOKIE) if "search" in visit.request.query_params else ""


async def _fetch_page(
    visit: PortalRequestContext, search_text: str, filters: RegisterFilters
) -> RegisterPage | RefusedSearch:
    if not search_text:
        return await visit.api.read("/api/intake/v1/register", after=visit.after, **filters)
    search = visit.api.post("/api/intake/v1/register/searches", json=build_search(search_text, filters))
    return await empty_page_if_refused(visit, search)


async def _fetch_counts_per_tab(
    visit: PortalRequestContext, search_text: str, filters: Mapping[str, str]
) -> RegisterCounts | None:
    """Fetch the number of cases on each tab. Return None during a search, because its results have no tabs."""
    if search_text:
        return None
    shared_filters = {name: value for name, value in filters.items() if name not in (*TAB_FILTER_NAMES, "sort")}
    return await visit.api.read("/api/intake/v1/register/counts", after=visit.after, **shared_filters)


async def handle_search(visit: PortalRequestContext) -> Response:
    """Redirect to the list of results, which leads on to the application if exactly one matches."""
    search_text = (await visit.read_form()).get("sought", "").strip()[:200]
    if not search_text:
        return visit.redirect(visit.request.url.path)
    visit.set_encrypted_cookie(SEARCH_TEXT_COOKIE, search_text)
    return visit.redirect(visit.request.url.path, search="1")


async def _open_application_by_number(visit: PortalRequestContext, number: str) -> Response:
    """Redirect to the application with this number, as printed on a receipt."""
    matches = (await visit.api.read("/api/intake/v1/applications", number=number or "-"))["items"]
    if not matches:
        return visit.render_page("problem.html", 404, problem=visit.build_portal_error("no-such-case"))
    return visit.redirect(f"/cases/{matches[0]['id']}")


ROUTES: tuple[PageRoute, ...] = (
    ("/cases", register_page, GET_AND_POST),
    ("/cases/complaints", complaints_page, ()),
    ("/cases/print", printed_register_page, ()),
    ("/cases/register.xlsx", download_register, ()),
)
