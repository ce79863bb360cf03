"""The pages about applications that were turned away because documents were missing: the list, and one entry's details."""

from starlette.responses import Response

from services.portal.api_client import INTAKE_API_PATH, ApiError
from services.portal.visit import GET_AND_POST, PageRoute, PortalRequestContext
from shared.texts.pasted import remove_separators_from_pasted_number


async def incomplete_packages_page(visit: PortalRequestContext) -> Response:
    """List the applications that the office turned away for missing documents, either all or those of one person.

    The search form uses POST, so that the person's identification number never appears in a URL.
    """
    if visit.request.method != "POST":
        found = await visit.api.read(
            "/api/intake/v1/incomplete-packages", cursor=visit.request.query_params.get("from")
        )
        return visit.render_page("cases/incomplete/list.html", found=found, sought="", is_wrong=False)
    async with visit.request.form() as form:
        sought, cursor = (
            remove_separators_from_pasted_number(str(form.get("number", ""))),
            str(form.get("cursor", "")) or None,
        )
    try:
        search = {"number": sought, "cursor": cursor}
        found = await visit.api.post("/api/intake/v1/incomplete-packages/searches", json=search)
    except ApiError as problem:
        if problem.status != 422:
            raise
        return visit.render_page("cases/incomplete/list.html", 422, found=None, sought=sought, is_wrong=True)
    return visit.render_page("cases/incomplete/list.html", found=found, sought=sought, is_wrong=False)


async def incomplete_package_page(visit: PortalRequestContext) -> Response:
    package = await visit.api.read(
        "/api/intake/v1/incomplete-packages/{package}", package=visit.request.path_params["package"]
    )
    return visit.render_page("cases/incomplete/package.html", package=package)


async def download_missing_documents_list(visit: PortalRequestContext) -> Response:
    return await visit.proxy_file_download(
        f"{INTAKE_API_PATH}/incomplete-packages/{visit.request.path_params['package']}/paper"
    )


ROUTES: tuple[PageRoute, ...] = (
    ("/incomplete", incomplete_packages_page, GET_AND_POST),
    ("/incomplete/{package:uuid}", incomplete_package_page, ()),
    ("/incomplete/{package:uuid}/paper", download_missing_documents_list, ()),
)
