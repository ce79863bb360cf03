"""The yearly statement, the entries behind each of its figures, and its workbook."""

import asyncio
from typing import Final

from starlette.responses import Response

from services.portal.api_types import YearlyStatement
from services.portal.payments.pages import PAYMENTS_PATH, ROWS_PER_PAGE
from services.portal.visit import PageRoute, PortalRequestContext


async def _fetch_statement(visit: PortalRequestContext) -> YearlyStatement:
    provider, year = visit.request.path_params["provider"], visit.request.query_params.get("year")
    return await visit.api.read("/api/commission/v1/payments/{provider}/statement", provider=provider, year=year)


async def statement_page(visit: PortalRequestContext) -> Response:
    return visit.render_page("payments/statement.html", found=await _fetch_statement(visit))


async def entries_page(visit: PortalRequestContext) -> Response:
    query, provider = visit.request.query_params, visit.request.path_params["provider"]
    route: Final = "/api/commission/v1/payments/{provider}/statement/entries"
    wanted = {name: query.get(name, "") for name in ("year", "procedure", "benefit", "month")}
    wanted["figure"] = query.get("figure") or "committed"
    statement, entries = await asyncio.gather(
        _fetch_statement(visit),
        visit.api.read(route, provider=provider, **wanted, cursor=query.get("from"), limit=ROWS_PER_PAGE),
    )
    return visit.render_page("payments/entries.html", found=statement, entries=entries, wanted=wanted)


async def download_statement(visit: PortalRequestContext) -> Response:
    provider, year = visit.request.path_params["provider"], visit.request.query_params.get("year")
    return await visit.proxy_file_download(
        f"{PAYMENTS_PATH}/{provider}/statement.xlsx", params={"year": year} if year else None
    )


ROUTES: tuple[PageRoute, ...] = (
    ("/payments/{provider}/statement", statement_page, ()),
    ("/payments/{provider}/statement/entries", entries_page, ()),
    ("/payments/{provider}/statement.xlsx", download_statement, ()),
)
