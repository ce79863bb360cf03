"""The explanation of a case's calculation, for its page and for the forms that decide it or object to a decision."""

from uuid import UUID

from services.portal.api_client import none_if_unavailable
from services.portal.cases.state import CaseState
from services.portal.visit import PortalRequestContext

DECIDING_COMMANDS = frozenset(
    {
        "grant-service",
        "grant-instead",
        "grant-departing",
        "refuse",
        "refuse-service",
        "refuse-instead",
        "refuse-departing",
        "intend-refusal",
        "intend-refusal-again",
        "intend-refusal-departing",
    }
)
REPLYING_COMMANDS = frozenset({"object", "waive-hearing"})


async def fetch_calculations(
    visit: PortalRequestContext, application: UUID | str, state: CaseState, command: str | None = None
) -> object:
    """`command` is the one whose form is open. A decision is made on today's answers, so its form shows those."""
    if not state.get("is_calculated") or command not in (None, *DECIDING_COMMANDS, *REPLYING_COMMANDS):
        return None
    return await none_if_unavailable(
        visit.api.read(
            "/api/commission/v1/applications/{application}/calculations",
            application=application,
            current=command in DECIDING_COMMANDS,
        )
    )
