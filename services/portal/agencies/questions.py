"""Fetches a case's questions to outside agencies with their answers, for pages that do not load the application."""

from typing import Any

from services.portal.api_client import INTAKE_API_PATH, none_if_forbidden_or_not_found
from services.portal.visit import PortalRequestContext

COMMANDS_SHOWING_AGENCY_ANSWERS = frozenset({"admit", "refuse", "grant-service", "refuse-service", "ask-question"})


async def fetch_questions_to_agencies(visit: PortalRequestContext, application: str, *, is_wanted: bool = True) -> Any:
    """Return the case's questions to other agencies (`items`) and its `fee`. Return None if not wanted or not permitted."""
    if not is_wanted:
        return None
    path = f"{INTAKE_API_PATH}/applications/{application}/questions"
    return await none_if_forbidden_or_not_found(visit.api.get(path))
