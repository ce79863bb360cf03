"""Fetches the money of a contract in force for the case's page."""

from uuid import UUID

from services.portal.api_client import none_if_forbidden_or_not_found
from services.portal.visit import PortalRequestContext


async def fetch_contract_money(visit: PortalRequestContext, application: UUID, *, is_signed: bool) -> object:
    if not (visit.is_official and is_signed):
        return None
    return await none_if_forbidden_or_not_found(
        visit.api.read("/api/commission/v1/contracts/{application}/money", application=application)
    )
