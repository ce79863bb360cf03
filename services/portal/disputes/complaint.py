"""Gathers the data for the complaints section of a case's page."""

from collections.abc import Mapping, Sequence
from typing import NamedTuple

from services.portal.api_client import none_if_forbidden_or_not_found
from services.portal.api_types import ApplicationResponse, AvailableCommandResponse, UnregisteredComplaintResponse
from services.portal.visit import PortalRequestContext


class CaseComplaints(NamedTuple):
    """`filed` lists the complaints with their commands, newest first.

    `filing` is the command that files a complaint, and `last_days` has the deadlines for filing one.
    """

    filed: list[Mapping[str, object]]
    unregistered: list[UnregisteredComplaintResponse]
    filing: AvailableCommandResponse | None
    last_days: Mapping[str, str]


async def fetch_complaints(
    visit: PortalRequestContext, application: ApplicationResponse | None, commands: Sequence[AvailableCommandResponse]
) -> CaseComplaints:
    """`application` says whether there are any complaints to fetch."""
    summary, found = application["complaints"] if application else None, None
    if application and summary and (summary["registered"] or summary["unregistered"]):
        found = await none_if_forbidden_or_not_found(
            visit.api.read("/api/intake/v1/applications/{application}/complaints", application=application["id"])
        )
    return CaseComplaints(
        filed=[
            {**complaint, "commands": [command for command in commands if command["item"] == complaint["id"]]}
            for complaint in reversed(found["items"] if found else [])
        ],
        unregistered=found["unregistered"] if found else [],
        filing=next((c for c in commands if c["name"] == "complain" and not c["blocked"]), None),
        last_days=summary["last_days"] if summary else {},
    )
