"""The page on which a commission member reads the letters about sittings, whether or not they were also e-mailed."""

from starlette.responses import Response

from services.portal.visit import PageRoute, PortalRequestContext

LETTERS_PER_PAGE = 10


async def letters_page(visit: PortalRequestContext) -> Response:
    cursor = visit.request.query_params.get("from")
    found = await visit.api.read("/api/notification/v1/letters", cursor=cursor, limit=LETTERS_PER_PAGE)
    return visit.render_page("sittings/letters.html", letters=found["items"], next=found["next"])


ROUTES: tuple[PageRoute, ...] = (("/letters", letters_page, ()),)
