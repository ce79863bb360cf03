"""Pages for a draft application. The applicant fills in its sections in any order, then reviews and signs it."""

import asyncio

from starlette.responses import Response

from services.portal.api_client import INTAKE_API_PATH, ApiError
from services.portal.cases.incomplete.pages import INCOMPLETE_APPLICATIONS_API_PATH
from services.portal.identity.account import MY_ACCOUNT_PATH
from services.portal.visit import PageRoute, PortalRequestContext


async def draft_page(visit: PortalRequestContext) -> Response:
    """Show a draft. If it was already filed, redirect to the application, which has the same id."""
    path = _draft_api_path(visit)
    try:
        draft_data, commands, me, packages = await asyncio.gather(
            *map(visit.api.get, (path, f"{path}/commands", MY_ACCOUNT_PATH, f"{INCOMPLETE_APPLICATIONS_API_PATH}/mine"))
        )
    except ApiError as problem:
        if problem.status != 404:
            raise
        return visit.redirect(f"/cases/{visit.request.path_params['draft']}", **visit.request.query_params)
    incomplete = [package for package in packages["items"] if package["draft"] == draft_data["id"]]
    return visit.render_page(
        "cases/draft.html", found=draft_data, me=me, incomplete=incomplete, commands={c["name"]: c for c in commands}
    )


async def download_draft_attachment(visit: PortalRequestContext) -> Response:
    return await visit.proxy_file_download(f"{_draft_api_path(visit)}/documents/{visit.request.path_params['digest']}")


ROUTES: tuple[PageRoute, ...] = (
    ("/drafts/{draft:uuid}", draft_page, ()),
    ("/drafts/{draft:uuid}/documents/{digest}", download_draft_attachment, ()),
)


def _draft_api_path(visit: PortalRequestContext) -> str:
    return f"{INTAKE_API_PATH}/drafts/{visit.request.path_params['draft']}"
