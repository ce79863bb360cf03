"""Fetches the selected cases with their commands."""

import asyncio
from collections.abc import Sequence

from services.portal.api_client import (
    CASE_HANDLING_SERVICES,
    MAX_ITEMS_PER_PAGE,
    ApiError,
    none_if_forbidden_or_not_found,
)
from services.portal.cases.state import CaseState, fetch_case_commands, fetch_case_state
from services.portal.offices.selection.actions import SelectedCase, select_commands_allowed_in_bulk
from services.portal.offices.selection.signing_table import COMMANDS_BY_TABLE
from services.portal.visit import PortalRequestContext

CASES_FETCHED_AT_ONCE = 3
"""How many selected cases are fetched concurrently. More would crowd out other users."""


async def fetch_selected_cases(visit: PortalRequestContext, ids: Sequence[str]) -> list[SelectedCase]:
    """Fetch the cases that the user may read. Raises ApiError if there is none."""
    cases: list[SelectedCase] = []
    for start in range(0, len(ids), CASES_FETCHED_AT_ONCE):
        batch = (_fetch_case(visit, application) for application in ids[start : start + CASES_FETCHED_AT_ONCE])
        cases += filter(None, await asyncio.gather(*batch))
    if not cases:
        raise ApiError(404, {})
    return cases


async def _fetch_case(visit: PortalRequestContext, application: str) -> SelectedCase | None:
    state = await none_if_forbidden_or_not_found(fetch_case_state(visit, application))
    if state is None:
        return None
    if "status" not in state:
        return await _fetch_examined_case(visit, application, state) if "institute-head" in visit.roles else None
    has_ended, name = bool(state.get("result")), state["applicant"]["name"]
    services = ("commission",) if state["status"]["code"] == "contract" else () if has_ended else CASE_HANDLING_SERVICES
    offers = await fetch_case_commands(visit, application, services=services)
    verdict = None
    if any(offer["name"] in COMMANDS_BY_TABLE["decide"] for offer in offers):
        read = visit.api.read("/api/commission/v1/applications/{application}/verdict", application=application)
        verdict = await none_if_forbidden_or_not_found(read)
    return SelectedCase(
        application,
        state["number"],
        name or visit.translate("applicant-erased"),
        state["status"]["title"],
        has_ended,
        select_commands_allowed_in_bulk(offers),
        {offer["name"]: offer for offer in sorted(offers, key=lambda offer: not offer["blocked"])},
        verdict,
        has_notice=bool(name) and any(message["event"] == "ApplicantNotified" for message in state.get("messages", ())),
    )


async def _fetch_examined_case(visit: PortalRequestContext, application: str, state: CaseState) -> SelectedCase:
    """Until a contract is open, the institute reads the application, but not the case's status."""
    offers = await fetch_case_commands(visit, application, services=["expertise"])
    name = state["applicant"]["name"] or visit.translate("applicant-erased")
    commands = select_commands_allowed_in_bulk(offers)
    return SelectedCase(application, state["number"], name, status="", has_ended=False, commands=commands)


async def fetch_cases_in_queue(visit: PortalRequestContext, kind: str) -> list[str]:
    """Return the cases in which the user has a task of this kind, also beyond the queue's first page."""
    queue = await visit.api.read("/api/notification/v1/work", limit=MAX_ITEMS_PER_PAGE, after=visit.after)
    own = (task for task in queue["items"] if task["kind"] == kind and visit.holds_role(task["role"], task["office"]))
    return list(dict.fromkeys(task["application"] for task in own))
