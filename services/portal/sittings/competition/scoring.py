"""The page on which a commission member scores the applications of a competition, one after another."""

from collections.abc import Mapping

from starlette.responses import Response

from services.portal.api_client import ApiError
from services.portal.api_types import Problem
from services.portal.cases.state import fetch_case_state
from services.portal.sittings.competition.points_form import OwnPointsForm, parse_points_from_form
from services.portal.sittings.page import SITTINGS_API_PATH
from services.portal.visit import PortalRequestContext


async def scoring_page(visit: PortalRequestContext) -> Response:
    """Show the scoring form for the application in the URL, or else for the first one that this member has not scored."""
    return await render_scoring_page(
        visit, str(visit.request.path_params["sitting"]), visit.request.query_params.get("item")
    )


async def render_scoring_page(
    visit: PortalRequestContext,
    sitting_id: str,
    application: str | None,
    typed: Mapping[str, str] | None = None,
    errors: Mapping[str, str] | None = None,
    problem: Problem | None = None,
    status: int = 200,
) -> Response:
    own = await visit.api.read("/api/commission/v1/sittings/{sitting}/points", sitting=sitting_id)
    chosen = next((item for item in own["items"] if item["application"] == application), None)
    item = chosen or next((item for item in own["items"] if item["is_awaited"]), None)
    recorded = {f"{item['application']}.{code}": n for code, n in (item["points"] or {}).items()} if item else {}
    is_readable = item and not item["is_recused"]  # a party to the case may not read it as an official
    return visit.render_page(
        "sittings/competition/scoring.html",
        status,
        own=own,
        item=item,
        state=await fetch_case_state(visit, item["application"]) if item and is_readable else None,
        sitting_url=f"/sittings/{sitting_id}",
        typed=typed or recorded,
        errors=errors or {},
        problem=problem,
        seal=visit.signer.sign(visit.account_id, {"sitting": sitting_id, "item": item and item["application"]}),
    )


async def submit_commission_member_points(
    visit: PortalRequestContext, form: OwnPointsForm, typed: Mapping[str, str]
) -> Response:
    """Record the commission member's points for one application, and go on to the next application."""
    sitting_id, application = form["sitting"], form["item"]
    path = f"{SITTINGS_API_PATH}/{sitting_id}"
    own = await visit.api.read("/api/commission/v1/sittings/{sitting}/points", sitting=sitting_id)
    points, errors = parse_points_from_form(visit, own["criteria"], typed, application)
    if errors:
        return await render_scoring_page(visit, sitting_id, application, typed, errors, status=422)
    try:
        await visit.api.send_command(
            "POST", f"{path}/items/{application}/points", typed.get("key", ""), json={"points": points}
        )
    except ApiError as refused:
        if refused.status == 401:
            raise
        problem = visit.describe_error(refused)
        return await render_scoring_page(visit, sitting_id, application, typed, None, problem, refused.status)
    message = visit.translate("own-points-recorded").format(sum(points.values()))
    return visit.redirect_with_message(message, f"/sittings/{sitting_id}/points")
