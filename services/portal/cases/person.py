"""Fetches what a case's page shows about the applicant and about the office."""

import asyncio
from typing import NamedTuple
from uuid import UUID

from services.portal.api_types import ApplicationResponse
from services.portal.cases.state import CaseState
from services.portal.outages import none_if_refused_or_down
from services.portal.visit import PortalRequestContext


class ApplicantAndOffice(NamedTuple):
    """`application` has the applicant's contacts, `history` their earlier cases, and `office` the provider's contacts.

    Each is None if the page does not show it, the user may not read it, or intake is down.
    """

    application: ApplicationResponse | None
    history: object
    office: object


async def fetch_applicant_and_office(
    visit: PortalRequestContext, application: UUID, state: CaseState, after: str | None, *, with_history: bool
) -> ApplicantAndOffice:
    if visit.roles == ["operator"]:
        return ApplicantAndOffice(None, None, None)
    details = visit.api.read(
        "/api/intake/v1/applications/{application}", application=application, after=after, progress="false"
    )
    return ApplicantAndOffice(
        *await asyncio.gather(
            none_if_refused_or_down(details),
            _fetch_history(visit, application, with_history),
            _fetch_office(visit, state),
        )
    )


async def _fetch_history(visit: PortalRequestContext, application: UUID, is_wanted: bool) -> object:
    if not (is_wanted and (visit.handles_cases or "auditor" in visit.roles)):
        return None
    return await none_if_refused_or_down(
        visit.api.read("/api/intake/v1/applications/{application}/history", application=application)
    )


async def _fetch_office(visit: PortalRequestContext, state: CaseState) -> object:
    """A refused case shows where to complain."""
    is_refused = state["status"]["code"] == "refused" if "status" in state else state.get("remedies")
    if not (visit.is_applicant or "head" in visit.roles or is_refused):
        return None
    office = state["provider"]["code"] if "status" in state else state["provider"]
    return await none_if_refused_or_down(visit.api.read("/api/intake/v1/offices/{office}/details", office=office))
