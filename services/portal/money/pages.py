"""Pages about benefit payments.

They show a service provider's recipients (payment due, payments stopped, or owing money back), its payment lists and
budgets, and one person's entitlement.
"""

import asyncio

from starlette.responses import Response

from services.portal.visit import PageRoute, PortalRequestContext

PAYMENTS_PATH = "/api/commission/v1/payments"
ENTITLEMENTS_PATH = "/api/commission/v1/entitlements"
ROWS_PER_PAGE = 25


async def payments_page(visit: PortalRequestContext) -> Response:
    query, path = visit.request.query_params, f"{PAYMENTS_PATH}/{visit.request.path_params['provider']}"
    part, after = query.get("part", ""), query.get("after")
    details, rows, commands = await asyncio.gather(
        visit.api.get(path, after=after),
        visit.api.get(f"{path}/entitlements", part=part, cursor=query.get("from"), limit=ROWS_PER_PAGE, after=after),
        visit.api.get(f"{path}/commands", after=after),
    )
    return visit.render_page(
        "money/payments.html", found=details, part=part, rows=rows["items"], next=rows["next"], commands=commands
    )


async def download_payment_list(visit: PortalRequestContext) -> Response:
    params = visit.request.path_params
    return await visit.proxy_file_download(f"{PAYMENTS_PATH}/{params['provider']}/pay-lists/{params['number']}")


async def benefit_entitlement_page(visit: PortalRequestContext) -> Response:
    path = f"{ENTITLEMENTS_PATH}/{visit.request.path_params['entitlement']}"
    details, commands = await asyncio.gather(visit.api.get(path), visit.api.get(f"{path}/commands"))
    return visit.render_page("money/entitlement.html", found=details, commands=commands)


ROUTES: tuple[PageRoute, ...] = (
    ("/payments/{provider}", payments_page, ()),
    ("/payments/{provider}/pay-lists/{number:int}.xlsx", download_payment_list, ()),
    ("/entitlements/{entitlement:uuid}", benefit_entitlement_page, ()),
)
