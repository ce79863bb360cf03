"""The page on which a commission member scores the applications of a competition, one after another."""

from collections.abc import Mapping, Sequence
from functools import partial

from starlette.responses import Response

from services.portal.api_client import ApiError
from services.portal.api_types import CaseConclusionResponse, OwnPointsItemResponse, OwnPointsResponse, Problem
from services.portal.cases.examination import CaseExpertise, fetch_conclusions
from services.portal.cases.state import fetch_case_state
from services.portal.demonstration.access import find_secretary_of_story
from services.portal.outages import none_if_service_down
from services.portal.sittings.competition.points_form import OwnPointsForm, parse_points_from_form
from services.portal.sittings.page import SITTINGS_API_PATH
from services.portal.stale_forms import HTTP_STATUS_OF_STALE_FORM, describe_change, find_changed_texts, merge_texts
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
    *,
    shown: Mapping[str, str] | None = None,
) -> Response:
    own = await visit.api.read("/api/commission/v1/sittings/{sitting}/points", sitting=sitting_id)
    chosen = next((item for item in own["items"] if item["application"] == application), None)
    item = chosen or next((item for item in own["items"] if item["is_awaited"]), None)
    recorded = _list_recorded_points(own, item["application"]) if item else {}
    changed = find_changed_texts(shown, recorded, typed) if chosen and typed and shown is not None else []
    titles = {f"{application}.{criterion['code']}": criterion["title"] for criterion in own["criteria"]}
    visit.form_changes = [describe_change(visit, change, titles[change.name]) for change in changed]
    seal = {"sitting": sitting_id, "item": item and item["application"], "shown": recorded}
    is_readable = item and not item["is_recused"]  # a party to the case may not read it as an official
    return visit.render_page(
        "sittings/competition/scoring.html",
        status,
        own=own,
        item=item,
        state=await fetch_case_state(visit, item["application"]) if item and is_readable else None,
        expertise=CaseExpertise(None, await _fetch_conclusions_of_item(visit, item) if item and is_readable else []),
        sitting_url=f"/sittings/{sitting_id}",
        demo_secretary=await find_secretary_of_story(visit) if own["is_open"] and not item else None,
        typed=merge_texts(typed or recorded, changed),
        errors=errors or {},
        problem=problem,
        seal=visit.signer.sign(visit.account_id, seal),
    )


async def _fetch_conclusions_of_item(
    visit: PortalRequestContext, item: OwnPointsItemResponse
) -> Sequence[CaseConclusionResponse]:
    if item["merits"]["recommended"] is None:
        return []
    return await none_if_service_down(fetch_conclusions(visit, item["application"])) or []


def _list_recorded_points(own: OwnPointsResponse, application: str) -> dict[str, str]:
    points = next((item["points"] for item in own["items"] if item["application"] == application), None)
    return {f"{application}.{code}": str(given) for code, given in (points or {}).items()}


async def submit_commission_member_points(
    visit: PortalRequestContext, form: OwnPointsForm, typed: Mapping[str, str]
) -> Response:
    """Record the commission member's points for one application, and go on to the next application."""
    sitting_id, application = form["sitting"], form["item"]
    path = f"{SITTINGS_API_PATH}/{sitting_id}/items/{application}/points"
    own = await visit.api.read("/api/commission/v1/sittings/{sitting}/points", sitting=sitting_id)
    points, errors = parse_points_from_form(visit, own["criteria"], typed, application)
    render_again = partial(render_scoring_page, visit, sitting_id, application, typed, shown=form.get("shown"))
    if errors:
        return await render_again(errors, status=422)
    is_stale = bool(find_changed_texts(form.get("shown", {}), _list_recorded_points(own, application), typed))
    try:
        await visit.api.send_command("POST", path, typed.get("key", ""), only_repeat=is_stale, json={"points": points})
    except ApiError as refused:
        if refused.status == 401:
            raise
        if refused.is_not_sent_before:
            return await render_again(status=HTTP_STATUS_OF_STALE_FORM)
        return await render_again(problem=visit.describe_error(refused), status=refused.status)
    message = visit.translate("own-points-recorded").format(sum(points.values()))
    return visit.redirect_with_message(message, f"/sittings/{sitting_id}/points")
