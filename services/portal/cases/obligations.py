"""Fetches a grant's obligations and demands for the case's page."""

from uuid import UUID

from services.portal.api_client import none_if_unavailable
from services.portal.cases.state import CaseState
from services.portal.visit import PortalRequestContext


async def fetch_obligations(visit: PortalRequestContext, application: UUID, state: CaseState) -> object:
    if not state.get("has_obligations"):
        return None
    return await none_if_unavailable(
        visit.api.read("/api/intake/v1/applications/{application}/obligations", application=application)
    )
