"""Finds out whether the installation is a copy for trials, which every page must say."""

from contextlib import suppress

from services.portal.api_client import ApiError
from services.portal.visit import PortalRequestContext


async def detect_copy(visit: PortalRequestContext) -> None:
    """The first answer is kept, because a copy stays one and an original never becomes one."""
    app_state = visit.request.app.state
    if not hasattr(app_state, "is_copy"):
        with suppress(ApiError):
            app_state.is_copy = (await visit.api.read("/api/intake/v1/restoration")).get("state") == "copy"
