"""Fetches a case's state and its available commands, for every page about a case."""

import asyncio
from collections.abc import Collection
from typing import Final

from services.portal.api_client import (
    CASE_HANDLING_SERVICES,
    none_if_forbidden_or_not_found,
    none_if_unavailable,
)
from services.portal.api_types import (
    ApplicationResponse,
    ApplicationStateForOfficialResponse,
    ApplicationStateResponse,
    AvailableCommandResponse,
    PathValue,
)
from services.portal.visit import PortalRequestContext

CaseState = ApplicationStateResponse | ApplicationStateForOfficialResponse | ApplicationResponse


async def fetch_case_state(visit: PortalRequestContext, application: PathValue, after: str | None = None) -> CaseState:
    """Fetch an application's state, from the applicants' API or the officials' API, depending on the user.

    Applicants use the cabinet (personal account) API, and the service provider's officials use the notification API.
    The fallback is the intake API, which commission members and experts may read.
    """
    read = visit.api.read
    if visit.is_applicant:
        own = read("/api/cabinet/v1/applications/{application}", application=application, after=after)
        if own_state := await none_if_forbidden_or_not_found(own):
            return own_state
    # This API refuses members and experts, and each refusal is written to the security log.
    if visit.is_official and not {*visit.roles} <= {"applicant", "member", "chair", "institute-expert"}:
        of_office = read("/api/notification/v1/applications/{application}", application=application, after=after)
        if office_state := await none_if_forbidden_or_not_found(of_office):
            return office_state
    return await read("/api/intake/v1/applications/{application}", application=application, after=after)


async def fetch_case_commands(
    visit: PortalRequestContext,
    application: PathValue,
    after: str | None = None,
    *,
    services: Collection[str] = CASE_HANDLING_SERVICES,
    name: str | None = None,
    is_first_view: bool = False,
) -> list[AvailableCommandResponse]:
    """Collect the commands that the user can run on a case. A command with a `caution` is marked as blocked."""
    route: Final = "/api/{service}/v1/applications/{application}/commands"
    part, conversation = ("due", "awaited") if is_first_view else (None, None)
    reads = [
        none_if_unavailable(
            visit.api.read(
                route,
                service=service,
                application=application,
                after=after,
                command=name,
                part=part,
                conversation=conversation,
            )
        )
        for service in services
    ]
    return [
        command | {"blocked": command["blocked"] or command["caution"]}
        for commands in await asyncio.gather(*reads)
        for command in commands or ()
    ]
