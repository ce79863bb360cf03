"""The page on which an operator reads a procedure's sample contract and uploads the office's standard terms."""

from starlette.datastructures import UploadFile
from starlette.responses import Response

from services.portal.api_client import ApiError, encode_path_segment
from services.portal.visit import GET_AND_POST, PageRoute, PortalRequestContext


async def contract_text_page(visit: PortalRequestContext) -> Response:
    if visit.request.method != "POST":
        return await _render_page(visit)
    path = f"{_get_api_path(visit)}/standard-terms"
    async with visit.request.form() as form:
        key = str(form.get("key", ""))
        upload = form.get("file")
        content = await upload.read() if isinstance(upload, UploadFile) else b""
    try:
        if "remove" in form:
            await visit.api.send_command("POST", f"{path}/removal", key, json={})
        else:
            await visit.api.send_command("POST", path, key, files={"file": ("terms.pdf", content, "application/pdf")})
    except ApiError as problem:
        if problem.status == 401:
            raise
        return await _render_page(visit, problem)
    return visit.redirect_with_message(visit.translate("standard-terms-saved"), visit.request.url.path)


async def _render_page(visit: PortalRequestContext, problem: ApiError | None = None) -> Response:
    act = visit.request.path_params["act"]
    procedure = visit.request.path_params["procedure"]
    terms = await visit.api.read(
        "/api/commission/v1/procedures/{act}/{procedure}/standard-terms", act=act, procedure=procedure
    )
    return visit.render_page(
        "regulations/region/contract.html",
        problem.status if problem else 200,
        service=await visit.api.read("/api/intake/v1/procedures/{act}/{procedure}", act=act, procedure=procedure),
        terms=terms,
        problem=problem and visit.describe_error(problem),
    )


async def download_sample_contract(visit: PortalRequestContext) -> Response:
    return await visit.proxy_file_download(f"{_get_api_path(visit)}/sample-contract")


def _get_api_path(visit: PortalRequestContext) -> str:
    act, procedure = (encode_path_segment(visit.request.path_params[name]) for name in ("act", "procedure"))
    return f"/api/commission/v1/procedures/{act}/{procedure}"


ROUTES: tuple[PageRoute, ...] = (
    ("/acts/{act}/{procedure}/contract-text", contract_text_page, GET_AND_POST),
    ("/acts/{act}/{procedure}/contract-text/paper", download_sample_contract, ()),
)
