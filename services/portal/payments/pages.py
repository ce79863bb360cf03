"""Pages about benefit payments.

They show a service provider's recipients (payment due, payments stopped, or owing money back), its payment lists and
budgets, one person's entitlement, the treasury's reports on a payment order, the commands that need approval by a second
official, and the head's review.
"""

import asyncio

from starlette.responses import Response

from services.portal.api_client import JSON_MEDIA_TYPE, none_if_forbidden_or_not_found
from services.portal.visit import PageRoute, PortalRequestContext

PAYMENTS_PATH = "/api/commission/v1/payments"
ENTITLEMENTS_PATH = "/api/commission/v1/entitlements"
CONFIRMATIONS_PATH = "/api/commission/v1/confirmations"
ORDERS_PATH = "/api/commission/v1/orders"
ROWS_PER_PAGE = 25
RELOAD_SECONDS = 2


async def payments_page(visit: PortalRequestContext) -> Response:
    """Show a provider's payments.

    A long pay list may take longer to reach the read model than the API waits for `after`. The page then leaves out the
    outdated sums and reloads itself. It names the URL to reload, because the script removes `after` from the address.
    """
    query, path = visit.request.query_params, f"{PAYMENTS_PATH}/{visit.request.path_params['provider']}"
    part, after = query.get("part", ""), query.get("after")
    details, rows, commands, queue = await asyncio.gather(
        visit.api.send_request("GET", path, {"Accept": JSON_MEDIA_TYPE}, params={"after": after} if after else None),
        visit.api.get(f"{path}/entitlements", part=part, cursor=query.get("from"), limit=ROWS_PER_PAGE, after=after),
        visit.api.get(f"{path}/commands", after=after),
        none_if_forbidden_or_not_found(visit.api.get(f"{path}/confirmations")),
    )
    is_outdated = "Reglament-Behind" in details.headers
    contracts = {
        name: await visit.api.get(f"{path}/contracts", ordered=ordered, cursor=query.get(name), limit=ROWS_PER_PAGE)
        for name, ordered in (("contracts", "false"), ("ordered_contracts", "true"))
        if details.json().get(name)
    }
    page = visit.render_page(
        "payments/payments.html",
        **contracts,
        found=details.json(),
        is_outdated=is_outdated,
        part=part,
        rows=rows["items"],
        next=rows["next"],
        commands=commands,
        queue=queue,
    )
    if is_outdated:
        page.headers["Refresh"] = f"{RELOAD_SECONDS}; url=?{query}"
    return page


async def download_payment_list(visit: PortalRequestContext) -> Response:
    params = visit.request.path_params
    return await visit.proxy_file_download(f"{PAYMENTS_PATH}/{params['provider']}/pay-lists/{params['number']}")


async def benefit_entitlement_page(visit: PortalRequestContext) -> Response:
    path = f"{ENTITLEMENTS_PATH}/{visit.request.path_params['entitlement']}"
    details, commands, reports = await asyncio.gather(
        visit.api.get(path), visit.api.get(f"{path}/commands"), visit.api.get(f"{path}/outcomes")
    )
    return visit.render_page("payments/entitlement.html", found=details, commands=commands, reports=reports)


async def payment_order_page(visit: PortalRequestContext) -> Response:
    params = visit.request.path_params
    order = (
        f"lists/{params['application']}"
        if "application" in params
        else "pay-lists/{provider}/{number}".format(**params)
    )
    cursor = visit.request.query_params.get("from")
    outcomes = await visit.api.get(f"{ORDERS_PATH}/{order}/outcomes", cursor=cursor, limit=ROWS_PER_PAGE)
    return visit.render_page(
        "payments/order.html",
        found=outcomes,
        rows=outcomes["items"],
        application=params.get("application"),
        number=params.get("number"),
    )


async def confirmation_page(visit: PortalRequestContext) -> Response:
    path = f"{CONFIRMATIONS_PATH}/{visit.request.path_params['confirmation']}"
    details, commands = await asyncio.gather(
        visit.api.get(path, page=visit.request.query_params.get("page")), visit.api.get(f"{path}/commands")
    )
    return visit.render_page("payments/confirmation.html", found=details, commands=commands)


async def payment_review_page(visit: PortalRequestContext) -> Response:
    provider = visit.request.path_params["provider"]
    review = await visit.api.get(f"{PAYMENTS_PATH}/{provider}/review", page=visit.request.query_params.get("page"))
    return visit.render_page("payments/review.html", found=review, provider=provider)


ROUTES: tuple[PageRoute, ...] = (
    ("/payments/{provider}", payments_page, ()),
    ("/payments/{provider}/pay-lists/{number:number}.xlsx", download_payment_list, ()),
    ("/payments/{provider}/review", payment_review_page, ()),
    ("/orders/pay-lists/{provider}/{number:number}", payment_order_page, ()),
    ("/orders/lists/{application:uuid}", payment_order_page, ()),
    ("/confirmations/{confirmation:uuid}", confirmation_page, ()),
    ("/entitlements/{entitlement:uuid}", benefit_entitlement_page, ()),
)
