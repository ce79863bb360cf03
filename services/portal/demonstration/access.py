"""What all demo pages share: whether this installation is a demo, and the login without a password."""

from services.portal import session
from services.portal.api_client import ApiError, encode_path_segment
from services.portal.visit import PortalRequestContext

DEMO_API_PATH = "/api/demonstration/v1"


async def detect_demo_installation(visit: PortalRequestContext) -> None:
    """Find out whether this installation is a demonstration. The first definite answer is cached."""
    app_state = visit.request.app.state
    if hasattr(app_state, "demonstration"):
        return
    try:
        await visit.api.read("/api/demonstration/v1/clock")
        app_state.demonstration = True
    except ApiError as problem:
        if problem.status == 404:
            app_state.demonstration = False


def require_demo_installation(visit: PortalRequestContext) -> None:
    if not visit.is_demonstration:
        raise ApiError(404, {})


async def log_in_as_demo_user(visit: PortalRequestContext, handle: str) -> None:
    path = f"{DEMO_API_PATH}/people/{encode_path_segment(handle)}/sessions"
    await session.start_session(visit, (await visit.api.send_request("POST", path)).json())


async def find_secretary_of_story(visit: PortalRequestContext) -> str | None:
    """Return the username of the secretary in the demo's story to which the user belongs."""
    for story in await visit.api.read("/api/demonstration/v1/stories") if visit.is_demonstration else ():
        if any(person["name"] == visit.user_name for person in story["roles"]):
            return next((person["handle"] for person in story["roles"] if person["role"] == "secretary"), None)
    return None
