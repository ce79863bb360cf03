"""Pages about benefit payments.

They show a service provider's recipients (payment due, payments stopped, or owing money back), its payment lists and
budgets, one person's entitlement, the treasury's reports on a payment order, the commands that need approval by a second
official, and the head's review.
"""

import asyncio
from typing import Final

from starlette.responses import Response

from services.portal.api_client import JSON_MEDIA_TYPE, none_if_forbidden_or_not_found
from services.portal.api_types import PaymentsOverviewResponse, QueryValue
from services.portal.payments.benefit_reviews import benefit_reviews_page
from services.portal.visit import PageRoute, PortalRequestContext

PAYMENTS_PATH = "/api/commission/v1/payments"
ROWS_PER_PAGE = 25
RELOAD_SECONDS = 2


async def providers_page(visit: PortalRequestContext) -> Response:
    """Open the payments of the user's provider, or list the providers if there are several.

    The officials of an office that pays only grants start at their table.
    """
    payers = await visit.api.read("/api/commission/v1/payments", readable="true")
    if len(payers) == 1:
        pays_only_grants = visit.handles_cases and visit.lacks_feature("benefits") and not visit.lacks_feature("grants")
        return visit.redirect("/grants" if pays_only_grants else f"/payments/{payers[0]['provider']}")
    return visit.render_page("payments/providers.html", payers=payers)


async def payments_page(visit: PortalRequestContext) -> Response:
    """Show a provider's payments.

    A long pay list may take longer to reach the read model than the API waits for `after`. The page then leaves out the
    outdated sums and reloads itself. It names the URL to reload, because the script removes `after` from the address.
    """
    query, provider, read = visit.request.query_params, visit.request.path_params["provider"], visit.api.read
    part, after, path = query.get("part", ""), query.get("after"), f"{PAYMENTS_PATH}/{provider}"
    if part == "pay-lists":
        found = await read("/api/commission/v1/payments/{provider}", provider=provider)
        return visit.render_page("payments/pay_lists.html", found=found)
    if part and part not in (await read("/api/commission/v1/payments/{provider}", provider=provider))["counts"]:
        return visit.redirect(visit.request.url.path)
    entitlements: Final = "/api/commission/v1/payments/{provider}/entitlements"
    response, rows, commands, queue = await asyncio.gather(
        visit.api.send_request("GET", path, {"Accept": JSON_MEDIA_TYPE}, params={"after": after} if after else None),
        read(entitlements, provider=provider, part=part, cursor=query.get("from"), limit=ROWS_PER_PAGE, after=after),
        read("/api/commission/v1/payments/{provider}/commands", provider=provider, after=after),
        none_if_forbidden_or_not_found(read("/api/commission/v1/payments/{provider}/confirmations", provider=provider)),
    )
    overview: PaymentsOverviewResponse = response.json()
    is_outdated = "Reglament-Behind" in response.headers
    page = visit.render_page(
        "payments/payments.html",
        **await _fetch_contracts(visit, provider, overview),
        found=overview,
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


async def _fetch_contracts(
    visit: PortalRequestContext, provider: str, overview: PaymentsOverviewResponse
) -> dict[str, object]:
    """Return a page of each list of contracts that is not empty, by the name of its cursor in the URL."""
    route: Final = "/api/commission/v1/payments/{provider}/contracts"
    query = visit.request.query_params
    lists = (
        ("contracts", "false", overview.get("contracts")),
        ("ordered_contracts", "true", overview.get("ordered_contracts")),
    )
    reads = {
        name: visit.api.read(route, provider=provider, ordered=ordered, cursor=query.get(name), limit=ROWS_PER_PAGE)
        for name, ordered, count in lists
        if count
    }
    return dict(zip(reads, await asyncio.gather(*reads.values()), strict=True))


async def download_payment_list(visit: PortalRequestContext) -> Response:
    params = visit.request.path_params
    return await visit.proxy_file_download(f"{PAYMENTS_PATH}/{params['provider']}/pay-lists/{params['number']}")


async def benefit_entitlement_page(visit: PortalRequestContext) -> Response:
    read, entitlement = visit.api.read, visit.request.path_params["entitlement"]
    details, commands, reports = await asyncio.gather(
        read("/api/commission/v1/entitlements/{entitlement}", entitlement=entitlement),
        read("/api/commission/v1/entitlements/{entitlement}/commands", entitlement=entitlement),
        read("/api/commission/v1/entitlements/{entitlement}/outcomes", entitlement=entitlement),
    )
    return visit.render_page("payments/entitlement.html", found=details, commands=commands, reports=reports)


async def benefit_balance_page(visit: PortalRequestContext) -> Response:
    application = visit.request.path_params["application"]
    balance = await visit.api.read("/api/commission/v1/applications/{application}/balance", application=application)
    return visit.render_page("payments/balance.html", found=balance, application=application)


async def payment_order_page(visit: PortalRequestContext) -> Response:
    params = visit.request.path_params
    page: dict[str, QueryValue] = {"cursor": visit.request.query_params.get("from"), "limit": ROWS_PER_PAGE}
    if "application" in params:
        of_case: Final = "/api/commission/v1/orders/lists/{application}/outcomes"
        outcomes = await visit.api.read(of_case, application=params["application"], **page)
    else:
        of_pay_list: Final = "/api/commission/v1/orders/pay-lists/{provider}/{number}/outcomes"
        outcomes = await visit.api.read(of_pay_list, provider=params["provider"], number=params["number"], **page)
    return visit.render_page(
        "payments/order.html",
        found=outcomes,
        rows=outcomes["items"],
        application=params.get("application"),
        number=params.get("number"),
    )


async def confirmation_page(visit: PortalRequestContext) -> Response:
    confirmation, page = visit.request.path_params["confirmation"], visit.request.query_params.get("page")
    details, commands = await asyncio.gather(
        visit.api.read("/api/commission/v1/confirmations/{confirmation}", confirmation=confirmation, page=page),
        visit.api.read("/api/commission/v1/confirmations/{confirmation}/commands", confirmation=confirmation),
    )
    return visit.render_page("payments/confirmation.html", found=details, commands=commands)


async def payment_review_page(visit: PortalRequestContext) -> Response:
    provider = visit.request.path_params["provider"]
    review = await visit.api.read(
        "/api/commission/v1/payments/{provider}/review", provider=provider, page=visit.request.query_params.get("page")
    )
    return visit.render_page("payments/review.html", found=review, provider=provider)


ROUTES: tuple[PageRoute, ...] = (
    ("/payments", providers_page, ()),
    ("/payments/{provider}", payments_page, ()),
    ("/payments/{provider}/pay-lists/{number:number}.xlsx", download_payment_list, ()),
    ("/payments/{provider}/review", payment_review_page, ()),
    ("/orders/pay-lists/{provider}/{number:number}", payment_order_page, ()),
    ("/orders/lists/{application:uuid}", payment_order_page, ()),
    ("/benefit-reviews", benefit_reviews_page, ()),
    ("/confirmations/{confirmation:uuid}", confirmation_page, ()),
    ("/cases/{application:uuid}/balance", benefit_balance_page, ()),
    ("/entitlements/{entitlement:uuid}", benefit_entitlement_page, ()),
)
