"""The page that compares approved evaluations: the scores of all state bodies over the years, or of one state body by
criterion.
"""

import asyncio
from collections.abc import Iterable, Mapping
from typing import NamedTuple

from starlette.responses import Response

from services.portal.api_client import ApiError
from services.portal.api_types import SheetPartDropdownOption, StateBodyRankingItem, YearlyEvaluationResult
from services.portal.evaluation.evaluations import fetch_evaluation_sheet_titles, paginate
from services.portal.visit import PortalRequestContext
from shared.texts.languages import Language

MAX_YEARS_COMPARED = 5
"""How many of the latest years are compared."""
ROWS_PER_PAGE = 16


class ScoreComparisonRow(NamedTuple):
    """One row of the table that compares evaluation scores over the years.

    - `points`: (score, maximum score) for each year.
    - `body`: the state body that the row links to, if any.
    - `place`: that state body's rank in the latest year.
    """

    title: str
    points: dict[int, tuple[int, int]]
    body: str | None = None
    place: int | None = None


async def evaluation_comparison_page(visit: PortalRequestContext) -> Response:
    """Unless the URL names a part, show the first that has approved results."""
    query, body = visit.request.query_params, visit.request.query_params.get("body")
    parts, bodies = await asyncio.gather(fetch_evaluation_sheet_titles(visit), visit.api.read("/api/scoring/v1/bodies"))
    names = {item["id"]: item["name"][visit.language] for item in bodies}
    if body and body not in names:
        raise ApiError(404, {})
    candidates = [query["part"]] if query.get("part") in parts else list(parts)
    for part in candidates:
        if lines := await _fetch_rows(visit, parts[part], body):
            break
    else:
        part = candidates[0]
    years = sorted({year for line in lines for year in line.points}, reverse=True)[:MAX_YEARS_COMPARED]
    lines, next_offset = paginate(visit, lines, ROWS_PER_PAGE)
    return visit.render_page(
        "evaluation/comparison.html",
        part=part,
        titles=parts,
        body=body,
        names=names,
        lines=lines,
        years=years,
        next=next_offset,
    )


async def _fetch_rows(
    visit: PortalRequestContext, part: SheetPartDropdownOption, body: str | None
) -> list[ScoreComparisonRow]:
    if not body:
        ranked = await visit.api.read("/api/scoring/v1/ranking", part=part["const"])
        return build_state_body_score_rows(ranked, visit.language)
    periods = await visit.api.read("/api/scoring/v1/comparison", part=part["const"], body=body)
    return build_criterion_rows(periods, visit.language, part["criteria"], visit.translate("in-all"))


def build_state_body_score_rows(ranked: list[StateBodyRankingItem], language: Language) -> list[ScoreComparisonRow]:
    """Build one table row per evaluated state body, in the API's ranking order: the highest score in the latest year
    comes first.
    """
    lines: dict[str, ScoreComparisonRow] = {}
    for item in ranked:
        place = item["place"] if item["period"] == ranked[0]["period"] else None
        line = lines.setdefault(item["body"], ScoreComparisonRow(item["name"][language], {}, item["body"], place))
        line.points[item["period"]] = item["total"], item["max"]
    return list(lines.values())


def build_criterion_rows(
    periods: Iterable[YearlyEvaluationResult], language: Language, short: Mapping[str, str], total: str
) -> list[ScoreComparisonRow]:
    """Build the rows that compare one state body's scores over the years: the total, then each criterion.

    A criterion may have different numbers in different editions of the regulation. It then gets one row for each
    number.
    """
    lines: dict[str, dict[int, tuple[int, int]]] = {}
    for period in periods:
        lines.setdefault(total, {})[period["period"]] = period["total"], period["max"]
        for row in period["rows"]:
            official = row["criterion"][language]
            title = f"{row['number']}. {short.get(official, official)}"
            lines.setdefault(title, {})[period["period"]] = row["points"], row["max"]
    return [ScoreComparisonRow(*line) for line in lines.items()]
