"""The operator's pages for legal acts: publish an act from an archive file, announce calls for applications, and adapt
an act for a region.
"""

import asyncio
import base64
from typing import Final

from starlette.datastructures import FormData, UploadFile
from starlette.responses import Response

from services.portal.api_client import INTAKE_API_PATH, ApiError
from services.portal.api_types import LegalActValidationResponse
from services.portal.regulations.diagrams.changes import render_procedure_previews
from services.portal.visit import PortalRequestContext


async def legal_acts_page(visit: PortalRequestContext) -> Response:
    """List the legal acts, and handle the form that publishes an act from an uploaded archive file.

    The `check` button only validates the archive, and shows its diagrams.
    """
    if visit.request.method != "POST":
        return await _render_legal_acts_page(visit)
    async with visit.request.form() as form:
        key, only_check = str(form.get("key", "")), "check" in form
        archive = await _read_archive(form)
    file = None if archive is None else {"file": ("act.zip", archive, "application/zip")}
    try:
        if only_check:
            checked = await visit.api.post("/api/intake/v1/acts/checks", files=file)
            return await _render_act_preview(visit, checked, archive or b"")
        result = await visit.api.post("/api/intake/v1/acts", headers={"Idempotency-Key": key}, files=file)
    except ApiError as problem:
        if problem.status == 401:
            raise
        return await _render_legal_acts_page(visit, problem.status, problem=visit.describe_error(problem))
    return visit.redirect_with_message(visit.translate("act-published"), f"/acts/{result['act']}")


async def _read_archive(form: FormData) -> bytes | None:
    """Return the act's archive: either the uploaded file, or the copy that the preview page sends back in a hidden input."""
    if isinstance(upload := form.get("file"), UploadFile):
        return await upload.read()
    try:
        return base64.b64decode(str(form["checked"]), validate=True)
    except KeyError, ValueError:
        return None


async def _render_act_preview(
    visit: PortalRequestContext, checked: LegalActValidationResponse, archive: bytes
) -> Response:
    """Show what publishing an uploaded act would change. The form carries the same archive on to publishing."""
    return visit.render_page(
        "offices/operator/checked_act.html",
        checked=checked,
        previews=await render_procedure_previews(visit, checked["previews"]),
        archive=base64.b64encode(archive).decode(),
    )


async def _render_legal_acts_page(visit: PortalRequestContext, status: int = 200, **values: object) -> Response:
    listed = await visit.api.read("/api/intake/v1/acts", examples="true")
    acts = [act for act in listed if act["published"]]
    values["examples"] = [act for act in listed if act["example"] or act["template"]]
    return visit.render_page("offices/operator/acts.html", status, acts=acts, **values)


async def legal_act_page(visit: PortalRequestContext) -> Response:
    code = visit.request.path_params["act"]
    act_data = next(
        (candidate for candidate in await visit.api.read("/api/intake/v1/acts") if candidate["code"] == code), None
    )
    if act_data is None:
        raise ApiError(404, {})
    names = [procedure["code"].partition("/")[2] for procedure in act_data["procedures"]]
    commands_route: Final = "/api/intake/v1/procedures/{act}/{procedure}/commands"
    values_route: Final = "/api/intake/v1/procedures/{act}/{procedure}/values"
    is_in_use = act_data["archive"] or act_data["procedures"][0]["in_force"]
    provider = act_data["procedures"][0]["provider"]
    offices = await visit.api.read("/api/intake/v1/offices", provider=provider) if is_in_use else []
    commands, values = await asyncio.gather(
        asyncio.gather(*(visit.api.read(commands_route, act=code, procedure=name) for name in names)),
        asyncio.gather(*(visit.api.read(values_route, act=code, procedure=name) for name in names if is_in_use)),
    )
    return visit.render_page(
        "offices/operator/act.html",
        act=act_data,
        lacks_address=any(office["office"] == provider and not office["address"] for office in offices),
        procedures=list(zip(act_data["procedures"], commands, strict=True)),
        values_by_procedure={one["procedure"]: one for one in values},
    )


async def download_legal_act_archive(visit: PortalRequestContext) -> Response:
    return await visit.proxy_file_download(f"{INTAKE_API_PATH}/acts/{visit.request.path_params['act']}/archive")
