"""Evaluations: all of a year, and one with its sheet, its objections and what may be done now."""

import asyncio
from collections import Counter
from typing import Any, TypeVar

from starlette.responses import Response

from services.portal.api_client import ApiError, none_if_hidden
from services.portal.visit import Visit
from shared.texts.texts import load_display_names

SCORING_API = "/api/scoring/v1"
SHEET_FORMATS = ("pdf", "xlsx")
T = TypeVar("T")
BODIES_PER_PAGE = 12
"""On one page."""
MAX_INCOMPLETE_SHOWN = 4
"""Organisations that lack something are named on an evaluation's own page."""


async def fetch_sheet_titles(visit: Visit) -> dict[str, Any]:
    """What the parts of the sheet and their rows are called, officially and in short."""
    return {part["const"]: part for part in await visit.api.get(f"{SCORING_API}/parts")}


def paginate(visit: Visit, items: list[T], size: int) -> tuple[list[T], str | None]:
    """The page that is asked for, and where the next one begins."""
    offsets = {str(offset): offset for offset in range(0, len(items), size)}
    first = offsets.get(visit.request.query_params.get("from", ""), 0)
    return items[first : first + size], str(first + size) if first + size < len(items) else None


async def fetch_required_facts(visit: Visit, path: str) -> dict[str, Any]:
    """What is asked of every organisation of the evaluation there, and who has it."""
    return {required_fact["fact"]: required_fact for required_fact in await visit.api.get(f"{path}/facts")}


async def evaluations_page(visit: Visit) -> Response:
    """Those of one year, body by body, each with what it waits for; of the latest, unless another is asked for."""
    bodies = await visit.api.get(f"{SCORING_API}/bodies", fresh=bool(visit.flash_message))
    all_evaluations, commands, parts = await asyncio.gather(
        visit.api.get_all_pages(f"{SCORING_API}/evaluations"),
        visit.api.get(f"{SCORING_API}/evaluations/commands"),
        fetch_sheet_titles(visit),
    )
    query, years = visit.request.query_params, list(dict.fromkeys(str(item["period"]) for item in all_evaluations))
    year = query["year"] if query.get("year") in years else next(iter(years), None)
    all_evaluations = [item for item in all_evaluations if str(item["period"]) == year]
    counts = Counter(item["awaits"] for item in all_evaluations)
    awaits = query["awaits"] if query.get("awaits", "") in counts else ""
    rows, next_offset = paginate(visit, group_by_body(bodies, all_evaluations, awaits, visit.language), BODIES_PER_PAGE)
    tabs = [
        (code, name.render(visit.language, {}), counts[code]) for code, name in load_display_names("awaited").items()
    ]
    return visit.render_page(
        "evaluation/evaluations.html",
        year=year,
        years=years,
        awaits=awaits,
        tabs=[("", visit.word("all"), len(all_evaluations)), *tabs],
        commands=[c for c in commands if not c["item"]],
        renamings={c["item"]: c for c in commands if c["item"]},
        titles=parts,
        listed=rows,
        next=next_offset,
    )


def group_by_body(
    bodies: list[dict[str, Any]], year_evaluations: list[dict[str, Any]], awaits: str, language: str
) -> list[tuple[dict[str, Any], dict[str, Any]]]:
    """Bodies by name, each with its evaluations by part. `awaits`: only what waits for this."""
    by_body_id: dict[str, dict[str, Any]] = {}
    for item in year_evaluations:
        if awaits in ("", item["awaits"]):
            by_body_id.setdefault(item["body"], {})[item["part"]] = item
    ordered = sorted(bodies, key=lambda body: body["name"][language].casefold())
    return [(body, by_body_id.get(body["id"], {})) for body in ordered if body["id"] in by_body_id or not awaits]


async def evaluation_page(visit: Visit) -> Response:
    """What a reporter isn't shown of it is left out."""
    path = f"{SCORING_API}/evaluations/{visit.request.path_params['evaluation']}"
    incomplete = await visit.api.get(
        f"{path}/organisations", standing="missing", limit=MAX_INCOMPLETE_SHOWN, fresh=bool(visit.flash_message)
    )
    details, commands, figures, parts, required = await asyncio.gather(
        visit.api.get(path),
        visit.api.get(f"{path}/commands"),
        none_if_hidden(visit.api.get(f"{path}/sheet")),
        fetch_sheet_titles(visit),
        fetch_required_facts(visit, path),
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


async def download_sheet(visit: Visit) -> Response:
    """On paper: as it stands, a version that was approved, or with all other parts of the body's year."""
    params, number = visit.request.path_params, visit.request.query_params.get("number", "")
    if params["kind"] not in SHEET_FORMATS:
        raise ApiError(404, {})
    query = f"?lang={visit.language}" + (f"&number={number}" if number.isdecimal() else "")
    file_name = "whole-sheet" if "whole" in visit.request.query_params else "sheet"
    return await visit.proxy_file(
        f"{SCORING_API}/evaluations/{params['evaluation']}/{file_name}.{params['kind']}{query}"
    )
