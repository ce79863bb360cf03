"""Fetches the commands of the resource that a portal page shows. Those of a case are in `cases/state.py`."""

from collections.abc import Awaitable
from typing import Final

from services.portal.api_client import ApiClient, ApiError
from services.portal.api_types import AvailableCommandResponse


def fetch_resource_commands(
    api: ApiClient, page_path: str, item: str | None
) -> Awaitable[list[AvailableCommandResponse]]:
    """`item` selects an item of a sitting's agenda."""
    match page_path.split("/")[1:]:
        case ["services", act, procedure]:
            return api.read("/api/intake/v1/procedures/{act}/{procedure}/commands", act=act, procedure=procedure)
        case ["drafts", draft]:
            return api.read("/api/intake/v1/drafts/{draft}/commands", draft=draft, members="project")
        case ["people"]:
            return api.read("/api/intake/v1/accounts/commands")
        case ["people", account]:
            return api.read("/api/intake/v1/accounts/{account}/commands", account=account)
        case ["bodies"]:
            return api.read("/api/commission/v1/bodies/commands")
        case ["bodies", body]:
            return api.read("/api/commission/v1/bodies/{body}/commands", body=body)
        case ["payments", provider]:
            return api.read("/api/commission/v1/payments/{provider}/commands", provider=provider)
        case ["benefit-reviews"]:
            return api.read("/api/commission/v1/benefit-reviews/commands")
        case ["budgets", provider]:
            return api.read("/api/commission/v1/budgets/{provider}/commands", provider=provider)
        case ["entitlements", entitlement]:
            return api.read("/api/commission/v1/entitlements/{entitlement}/commands", entitlement=entitlement)
        case ["confirmations", confirmation]:
            return api.read("/api/commission/v1/confirmations/{confirmation}/commands", confirmation=confirmation)
        case ["sittings", sitting]:
            return api.read("/api/commission/v1/sittings/{sitting}/commands", sitting=sitting, item=item)
        case ["evaluations"]:
            return api.read("/api/scoring/v1/evaluations/commands")
        case ["evaluations", evaluation]:
            return api.read("/api/scoring/v1/evaluations/{evaluation}/commands", evaluation=evaluation)
        case ["evaluations", evaluation, "organisations", number]:
            route: Final = "/api/scoring/v1/evaluations/{evaluation}/organisations/{bin}/commands"
            return api.read(route, evaluation=evaluation, bin=number)
    raise ApiError(404, {})
