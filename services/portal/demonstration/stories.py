"""The demo's start page with its stories, the progress of filling one, and the page of operators and agencies."""

import json

from starlette.responses import Response

from services.portal.api_client import ApiError, encode_path_segment
from services.portal.api_types import StoryResponse
from services.portal.demonstration.access import log_in_as_demo_user, require_demo_installation
from services.portal.demonstration.playback import PLAYBACK_PAGE_PATH
from services.portal.visit import GET_AND_POST, PageRoute, PortalRequestContext

START_PAGE_PATH = "/demonstration"
FILLING_PAGE_PATH = "/demonstration/filling"
OPERATORS_PAGE_PATH = "/demonstration/operators"


async def demonstration_page(visit: PortalRequestContext) -> Response:
    """Show the stories. On POST, open the one that is named, or that of the chosen person, and log in as that person."""
    require_demo_installation(visit)
    stories = await visit.api.read("/api/demonstration/v1/stories")
    if visit.request.method != "POST":
        return visit.render_page("demonstration/first.html", stories=stories)
    form = await visit.read_form()
    person = form.get("person")
    chosen = (s for s in stories if s["code"] == form.get("story") or person in [role["handle"] for role in s["roles"]])
    if (story := next(chosen, None)) is None:
        raise ApiError(404, {})
    try:
        return await _open_story(visit, story, person, form.get("sitting"))
    except ApiError as problem:
        details = visit.describe_error(problem)
        return visit.render_page("demonstration/first.html", problem.status, problem=details, stories=stories)


async def _open_story(
    visit: PortalRequestContext, story: StoryResponse, person: str | None, sitting: str | None
) -> Response:
    """With `sitting`, the visitor goes on at its ranking."""
    opened = await visit.api.post("/api/demonstration/v1/stories/{story}/openings", story=story["code"])
    if not story["roles"]:
        return visit.redirect(PLAYBACK_PAGE_PATH)
    await log_in_as_demo_user(visit, person or story["roles"][0]["handle"])
    if opened["state"] == "ready":
        ranking = sitting and f"/sittings/{encode_path_segment(sitting)}/ranking"
        return visit.redirect(ranking or _get_first_page_path(visit, story))
    return visit.redirect(FILLING_PAGE_PATH, story=story["code"])


def _get_first_page_path(visit: PortalRequestContext, story: StoryResponse) -> str:
    if story["code"] == "operators":
        return OPERATORS_PAGE_PATH
    return "/work" if story["code"] == "complaint" and "head" in visit.roles else "/"


async def filling_page(visit: PortalRequestContext) -> Response:
    """Show how far a story is filled, and open it when that is done."""
    require_demo_installation(visit)
    stories, code = (
        await visit.api.read("/api/demonstration/v1/stories"),
        visit.request.query_params.get("story", "office"),
    )
    story = next((story for story in stories if story["code"] == code), None)
    if story is None or story["state"] in ("new", "failed"):
        return visit.render_page("demonstration/first.html", stories=stories)
    if story["state"] == "ready":
        return visit.redirect(_get_first_page_path(visit, story))
    return visit.render_page("demonstration/filling.html", story=story)


async def operators_page(visit: PortalRequestContext) -> Response:
    require_demo_installation(visit)
    try:
        grant = await visit.api.read("/api/demonstration/v1/stories/operators/grant")
    except ApiError as problem:
        if problem.status != 404:
            raise
        return visit.redirect(START_PAGE_PATH)  # The story has not been opened since the last restart.
    events = [(event, json.dumps(event, ensure_ascii=False, indent=2)) for event in grant["events"]]
    return visit.render_page("demonstration/operators.html", grant=grant, events=events)


ROUTES: tuple[PageRoute, ...] = (
    (START_PAGE_PATH, demonstration_page, GET_AND_POST),
    (FILLING_PAGE_PATH, filling_page, ()),
    (OPERATORS_PAGE_PATH, operators_page, ()),
)
