"""The user's API session. Its tokens are kept in HttpOnly cookies and refreshed before they expire."""

import time
from typing import Any
from urllib.parse import quote

from starlette.responses import Response

from services.portal.api_client import INTAKE_API_PATH, ApiError, none_if_forbidden_or_not_found, read_token_claims
from services.portal.visit import PortalRequestContext

RENEW_BEFORE_EXPIRY_SECONDS = 120
"""Refresh a token this long before it expires, because one page may need several API calls."""
SECONDS_PER_MONTH = 30 * 86_400


async def render_login(visit: PortalRequestContext, status: int = 200, **values: Any) -> Response:
    """Render the login page with the login methods that the API offers."""
    login_methods = await none_if_forbidden_or_not_found(visit.api.get(f"{INTAKE_API_PATH}/sessions/ways")) or [
        "password"
    ]
    return visit.render_page("login.html", status, ways=login_methods, **values)


async def start_session(visit: PortalRequestContext, session: dict[str, Any]) -> None:
    """Log the user in with this API session, and store their name in a cookie."""
    _store_tokens(visit, session)
    name = (await visit.api.get(f"{INTAKE_API_PATH}/accounts/me"))["name"]
    visit.cookies["name"] = (quote(name or ""), _cookie_max_age(visit))


async def renew_session(visit: PortalRequestContext) -> None:
    """Refresh the access token if it is about to expire.

    If the session has ended, clear it. The page then decides whether it needs a login.
    """
    renewal = visit.request.cookies.get("renewal")
    if renewal is None or read_token_claims(visit.api.token).get("exp", 0) > time.time() + RENEW_BEFORE_EXPIRY_SECONDS:
        return
    try:
        response = await visit.api.send_request(
            "POST", f"{INTAKE_API_PATH}/sessions/renewals", json={"renewal": renewal}
        )
    except ApiError as problem:
        if problem.status != 401:
            raise
        clear_session(visit)
    else:
        _store_tokens(visit, response.json())


def clear_session(visit: PortalRequestContext) -> None:
    visit.api.token = None
    visit.cookies.update(dict.fromkeys(("session", "renewal", "name", "sought")))


def _store_tokens(visit: PortalRequestContext, session: dict[str, Any]) -> None:
    visit.api.token = session["token"]
    visit.cookies["session"] = (session["token"], _cookie_max_age(visit))
    visit.cookies["renewal"] = (session["renewal"], _cookie_max_age(visit))


def _cookie_max_age(visit: PortalRequestContext) -> int | None:
    """Return the cookie lifetime. An official's cookies end when the browser closes, because desks may be shared."""
    return None if visit.is_official else SECONDS_PER_MONTH
