"""The page that shows the yearly budgets of the service providers that grant money."""

import asyncio
from typing import Any

from starlette.responses import Response

from services.portal.api_client import ApiError, none_if_forbidden_or_not_found
from services.portal.visit import PageRoute, PortalRequestContext

BUDGETS_API_PATH = "/api/commission/v1/budgets"
CALLS_FOR_APPLICATIONS_API_PATH = "/api/commission/v1/calls"


async def budgets_page(visit: PortalRequestContext) -> Response:
    """Show the budgets of all service providers for which the user works, or of the provider named in the URL."""
    code = visit.request.path_params.get("provider")
    providers: list[dict[str, Any]] = [
        p for p in await visit.api.get(BUDGETS_API_PATH) if code in (None, p["provider"])
    ]
    if code and not providers:
        raise ApiError(404, {})
    own = [provider for provider in providers if provider["provider"] in visit.provider_codes]
    lists = await asyncio.gather(*(visit.api.get(f"{BUDGETS_API_PATH}/{p['provider']}/commands") for p in own))
    commands = {provider["provider"]: offers for provider, offers in zip(own, lists, strict=True)}
    calls = [
        call
        for call in await none_if_forbidden_or_not_found(visit.api.get(CALLS_FOR_APPLICATIONS_API_PATH)) or ()
        if code in (None, call["provider"])
    ]
    return visit.render_page("payments/award/budgets.html", providers=providers, commands=commands, calls=calls)


ROUTES: tuple[PageRoute, ...] = (("/budgets", budgets_page, ()), ("/budgets/{provider}", budgets_page, ()))
