"""Fetches the merits of cases for the forms that admit, score or sign them. A form works on while commission is down."""

from collections.abc import Mapping, Sequence

from services.portal.api_client import none_if_unavailable
from services.portal.api_types import MeritsResponse, PathValue
from services.portal.outages import none_if_service_down
from services.portal.role_reads import PAYMENT_READER_ROLES, SITTING_READER_ROLES, fetch_if_role_allows
from services.portal.visit import PortalRequestContext
from shared.texts.commands import get_command_placement

MERITS_READER_ROLES = (*SITTING_READER_ROLES, "institute-head")


async def fetch_merits(visit: PortalRequestContext, application: PathValue, command: str) -> MeritsResponse | None:
    if "merits" not in get_command_placement(command).evidence or set(visit.roles).isdisjoint(MERITS_READER_ROLES):
        return None
    read = visit.api.read("/api/commission/v1/applications/{application}/merits", application=application)
    return await none_if_service_down(none_if_unavailable(read))


async def fetch_merits_of_cases(visit: PortalRequestContext, ids: Sequence[str]) -> Mapping[str, MeritsResponse]:
    read = visit.api.read("/api/commission/v1/merits", application=ids)
    return await none_if_service_down(fetch_if_role_allows(visit, PAYMENT_READER_ROLES, read)) or {}
