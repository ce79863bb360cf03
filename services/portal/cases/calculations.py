"""The explanation of a case's calculation, for its page and for the forms that decide it or object to a decision."""

from uuid import UUID

from services.portal.api_client import none_if_unavailable
from services.portal.cases.state import CaseState
from services.portal.visit import PortalRequestContext
from shared.texts.commands import get_command_placement


async def fetch_calculations(
    visit: PortalRequestContext, application: UUID | str, state: CaseState, command: str | None = None
) -> object:
    """`command` is the one whose form is open."""
    evidence = get_command_placement(command).evidence if command else ("calculation",)
    if not state.get("is_calculated") or {"calculation", "current-calculation"}.isdisjoint(evidence):
        return None
    return await none_if_unavailable(
        visit.api.read(
            "/api/commission/v1/applications/{application}/calculations",
            application=application,
            current="current-calculation" in evidence,
        )
    )
