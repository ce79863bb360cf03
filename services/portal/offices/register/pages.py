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
from services.portal.offices.register.search import (
    RefusedSearch,
    RegisterFilters,
    build_search,
    empty_page_if_refused,
    handle_search,
    read_search_text,
)
from services.portal.visit import GET_AND_POST, PageRoute, PortalRequestContext
from shared.texts.pasted_numbers import keep_only_case_numbers

ROWS_PER_PAGE = 30
ROWS_PER_PRINT_REQUEST = 200
MAX_PRINTED_ROWS = 5_000
"""The most rows that the register's print view shows, about 250 sheets. A browser takes minutes to lay out more."""


async def register_page(visit: PortalRequestContext) -> Response:
    query = visit.request.query_params
    if visit.works_at_institute and not (visit.handles_cases or visit.can_audit):
        return visit.redirect("/examinations")
    if visit.request.method == "POST":
        number = (await visit.read_form()).get("number")
        return await (handle_search(visit) if number is None else _open_application_by_number(visit, number))
    if "number" in query:
        return await _open_application_by_number(visit, query["number"])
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
        is_printout=True,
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


async def _open_application_by_number(visit: PortalRequestContext, text: str) -> Response:
    """Redirect to the application whose number is in the text."""
    number = keep_only_case_numbers(text) or "-"
    matches = (await visit.api.read("/api/intake/v1/applications", number=number))["items"]
    if not matches:
        return visit.render_page("problem.html", 404, problem=visit.build_portal_error("no-such-case"))
    if len(matches) > 1:
        return visit.render_page("offices/register/several.html", matches=matches)
    return visit.redirect(f"/cases/{matches[0]['id']}")


ROUTES: tuple[PageRoute, ...] = (
    ("/cases", register_page, GET_AND_POST),
    ("/cases/complaints", complaints_page, GET_AND_POST),
    ("/cases/print", printed_register_page, ()),
    ("/cases/register.xlsx", download_register, ()),
)
