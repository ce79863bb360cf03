"""Public pages that verify a document, either by the code printed on it or by uploading its file."""

from collections.abc import Awaitable, Callable

from starlette.datastructures import UploadFile
from starlette.responses import Response

from services.portal.api_client import ApiError
from services.portal.visit import PortalRequestContext
from shared.texts.pasted_numbers import extract_document_code

DOCUMENT_ISSUING_SERVICES = ("commission", "intake", "notification", "expertise")
MAX_VERIFICATION_CODE_LENGTH = 100


async def verify_document_page(visit: PortalRequestContext) -> Response:
    """Verify a document by its code or its file. Both are posted, so that the code stays out of URLs."""
    if visit.request.method != "POST":
        return visit.render_page("cases/check.html")
    form = await visit.request.form()
    if "code" in form:
        code = extract_document_code(str(form["code"]))
        return await (_download_document if "download" in form else _show_document)(
            visit, code[:MAX_VERIFICATION_CODE_LENGTH]
        )
    file = form.get("file")
    content = await file.read() if isinstance(file, UploadFile) else b""
    try:
        checked = await visit.api.post("/api/intake/v1/papers/checks", files={"file": ("paper.pdf", content)})
    except ApiError as problem:
        details = (
            visit.build_portal_error("too-large-to-check") if problem.status == 413 else visit.describe_error(problem)
        )
        return visit.render_page("cases/check.html", problem.status, problem=details)
    return visit.render_page("cases/check.html", found=checked["found"])


async def document_by_verification_code_page(visit: PortalRequestContext) -> Response:
    """Show or download the document whose verification code is in the URL path. Earlier releases printed such links."""
    code = visit.request.path_params["code"]
    open_document = _download_document if code.endswith("/file") else _show_document
    return await open_document(visit, code.removesuffix("/file")[:MAX_VERIFICATION_CODE_LENGTH])


async def _show_document(visit: PortalRequestContext, code: str) -> Response:
    """Show the current content of the document with this verification code, so that the user can compare it with a printout."""
    try:
        paper = await _fetch_from_issuing_service(
            lambda service: visit.api.post(
                "/api/{service}/v1/papers/codes/searches", service=service, json={"code": code}
            )
        )
    except ApiError as problem:
        details = visit.build_portal_error("no-such-paper") if problem.status == 404 else visit.describe_error(problem)
        return visit.render_page("cases/check.html", problem.status, problem=details, code=code)
    return visit.render_page("cases/paper.html", paper=paper, code=code)


async def _download_document(visit: PortalRequestContext, code: str) -> Response:
    return await _fetch_from_issuing_service(
        lambda service: visit.proxy_file_download(
            f"/api/{service}/v1/papers/codes/downloads", "POST", json={"code": code}
        )
    )


async def _fetch_from_issuing_service[ResultT](fetch: Callable[[str], Awaitable[ResultT]]) -> ResultT:
    """Call `fetch` with each service's name until one succeeds, and return that result.

    A verification code does not say which service issued the document. Raises ApiError if no service has it.
    """
    last_error = ApiError(404, {})
    for service in DOCUMENT_ISSUING_SERVICES:
        try:
            return await fetch(service)
        except ApiError as problem:
            last_error = problem if problem.status != 404 else last_error
    raise last_error
