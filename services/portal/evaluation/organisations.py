"""Pages that list an evaluation's organisations with their missing data, and show everything reported about one."""

import asyncio
from typing import Any
from urllib.parse import quote

from starlette.responses import Response

from services.portal.evaluation.evaluations import SCORING_API, fetch_required_facts, fetch_sheet_titles
from services.portal.visit import Visit

PAGE_SIZE_BY_STANDING = {None: 30, "against": 30, "missing": 8}
"""Rows per page for each filter. Organisations with missing data get fewer, because every missing fact is listed."""


async def organisations_page(visit: Visit) -> Response:
    """List all organisations, those with missing facts, or those that lose points, optionally for one row of the
    sheet.
    """
    query = visit.request.query_params
    standing = query.get("standing") if query.get("standing") in PAGE_SIZE_BY_STANDING else None
    path = f"{SCORING_API}/evaluations/{visit.request.path_params['evaluation']}"
    filters: dict[str, Any] = {"standing": standing, "row": query.get("row"), "named": query.get("named", "")}
    details, page, required, parts = await asyncio.gather(
        visit.api.get(path),
        visit.api.get(
            f"{path}/organisations", **filters, limit=PAGE_SIZE_BY_STANDING[standing], cursor=query.get("from")
        ),
        fetch_required_facts(visit, path),
        fetch_sheet_titles(visit),
    )
    return visit.render_page(
        "evaluation/organisations.html",
        found=details,
        listed=page,
        asked=required,
        part=parts[details["part"]],
        **filters,
    )


async def organisation_page(visit: Visit) -> Response:
    params = visit.request.path_params
    path = f"{SCORING_API}/evaluations/{params['evaluation']}"
    organisation_path = f"{path}/organisations/{quote(params['bin'])}"
    details, organisation_data, commands, required = await asyncio.gather(
        visit.api.get(path),
        visit.api.get(organisation_path),
        visit.api.get(f"{organisation_path}/commands"),
        fetch_required_facts(visit, path),
    )
    return visit.render_page(
        "evaluation/organisation.html",
        found=details,
        one=organisation_data,
        commands=[c for c in commands if not c["item"]],
        settle={c["item"]: c for c in commands if c["item"]},
        asked=required,
    )
