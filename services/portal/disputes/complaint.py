"""Gathers the data for the complaints section of a case's page."""

from collections.abc import Mapping, Sequence
from typing import Any

from services.portal.api_client import INTAKE_API_PATH, none_if_forbidden_or_not_found
from services.portal.visit import PortalRequestContext

Command = Mapping[str, Any]
COMPLAINT_COMMANDS = frozenset(
    {
        *("complain", "satisfy-complaint", "pass-complaint-on", "extend-complaint", "withdraw-complaint"),
        *("record-complaint-decision", "record-court-decision", "record-complaint-withdrawal"),
        "retract-complaint-decision",
    }
)
"""The commands that the case page shows in its complaints section instead of its general list of commands."""


async def fetch_complaints(
    visit: PortalRequestContext, application: Mapping[str, Any] | None, commands: Sequence[Command]
) -> dict[str, Any]:
    """Return the data for the complaints section of a case's page.

    `filed` lists the complaints with their commands, newest first. `filing` is the command that files a complaint, and
    `last_days` has the deadlines for filing one. The argument `application` is intake's response, which says whether
    there are any complaints to fetch.
    """
    summary, found = (application or {}).get("complaints") or {}, None
    if application and summary.get("registered"):
        path = f"{INTAKE_API_PATH}/applications/{application['id']}/complaints"
        found = await none_if_forbidden_or_not_found(visit.api.get(path))
    return {
        "filed": [
            {**complaint, "commands": [command for command in commands if command["item"] == complaint["id"]]}
            for complaint in reversed(found["items"] if found else ())
        ],
        "filing": next((c for c in commands if c["name"] == "complain" and not c["blocked"]), None),
        "last_days": summary.get("last_days", {}),
    }
