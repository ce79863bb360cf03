"""The page of a case that plays by itself: the official's step, the applicant's live cabinet, and the events."""

from dataclasses import replace

from starlette.responses import Response

from services.portal.api_client import CASE_HANDLING_SERVICES, ApiError, encode_path_segment
from services.portal.cases.case import case_page
from services.portal.demonstration.access import DEMO_API_PATH, log_in_as_demo_user, require_demo_installation
from services.portal.live import stream_case_changes
from services.portal.visit import GET_AND_POST, PageRoute, PortalRequestContext

PLAYBACK_PAGE_PATH = "/demonstration/play"
CABINET_PATH = "/demonstration/plays/{play:uuid}/cases/{application:uuid}"
PLAYBACK_ACTIONS = ("step", "pause", "resume")


async def playback_page(visit: PortalRequestContext) -> Response:
    """Show the latest playback. On POST, control it, or stop it and log in as one of its people."""
    require_demo_installation(visit)
    if visit.request.method == "POST":
        return await _control_playback(visit)
    if not (plays := await visit.api.read("/api/demonstration/v1/plays")):
        return visit.redirect("/demonstration")
    events = await visit.api.read("/api/demonstration/v1/plays/{play}/events", play=plays[0]["id"])
    return visit.render_page("demonstration/play.html", play=plays[0], events=events, services=CASE_HANDLING_SERVICES)


async def _control_playback(visit: PortalRequestContext) -> Response:
    form = await visit.read_form()
    play = form.get("play", "")
    if "person" in form:
        application = (await visit.api.post("/api/demonstration/v1/plays/{play}/stop", play=play))["application"]
        await log_in_as_demo_user(visit, form["person"])
        has_case_page = application and {"applicant", "head"} & {*visit.roles}
        return visit.redirect(f"/cases/{application}" if has_case_page else "/")
    if form.get("do") not in PLAYBACK_ACTIONS:
        raise ApiError(404, {})
    await visit.api.send_request("POST", f"{DEMO_API_PATH}/plays/{encode_path_segment(play)}/{form['do']}")
    return visit.redirect(PLAYBACK_PAGE_PATH)


async def _visit_as_applicant(visit: PortalRequestContext) -> PortalRequestContext:
    """Return this request as if the case's applicant had sent it from a frame. The visitor's own session stays."""
    require_demo_installation(visit)
    cabinet = await visit.api.read("/api/demonstration/v1/plays/{play}/cabinet", play=visit.request.path_params["play"])
    return replace(visit, api=replace(visit.api, token=cabinet["token"]), is_framed=True)


async def cabinet_page(visit: PortalRequestContext) -> Response:
    return await case_page(await _visit_as_applicant(visit))


async def stream_cabinet_changes(visit: PortalRequestContext) -> Response:
    return await stream_case_changes(await _visit_as_applicant(visit))


ROUTES: tuple[PageRoute, ...] = (
    (PLAYBACK_PAGE_PATH, playback_page, GET_AND_POST),
    (CABINET_PATH, cabinet_page, ()),
    (f"{CABINET_PATH}/live", stream_cabinet_changes, ()),
)
