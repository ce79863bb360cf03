"""The page that shows one evaluation of a state body, with its scores, objections and available commands."""

import asyncio

from starlette.responses import Response

from services.portal.api_client import ApiError, encode_path_segment, none_if_forbidden_or_not_found
from services.portal.api_types import PathValue, SheetPartDropdownOption
from services.portal.visit import PortalRequestContext

SCORING_API_PATH = "/api/scoring/v1"
EVALUATION_SHEET_FILE_FORMATS = ("pdf", "xlsx")

MAX_INCOMPLETE_ORGANISATIONS_SHOWN = 4
"""How many organisations with missing data are named on the evaluation's page."""


async def fetch_evaluation_sheet_titles(visit: PortalRequestContext) -> dict[str, SheetPartDropdownOption]:
    """Fetch the official and the short titles of the evaluation sheet's parts and rows."""
    return {part["const"]: part for part in await visit.api.read("/api/scoring/v1/parts")}


def paginate[ItemT](visit: PortalRequestContext, items: list[ItemT], size: int) -> tuple[list[ItemT], str | None]:
    """Return the requested page of items and the offset of the next page, if there is one."""
    offsets = {str(offset): offset for offset in range(0, len(items), size)}
    first = offsets.get(visit.request.query_params.get("from", ""), 0)
    return items[first : first + size], str(first + size) if first + size < len(items) else None


async def fetch_data_required_for_evaluation(visit: PortalRequestContext, evaluation: PathValue) -> dict[str, object]:
    """Fetch the list of data items (facts) that every organisation in this evaluation must report, each with its
    source.
    """
    required = await visit.api.read("/api/scoring/v1/evaluations/{evaluation}/facts", evaluation=evaluation)
    return {required_fact["fact"]: required_fact for required_fact in required}


async def evaluation_page(visit: PortalRequestContext) -> Response:
    """Show one evaluation of a state body.

    Users who only report data for the evaluation may not read everything, such as the scores. Those sections of the
    page are left out for them.
    """
    read, evaluation = visit.api.read, visit.request.path_params["evaluation"]
    incomplete = await read(
        "/api/scoring/v1/evaluations/{evaluation}/organisations",
        evaluation=evaluation,
        standing="missing",
        limit=MAX_INCOMPLETE_ORGANISATIONS_SHOWN,
        fresh=bool(visit.flash_message),
    )
    details, commands, figures, parts, required = await asyncio.gather(
        read("/api/scoring/v1/evaluations/{evaluation}", evaluation=evaluation),
        read("/api/scoring/v1/evaluations/{evaluation}/commands", evaluation=evaluation),
        none_if_forbidden_or_not_found(read("/api/scoring/v1/evaluations/{evaluation}/sheet", evaluation=evaluation)),
        fetch_evaluation_sheet_titles(visit),
        fetch_data_required_for_evaluation(visit, evaluation),
    )
    return visit.render_page(
        "evaluation/evaluation.html",
        found=details,
        commands=[c for c in commands if not c["item"]],
        answers={c["item"]: c for c in commands if c["item"]},
        sheet=figures,
        part=parts[details["part"]],
        lacking=incomplete,
        asked=required,
    )


async def download_evaluation_sheet(visit: PortalRequestContext) -> Response:
    """Return an evaluation sheet as PDF or XLSX.

    It can be the current sheet, an approved version, or one file with all parts for that state body and year.
    """
    params, number = visit.request.path_params, visit.request.query_params.get("number", "")
    if params["kind"] not in EVALUATION_SHEET_FILE_FORMATS:
        raise ApiError(404, {})
    query = f"?lang={visit.language}" + (f"&number={number}" if number.isdecimal() else "")
    file_name = "whole-sheet" if "whole" in visit.request.query_params else "sheet"
    return await visit.proxy_file_download(
        f"{SCORING_API_PATH}/evaluations/{params['evaluation']}/{file_name}.{params['kind']}{query}"
    )


async def download_objection_scan(visit: PortalRequestContext) -> Response:
    params = visit.request.path_params
    digest = encode_path_segment(params["digest"])
    return await visit.proxy_file_download(f"{SCORING_API_PATH}/evaluations/{params['evaluation']}/documents/{digest}")
