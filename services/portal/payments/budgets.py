"""The page that shows the yearly budgets of the service providers that grant money."""

import asyncio
from typing import Final

from starlette.responses import Response

from services.portal.api_client import ApiError, none_if_forbidden_or_not_found
from services.portal.visit import PageRoute, PortalRequestContext


async def budgets_page(visit: PortalRequestContext) -> Response:
    """Show the budgets of all service providers for which the user works, or of the provider named in the URL."""
    code = visit.request.path_params.get("provider")
    providers = [p for p in await visit.api.read("/api/commission/v1/budgets") if code in (None, p["provider"])]
    if code and not (providers or code in visit.provider_codes or "auditor" in visit.roles):
        raise ApiError(404, {})
    own = [provider for provider in providers if provider["provider"] in visit.provider_codes]
    route: Final = "/api/commission/v1/budgets/{provider}/commands"
    lists, all_calls = await asyncio.gather(
        asyncio.gather(*(visit.api.read(route, provider=provider["provider"]) for provider in own)),
        none_if_forbidden_or_not_found(visit.api.read("/api/commission/v1/calls")),
    )
    commands = {provider["provider"]: offers for provider, offers in zip(own, lists, strict=True)}
    calls = [call for call in all_calls or () if code in (None, call["provider"])]
    return visit.render_page("payments/award/budgets.html", providers=providers, commands=commands, calls=calls)


ROUTES: tuple[PageRoute, ...] = (("/budgets", budgets_page, ()), ("/budgets/{provider}", budgets_page, ()))
