"""The operator's pages are needed most when a service is down: they show what the others say."""

from collections.abc import Awaitable
from typing import TypeVar

from services.portal.api_client import ApiError

T = TypeVar("T")


async def none_if_down(api_call: Awaitable[T]) -> T | None:
    """None: the service gave no answer, or failed."""
    try:
        return await api_call
    except ApiError as problem:
        if problem.status < 500:
            raise
        return None
