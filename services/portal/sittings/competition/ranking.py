"""The pages of a competition: the ranking of applications, the confirmation before closing it, and the competition's budget."""

from uuid import UUID, uuid4

from starlette.responses import Response

from services.portal.api_client import ApiError
from services.portal.api_types import Problem
from services.portal.sittings.page import SITTINGS_API_PATH
from services.portal.visit import PortalRequestContext


async def ranking_page(visit: PortalRequestContext) -> Response:
    return await _render_ranking(visit, "sittings/competition/ranking.html")


async def close_ranking_page(visit: PortalRequestContext) -> Response:
    """Show the winners for confirmation, and on POST close the ranking and draft the protocol.

    Closing fails if any points have changed meanwhile.
    """
    if visit.request.method == "GET":
        return await _render_ranking(visit, "sittings/competition/closing.html")
    sitting_id, submitted = visit.request.path_params["sitting"], await visit.request.form()
    version = visit.signer.verify(visit.account_id, str(submitted.get("version", "")))
    headers = {"Idempotency-Key": str(submitted.get("key", "")), "If-Match": f'"{version}"'}
    silent = [str(member) for member in submitted.getlist("silent")]
    try:
        await visit.api.send_request(
            "POST", f"{SITTINGS_API_PATH}/{sitting_id}/ranking", headers, json={"silent": silent}
        )
    except ApiError as refused:
        if refused.status == 401:
            raise
        is_stale = refused.details.get("code") == "stale"
        problem = visit.build_portal_error("ranking-changed") if is_stale else visit.describe_error(refused)
        return await _render_ranking(
            visit, "sittings/competition/closing.html", problem, 409 if is_stale else refused.status
        )
    message = "ranking-was-closed"
    try:
        await _draft_protocol(visit, sitting_id)
    except ApiError:
        message = "ranking-was-closed-without-protocol"
    return visit.redirect_with_message(visit.translate(message), f"/sittings/{sitting_id}")


async def _draft_protocol(visit: PortalRequestContext, sitting_id: UUID) -> None:
    """Draft the protocol, unless that would make it final."""
    ranking = await visit.api.read("/api/commission/v1/sittings/{sitting}/ranking", sitting=sitting_id)
    if ranking["needs_signatures"]:
        await visit.api.send_command("POST", f"{SITTINGS_API_PATH}/{sitting_id}/protocol", str(uuid4()), json={})


async def _render_ranking(
    visit: PortalRequestContext, template: str, problem: Problem | None = None, status: int = 200
) -> Response:
    sitting_id = visit.request.path_params["sitting"]
    ranking = await visit.api.read("/api/commission/v1/sittings/{sitting}/ranking", sitting=sitting_id)
    is_editable = (
        "secretary" in visit.roles and bool(ranking["members"] and ranking["rows"]) and not ranking["is_final"]
    )
    # Missing points do not prevent closing if the rules let those members abstain.
    obstacles = [o for o in ranking["obstacles"] if not (o["code"] == "points-missing" and ranking["abstention"])]
    return visit.render_page(
        template,
        status,
        ranking=ranking,
        sitting_url=f"/sittings/{sitting_id}",
        is_editable=is_editable,
        can_close=is_editable and not obstacles and (ranking["is_outdated"] or not ranking["is_closed"]),
        obstacles=obstacles,
        awaited=[m for m in ranking["members"] if any(m in row["awaited"] for row in ranking["rows"])],
        version=visit.signer.sign(visit.account_id, str(ranking["version"])),
        problem=problem,
    )


async def call_for_applications_page(visit: PortalRequestContext) -> Response:
    act, procedure, code = (visit.request.path_params[name] for name in ("act", "procedure", "call"))
    call = await visit.api.read(
        "/api/commission/v1/calls/{act}/{procedure}/{call}", act=act, procedure=procedure, call=code
    )
    return visit.render_page("sittings/competition/call.html", call=call)
