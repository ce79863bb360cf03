"""Leads to the form of a complaint while a case's page is down."""

from services.portal.cases.state import fetch_case_commands
from services.portal.outages import none_if_refused_or_down
from services.portal.visit import PortalRequestContext

COMPLAINT_COMMANDS = ("complain", "register-complaint")
"""Intake takes these while any other service is down, so their forms must not need another one."""


async def fetch_links_to_complain(visit: PortalRequestContext) -> dict[str, str]:
    """Return the links, by their titles, that lead from a page which has failed to the form of a complaint."""
    if visit.request.url.path == "/" and visit.is_applicant:
        own = await none_if_refused_or_down(visit.api.read("/api/intake/v1/accounts/me/applications"))
        return {case["number"]: f"/cases/{case['id']}" for case in own or ()}
    application = visit.request.path_params.get("application")
    if not (application and visit.request.url.path == f"/cases/{application}"):
        return {}
    commands = await none_if_refused_or_down(fetch_case_commands(visit, application, services=["intake"]))
    return {
        command["title"]: f"/cases/{application}/{command['name']}"
        for command in commands or ()
        if command["name"] in COMPLAINT_COMMANDS and not command["blocked"]
    }
