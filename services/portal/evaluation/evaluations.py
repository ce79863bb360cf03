"""Pages that list a year's evaluations of state bodies, and show one evaluation with its scores, objections and
available commands.
"""

import asyncio
from collections import Counter
from typing import Any, TypeVar

from starlette.responses import Response

from services.portal.api_client import ApiError, none_if_forbidden_or_not_found
from services.portal.visit import PortalRequestContext
from shared.texts.texts import load_display_names

SCORING_API_PATH = "/api/scoring/v1"
EVALUATION_SHEET_FILE_FORMATS = ("pdf", "xlsx")
ItemT = TypeVar("ItemT")
STATE_BODIES_PER_PAGE = 12

MAX_INCOMPLETE_ORGANISATIONS_SHOWN = 4
"""How many organisations with missing data are named on the evaluation's page."""


async def fetch_evaluation_sheet_titles(visit: PortalRequestContext) -> dict[str, Any]:
    """Fetch the official and the short titles of the evaluation sheet's parts and rows."""
    return {part["const"]: part for part in await visit.api.get(f"{SCORING_API_PATH}/parts")}


def paginate(visit: PortalRequestContext, items: list[ItemT], size: int) -> tuple[list[ItemT], str | None]:
    """Return the requested page of items and the offset of the next page, if there is one."""
    offsets = {str(offset): offset for offset in range(0, len(items), size)}
    first = offsets.get(visit.request.query_params.get("from", ""), 0)
    return items[first : first + size], str(first + size) if first + size < len(items) else None


async def fetch_data_required_for_evaluation(visit: PortalRequestContext, path: str) -> dict[str, Any]:
    """Fetch the list of data items (facts) that every organisation in this evaluation must report, each with its
    source.
    """
    return {required_fact["fact"]: required_fact for required_fact in await visit.api.get(f"{path}/facts")}


async def evaluations_page(visit: PortalRequestContext) -> Response:
    """List one year's evaluations by state body, each with its next step. The default is the latest year."""
    bodies = await visit.api.get(f"{SCORING_API_PATH}/bodies", fresh=bool(visit.flash_message))
    all_evaluations, commands, parts = await asyncio.gather(
        visit.api.get_all_pages(f"{SCORING_API_PATH}/evaluations"),
        visit.api.get(f"{SCORING_API_PATH}/evaluations/commands"),
        fetch_evaluation_sheet_titles(visit),
    )
    query, years = visit.request.query_params, list(dict.fromkeys(str(item["period"]) for item in all_evaluations))
    year = query["year"] if query.get("year") in years else next(iter(years), None)
    all_evaluations = [item for item in all_evaluations if str(item["period"]) == year]
    counts = Counter(item["awaits"] for item in all_evaluations)
    awaits = query["awaits"] if query.get("awaits", "") in counts else ""
    rows, next_offset = paginate(
        visit, group_evaluations_by_state_body(bodies, all_evaluations, awaits, visit.language), STATE_BODIES_PER_PAGE
    )
    tabs = [
        (code, name.render(visit.language, {}), counts[code]) for code, name in load_display_names("awaited").items()
    ]
    return visit.render_page(
        "evaluation/evaluations.html",
        year=year,
        years=years,
        awaits=awaits,
        tabs=[("", visit.translate("all"), len(all_evaluations)), *tabs],
        commands=[c for c in commands if not c["item"]],
        renamings={c["item"]: c for c in commands if c["item"]},
        titles=parts,
        listed=rows,
        next=next_offset,
    )


def group_evaluations_by_state_body(
    bodies: list[dict[str, Any]], year_evaluations: list[dict[str, Any]], awaits: str, language: str
) -> list[tuple[dict[str, Any], dict[str, Any]]]:
    """Return the state bodies sorted by name, each with its evaluations by part of the evaluation sheet.

    If `awaits` is given, keep only the evaluations that are waiting for that next step.
    """
    by_body_id: dict[str, dict[str, Any]] = {}
    for item in year_evaluations:
        if awaits in ("", item["awaits"]):
            by_body_id.setdefault(item["body"], {})[item["part"]] = item
    ordered = sorted(bodies, key=lambda body: body["name"][language].casefold())
    return [(body, by_body_id.get(body["id"], {})) for body in ordered if body["id"] in by_body_id or not awaits]


async def evaluation_page(visit: PortalRequestContext) -> Response:
    """Show one evaluation of a state body.

    Users who only report data for the evaluation may not read everything, such as the scores. Those sections of the
    page are left out for them.
    """
    path = f"{SCORING_API_PATH}/evaluations/{visit.request.path_params['evaluation']}"
    incomplete = await visit.api.get(
        f"{path}/organisations",
        standing="missing",
        limit=MAX_INCOMPLETE_ORGANISATIONS_SHOWN,
        fresh=bool(visit.flash_message),
    )
    details, commands, figures, parts, required = await asyncio.gather(
        visit.api.get(path),
        visit.api.get(f"{path}/commands"),
        none_if_forbidden_or_not_found(visit.api.get(f"{path}/sheet")),
        fetch_evaluation_sheet_titles(visit),
        fetch_data_required_for_evaluation(visit, path),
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
