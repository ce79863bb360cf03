"""The search that the office's register and the institute's register share."""

from collections.abc import Awaitable, Mapping
from typing import Never, TypedDict, TypeVar

from services.portal.api_client import ApiError
from services.portal.api_types import Problem
from services.portal.visit import PortalRequestContext

PageT = TypeVar("PageT")
RegisterFilters = Mapping[str, str | int | None]


class RefusedSearch(TypedDict):
    """An empty page, with the reason why the search text is invalid."""

    items: list[Never]
    next: None
    total: int
    problem: Problem


def build_search(search_text: str, filters: RegisterFilters) -> dict[str, object]:
    return {"sought": search_text, **{name: value for name, value in filters.items() if value}}


async def empty_page_if_refused(visit: PortalRequestContext, search: Awaitable[PageT]) -> PageT | RefusedSearch:
    try:
        return await search
    except ApiError as problem:
        if problem.status != 422:
            raise
        return {"items": [], "next": None, "total": 0, "problem": visit.describe_error(problem)}
