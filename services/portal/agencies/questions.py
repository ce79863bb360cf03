"""Fetches a case's questions to outside agencies with their answers, for pages that do not load the application."""

from services.portal.api_client import none_if_forbidden_or_not_found
from services.portal.api_types import CaseQuestionsResponse
from services.portal.visit import PortalRequestContext


async def fetch_questions_to_agencies(
    visit: PortalRequestContext, application: str, *, is_wanted: bool = True
) -> CaseQuestionsResponse | None:
    """Return the case's questions to other agencies (`items`) and its `fee`. Return None if not wanted or not permitted."""
    if not is_wanted:
        return None
    questions = visit.api.read("/api/intake/v1/applications/{application}/questions", application=application)
    return await none_if_forbidden_or_not_found(questions)
