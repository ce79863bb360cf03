"""The URL prefix of the agencies' API, and the dependencies that identify the calling agency."""

from typing import Annotated

from fastapi import Depends, Request

from services.intake.agencies.agency.domain import Agency
from services.intake.agencies.agency.queries import find_agency
from services.intake.agencies.agency.refusals import AgencyLacksRight
from shared.identity.agencies import AgencyRight
from shared.identity.roles import Role
from shared.identity.tokens import Caller, TokenRevoked
from shared.web.access import allow_roles
from shared.web.command_execution import get_service_node

AgencyCaller = Annotated[Caller, Depends(allow_roles(Role.AGENCY))]


async def load_calling_agency(request: Request, caller: AgencyCaller) -> Agency:
    """Load the agency that the request's access token belongs to. Raise TokenRevoked if its access was ended.

    The agency is loaded for every request, so a change of its permissions takes effect before its token expires.
    """
    work = await get_service_node(request).begin_unit_of_work()
    agency = await find_agency(work, caller.agency.name) if caller.agency else None
    if agency is None or agency.is_ended:
        raise TokenRevoked
    return agency


CurrentAgency = Annotated[Agency, Depends(load_calling_agency)]


def require_agency_permission(agency: Agency, *rights: AgencyRight) -> None:
    """Raise AgencyLacksRight unless the agency has at least one of these permissions."""
    if not agency.has_right(*rights):
        raise AgencyLacksRight(rights=[right.value for right in rights])
