"""The yearly statement, the entries behind each of its figures, and its workbook."""

import asyncio

from starlette.responses import Response

from services.portal.payments.pages import PAYMENTS_PATH, ROWS_PER_PAGE
from services.portal.visit import PageRoute, PortalRequestContext


def _get_statement_path(visit: PortalRequestContext) -> str:
    return f"{PAYMENTS_PATH}/{visit.request.path_params['provider']}/statement"


async def statement_page(visit: PortalRequestContext) -> Response:
    statement = await visit.api.get(_get_statement_path(visit), year=visit.request.query_params.get("year"))
    return visit.render_page("payments/statement.html", found=statement)


async def entries_page(visit: PortalRequestContext) -> Response:
    query, path = visit.request.query_params, _get_statement_path(visit)
    wanted = {name: query.get(name, "") for name in ("year", "procedure", "benefit", "month")}
    wanted["figure"] = query.get("figure") or "committed"
    statement, entries = await asyncio.gather(
        visit.api.get(path, year=wanted["year"]),
        visit.api.get(f"{path}/entries", **wanted, cursor=query.get("from"), limit=ROWS_PER_PAGE),
    )
    return visit.render_page("payments/entries.html", found=statement, entries=entries, wanted=wanted)


async def download_statement(visit: PortalRequestContext) -> Response:
    year = visit.request.query_params.get("year")
    return await visit.proxy_file_download(
        f"{_get_statement_path(visit)}.xlsx", params={"year": year} if year else None
    )


ROUTES: tuple[PageRoute, ...] = (
    ("/payments/{provider}/statement", statement_page, ()),
    ("/payments/{provider}/statement/entries", entries_page, ()),
    ("/payments/{provider}/statement.xlsx", download_statement, ()),
)
