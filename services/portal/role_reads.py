"""Reads that a page makes only for some roles. The API still checks access; the portal only saves useless requests."""

from collections.abc import Container, Coroutine

from services.portal.api_client import none_if_forbidden_or_not_found
from services.portal.visit import PortalRequestContext

SITTING_PARTICIPANT_ROLES = ("member", "chair", "secretary")
"""The roles that have tasks at sittings."""
PAYMENT_READER_ROLES = ("chancellery", "executor", "head", "auditor")
SITTING_READER_ROLES = (*PAYMENT_READER_ROLES, *SITTING_PARTICIPANT_ROLES)


async def fetch_if_role_allows[ResultT](
    visit: PortalRequestContext, roles: Container[str], read: Coroutine[object, None, ResultT]
) -> ResultT | None:
    """Return None if the user may not see the resource. Without one of the roles, the read is not even sent."""
    if not any(role in roles for role in visit.roles):
        read.close()
        return None
    return await none_if_forbidden_or_not_found(read)
