"""The page on which the secretary enters a commission member's competition points from that member's paper score sheet."""

from collections.abc import Mapping

from starlette.responses import Response

from services.portal.api_client import ApiError
from services.portal.api_types import Problem
from services.portal.sittings.competition.points_form import (
    ScoreSheetForm,
    list_typed_points,
    parse_points_from_form,
)
from services.portal.sittings.page import SITTINGS_API_PATH
from services.portal.visit import FormChange, PortalRequestContext


async def paper_score_sheet_page(visit: PortalRequestContext) -> Response:
    params = visit.request.path_params
    return await render_score_sheet_form(visit, str(params["sitting"]), str(params["member"]))


async def render_score_sheet_form(
    visit: PortalRequestContext,
    sitting_id: str,
    member: str,
    typed: Mapping[str, str] | None = None,
    errors: Mapping[str, str] | None = None,
    problem: Problem | None = None,
    status: int = 200,
) -> Response:
    """Show the form for entering a commission member's points, with the applications that the member has not scored yet.

    They are in the order of the agenda, as on the paper sheet.
    """
    ranking = await visit.api.read("/api/commission/v1/sittings/{sitting}/ranking", sitting=sitting_id)
    if member not in ranking["members"]:
        raise ApiError(404, {})
    visit.form_changes = [
        FormChange("", row["title"] or row["number"], visit.translate("stale-row").format(" + ".join(points)))
        for row in ranking["rows"]
        if member not in row["awaited"]
        and (points := list_typed_points(ranking["criteria"], typed or {}, row["application"]))
    ]
    return visit.render_page(
        "sittings/competition/paper.html",
        status,
        ranking=ranking,
        member=member,
        rows=sorted((row for row in ranking["rows"] if member in row["awaited"]), key=lambda row: row["position"]),
        sitting_url=f"/sittings/{sitting_id}",
        typed=typed or {},
        errors=errors or {},
        problem=problem,
        seal=visit.signer.sign(visit.account_id, {"sitting": sitting_id, "member": member}),
    )


async def submit_score_sheet_form(
    visit: PortalRequestContext, form: ScoreSheetForm, typed: Mapping[str, str]
) -> Response:
    """Record the points of all filled-in rows in one command. Applications whose rows are empty can be scored later."""
    sitting_id, member = form["sitting"], form["member"]
    ranking = await visit.api.read("/api/commission/v1/sittings/{sitting}/ranking", sitting=sitting_id)
    rows, errors = [], dict[str, str]()
    for application in (row["application"] for row in ranking["rows"]):
        if list_typed_points(ranking["criteria"], typed, application):
            points, wrong = parse_points_from_form(visit, ranking["criteria"], typed, application)
            rows.append({"application": application, "member": member, "points": points})
            errors |= wrong
    if errors or not rows:
        problem = None if rows else visit.build_portal_error("no-points-typed")
        return await render_score_sheet_form(visit, sitting_id, member, typed, errors, problem, 422)
    try:
        await visit.api.send_command(
            "POST", f"{SITTINGS_API_PATH}/{sitting_id}/points", typed.get("key", ""), json={"rows": rows}
        )
    except ApiError as refused:
        if refused.status == 401:
            raise
        return await render_score_sheet_form(
            visit, sitting_id, member, typed, None, visit.describe_error(refused), refused.status
        )
    return visit.redirect_with_message(visit.translate("paper-points-recorded"), f"/sittings/{sitting_id}/ranking")
