"""Lets a page work while a service is down, by showing the data of the other services."""

from collections.abc import Awaitable

from services.portal.api_client import ApiError, none_if_forbidden_or_not_found


async def none_if_service_down[ResultT](api_call: Awaitable[ResultT]) -> ResultT | None:
    """Await an API call. Return None if the service did not respond or failed with a 5xx status."""
    try:
        return await api_call
    except ApiError as problem:
        if problem.status < 500:
            raise
        return None


async def none_if_refused_or_down[ResultT](api_call: Awaitable[ResultT]) -> ResultT | None:
    """Await an optional part of a page. Return None if the user may not see it or its service is down."""
    return await none_if_service_down(none_if_forbidden_or_not_found(api_call))
