"""Public pages that verify a document, either by the code printed on it or by uploading its file."""

from collections.abc import Awaitable, Callable
from typing import TypeVar
from urllib.parse import quote

from starlette.datastructures import UploadFile
from starlette.responses import Response

from services.portal.api_client import INTAKE_API_PATH, ApiError
from services.portal.visit import PortalRequestContext

ResultT = TypeVar("ResultT")
DOCUMENT_ISSUING_SERVICES = ("commission", "intake", "notification", "expertise")


async def verify_document_page(visit: PortalRequestContext) -> Response:
    if (
        code := visit.request.query_params.get("code", "").strip().rpartition("/")[2]
    ):  # The visitor may type the whole printed URL.
        return visit.redirect(f"/papers/{quote(code, safe='')}")
    if visit.request.method != "POST":
        return visit.render_page("check.html")
    file = (await visit.request.form()).get("file")
    content = await file.read() if isinstance(file, UploadFile) else b""
    try:
        response = await visit.api.send_request(
            "POST", f"{INTAKE_API_PATH}/papers/checks", files={"file": ("paper.pdf", content)}
        )
    except ApiError as problem:
        details = (
            visit.build_portal_error("too-large-to-check") if problem.status == 413 else visit.describe_error(problem)
        )
        return visit.render_page("check.html", problem.status, problem=details)
    return visit.render_page("check.html", found=response.json()["found"])


async def document_by_verification_code_page(visit: PortalRequestContext) -> Response:
    """Show the current content of the document with this code, to compare with a printed copy."""
    code = visit.request.path_params["code"]
    try:
        document = await _fetch_document_from_issuing_service(code, visit.api.get)
    except ApiError as problem:
        details = visit.build_portal_error("no-such-paper") if problem.status == 404 else visit.describe_error(problem)
        return visit.render_page("check.html", problem.status, problem=details, code=code)
    return visit.render_page("paper.html", paper=document, code=code)


async def download_document_by_code(visit: PortalRequestContext) -> Response:
    return await _fetch_document_from_issuing_service(
        visit.request.path_params["code"], lambda at: visit.proxy_file_download(f"{at}/file")
    )


async def _fetch_document_from_issuing_service(code: str, fetch: Callable[[str], Awaitable[ResultT]]) -> ResultT:
    """Fetch a document by its verification code.

    Try each service in turn, because the code does not say which service issued it. Raises ApiError.
    """
    last_error = ApiError(404, {})
    for service in DOCUMENT_ISSUING_SERVICES:
        try:
            return await fetch(f"/api/{service}/v1/papers/codes/{quote(code, safe='')}")
        except ApiError as problem:
            last_error = problem if problem.status != 404 else last_error
    raise last_error
