"""Pages for a draft application. The applicant fills in its sections in any order, then reviews and signs it."""

import asyncio

from starlette.responses import Response

from services.portal.api_client import INTAKE_API_PATH, ApiError
from services.portal.visit import PageRoute, PortalRequestContext


async def draft_page(visit: PortalRequestContext) -> Response:
    """Show a draft. If it was already filed, redirect to the application, which has the same id."""
    read, draft = visit.api.read, visit.request.path_params["draft"]
    try:
        draft_data, commands, me, packages = await asyncio.gather(
            read("/api/intake/v1/drafts/{draft}", draft=draft),
            read("/api/intake/v1/drafts/{draft}/commands", draft=draft),
            read("/api/intake/v1/accounts/me"),
            read("/api/intake/v1/incomplete-packages/mine"),
        )
    except ApiError as problem:
        if problem.status != 404:
            raise
        return visit.redirect(f"/cases/{draft}", **visit.request.query_params)
    incomplete = [package for package in packages["items"] if package["draft"] == draft_data["id"]]
    return visit.render_page(
        "cases/draft.html", found=draft_data, me=me, incomplete=incomplete, commands={c["name"]: c for c in commands}
    )


async def download_draft_attachment(visit: PortalRequestContext) -> Response:
    params = visit.request.path_params
    return await visit.proxy_file_download(f"{INTAKE_API_PATH}/drafts/{params['draft']}/documents/{params['digest']}")


ROUTES: tuple[PageRoute, ...] = (
    ("/drafts/{draft:uuid}", draft_page, ()),
    ("/drafts/{draft:uuid}/documents/{digest}", download_draft_attachment, ()),
)
