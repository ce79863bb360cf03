"""Pages that list the organisations in an evaluation with their missing data, and show all data reported about one
organisation.
"""

import asyncio
from typing import Any
from urllib.parse import quote

from starlette.responses import Response

from services.portal.evaluation.evaluations import (
    SCORING_API_PATH,
    fetch_data_required_for_evaluation,
    fetch_evaluation_sheet_titles,
)
from services.portal.visit import PortalRequestContext

PAGE_SIZE_BY_ORGANISATION_FILTER = {None: 30, "against": 30, "missing": 8}
"""How many organisations one page of an evaluation's list shows, for each filter.

The `missing` filter shows fewer, because it lists every missing data item under each organisation.
"""


async def organisations_page(visit: PortalRequestContext) -> Response:
    """List the organisations that a state body manages: all, those with missing data, or those that lower the body's score.

    The list can be limited to one row of the evaluation sheet.
    """
    query = visit.request.query_params
    standing = query.get("standing") if query.get("standing") in PAGE_SIZE_BY_ORGANISATION_FILTER else None
    path = f"{SCORING_API_PATH}/evaluations/{visit.request.path_params['evaluation']}"
    filters: dict[str, Any] = {"standing": standing, "row": query.get("row"), "named": query.get("named", "")}
    details, page, required, parts = await asyncio.gather(
        visit.api.get(path),
        visit.api.get(
            f"{path}/organisations",
            **filters,
            limit=PAGE_SIZE_BY_ORGANISATION_FILTER[standing],
            cursor=query.get("from"),
        ),
        fetch_data_required_for_evaluation(visit, path),
        fetch_evaluation_sheet_titles(visit),
    )
    return visit.render_page(
        "evaluation/organisations.html",
        found=details,
        listed=page,
        asked=required,
        part=parts[details["part"]],
        **filters,
    )


async def organisation_page(visit: PortalRequestContext) -> Response:
    params = visit.request.path_params
    path = f"{SCORING_API_PATH}/evaluations/{params['evaluation']}"
    organisation_path = f"{path}/organisations/{quote(params['bin'])}"
    details, organisation_data, commands, required = await asyncio.gather(
        visit.api.get(path),
        visit.api.get(organisation_path),
        visit.api.get(f"{organisation_path}/commands"),
        fetch_data_required_for_evaluation(visit, path),
    )
    return visit.render_page(
        "evaluation/organisation.html",
        found=details,
        one=organisation_data,
        commands=[c for c in commands if not c["item"]],
        settle={c["item"]: c for c in commands if c["item"]},
        asked=required,
    )
