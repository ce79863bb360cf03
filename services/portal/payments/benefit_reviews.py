"""The benefits that need a review: their list, their number for the overview, and a case's causes."""

import asyncio
from uuid import UUID

from starlette.responses import Response

from services.portal.api_client import none_if_unavailable
from services.portal.outages import none_if_refused_or_down
from services.portal.visit import PortalRequestContext

REVIEWS_PER_PAGE = 25
REVIEWING_ROLES = frozenset({"head", "executor"})


async def benefit_reviews_page(visit: PortalRequestContext) -> Response:
    cursor = visit.request.query_params.get("from")
    page, commands = await asyncio.gather(
        visit.api.read("/api/commission/v1/benefit-reviews", cursor=cursor, limit=REVIEWS_PER_PAGE),
        visit.api.read("/api/commission/v1/benefit-reviews/commands"),
    )
    return visit.render_page("payments/benefit_reviews.html", rows=page["items"], next=page["next"], commands=commands)


async def count_benefit_reviews(visit: PortalRequestContext) -> int:
    if REVIEWING_ROLES.isdisjoint(visit.roles):
        return 0
    found = await none_if_refused_or_down(visit.api.read("/api/commission/v1/benefit-reviews/count"))
    return found["count"] if found else 0


async def fetch_benefit_review(visit: PortalRequestContext, application: UUID, *, is_reviewable: bool) -> object:
    if not (visit.is_official and is_reviewable):
        return None
    return await none_if_unavailable(
        visit.api.read("/api/commission/v1/applications/{application}/benefit-review", application=application)
    )
