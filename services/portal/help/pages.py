"""The pages of the users' guides. They need no login, and also open while the API is down."""

from starlette.requests import Request
from starlette.responses import FileResponse, Response
from starlette.routing import Route

from services.portal.api_client import ApiError
from services.portal.help.loading import GUIDE_LANGUAGES, GUIDE_NAMES, GUIDES_DIR, load_guide
from services.portal.visit import PageRoute, PortalRequestContext

PICTURE_HEADERS = {"Cache-Control": "public, max-age=86400", "X-Content-Type-Options": "nosniff"}


async def help_page(visit: PortalRequestContext) -> Response:
    """List the guides in the user's language, or in both languages for a reader of English."""
    languages = [visit.language] if visit.language in GUIDE_LANGUAGES else GUIDE_LANGUAGES
    guides = {language: {name: load_guide(language, name) for name in GUIDE_NAMES} for language in languages}
    return visit.render_page("help/guides.html", guides=guides)


async def redirect_to_help_page(visit: PortalRequestContext) -> Response:
    """Lead a reader who has shortened a guide's URL to the list of guides."""
    return visit.redirect("/help")


async def guide_page(visit: PortalRequestContext) -> Response:
    """Show a user guide in the language named in its URL. Switching the portal's language redirects to the other version."""
    language, name = visit.request.path_params["language"], visit.request.path_params["guide"]
    if language not in GUIDE_LANGUAGES or name not in GUIDE_NAMES:
        raise ApiError(404, {})
    chosen = visit.request.query_params.get("lang")
    if chosen in GUIDE_LANGUAGES and chosen != language:
        return visit.redirect(f"/help/{chosen}/{name}")
    return visit.render_page("help/guide.html", guide=load_guide(language, name), guide_language=language)


def serve_picture(request: Request) -> Response:
    pictures = {f"/help/{file.parent.name}/{file.name}": file for file in GUIDES_DIR.glob("*/*.webp")}
    if file := pictures.get(request.url.path):
        return FileResponse(file, headers=PICTURE_HEADERS, media_type="image/webp")
    return Response(status_code=404)


PICTURE_ROUTE = Route("/help/{language}/{picture}.webp", serve_picture)
ROUTES: tuple[PageRoute, ...] = (
    ("/help", help_page, ()),
    ("/help/", redirect_to_help_page, ()),
    ("/help/{language}", redirect_to_help_page, ()),
    ("/help/{language}/", redirect_to_help_page, ()),
    ("/help/{language}/{guide}", guide_page, ()),
)
