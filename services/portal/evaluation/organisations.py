"""Pages that list the organisations in an evaluation with their missing data, and show all data reported about one
organisation.
"""

import asyncio

from starlette.responses import Response

from services.portal.evaluation.evaluations import (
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
    read, evaluation = visit.api.read, visit.request.path_params["evaluation"]
    filters = {"standing": standing, "row": query.get("row"), "named": query.get("named", "")}
    details, page, required, parts = await asyncio.gather(
        read("/api/scoring/v1/evaluations/{evaluation}", evaluation=evaluation),
        read(
            "/api/scoring/v1/evaluations/{evaluation}/organisations",
            evaluation=evaluation,
            **filters,
            limit=PAGE_SIZE_BY_ORGANISATION_FILTER[standing],
            cursor=query.get("from"),
        ),
        fetch_data_required_for_evaluation(visit, evaluation),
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
    read, evaluation = visit.api.read, params["evaluation"]
    number = params["bin"]
    details, organisation_data, commands, required = await asyncio.gather(
        read("/api/scoring/v1/evaluations/{evaluation}", evaluation=evaluation),
        read("/api/scoring/v1/evaluations/{evaluation}/organisations/{bin}", evaluation=evaluation, bin=number),
        read(
            "/api/scoring/v1/evaluations/{evaluation}/organisations/{bin}/commands", evaluation=evaluation, bin=number
        ),
        fetch_data_required_for_evaluation(visit, evaluation),
    )
    return visit.render_page(
        "evaluation/organisation.html",
        found=details,
        one=organisation_data,
        commands=[c for c in commands if not c["item"]],
        settle={c["item"]: c for c in commands if c["item"]},
        asked=required,
    )
