"""The user's API session. Its tokens are kept in HttpOnly cookies and refreshed before they expire."""

import re
import time
from contextlib import suppress

from starlette.responses import Response

from services.portal.api_client import INTAKE_API_PATH, ApiError, none_if_forbidden_or_not_found, read_token_claims
from services.portal.api_types import EnrolledSessionResponse, SessionTokensResponse
from services.portal.cookies import split_cookie
from services.portal.visit import PageHandler, PortalRequestContext

RENEW_BEFORE_EXPIRY_SECONDS = 120
"""Refresh a token this long before it expires, because one page may need several API calls."""
MAX_IDLE_SECONDS_OF_OFFICIAL = 3600
SECONDS_PER_MONTH = 30 * 86_400
SessionTokens = SessionTokensResponse | EnrolledSessionResponse


async def render_login(visit: PortalRequestContext, status: int = 200, **values: object) -> Response:
    """Render the login page with the login methods that the API offers."""
    login_methods = await none_if_forbidden_or_not_found(visit.api.read("/api/intake/v1/sessions/ways"))
    return visit.render_page("login.html", status, ways=login_methods or ["password"], **values)


async def start_session(visit: PortalRequestContext, session: SessionTokens) -> None:
    """Log the user in with this API session, and store their name in a cookie. End the session that it replaces."""
    if visit.api.token:
        with suppress(ApiError):
            await visit.api.send_request("POST", f"{INTAKE_API_PATH}/sessions/current/end")
    _store_tokens(visit, session)
    visit.cookies["active"] = (str(int(time.time())), None) if visit.is_official else None
    name = (await visit.api.read("/api/intake/v1/accounts/me"))["name"]
    visit.set_encrypted_cookie("name", name or "", _cookie_max_age(visit))


async def resume_session(visit: PortalRequestContext) -> None:
    await renew_session(visit)
    await _end_session_if_idle(visit)


async def _end_session_if_idle(visit: PortalRequestContext) -> None:
    """End an official's session an hour after they last opened a page or sent a form.

    The API cannot see that, because an open page's live updates keep renewing the session.
    Only a page that the user opens has `text/html` in its Accept header.
    """
    if not visit.is_official:
        return
    last_active, now = visit.request.cookies.get("active", ""), int(time.time())
    if re.fullmatch("[0-9]{1,12}", last_active) and now - int(last_active) > MAX_IDLE_SECONDS_OF_OFFICIAL:
        with suppress(ApiError):
            await visit.api.send_request("POST", f"{INTAKE_API_PATH}/sessions/current/end")
        clear_session(visit)
    elif visit.request.method == "POST" or "text/html" in visit.request.headers.get("Accept", ""):
        visit.cookies["active"] = (str(now), None)


async def renew_session(visit: PortalRequestContext) -> None:
    """Refresh the access token if it is about to expire, or if the API has reported it as outdated.

    If the session has ended, clear it. The page then decides whether it needs a login.
    """
    renewal = visit.request.cookies.get("renewal")
    is_expiring = read_token_claims(visit.api.token).exp <= time.time() + RENEW_BEFORE_EXPIRY_SECONDS
    if renewal is None or not (is_expiring or visit.api.is_token_outdated):
        return
    try:
        tokens = await visit.api.post("/api/intake/v1/sessions/renewals", json={"renewal": renewal})
    except ApiError as problem:
        if problem.status not in (401, 413, 422):  # The last two mean that the cookie holds no refresh token at all.
            raise
        clear_session(visit)
    else:
        _store_tokens(visit, tokens)


async def serve_page_with_current_token(visit: PortalRequestContext, page: PageHandler) -> Response:
    """Serve a page, and refresh the access token if an API response meanwhile reports it as outdated.

    A page chooses its menu and API calls by the roles in the token, so it is built again after a refresh. A submitted
    form is not handled again, because the API has already checked it against the user's current roles.
    """
    is_form = visit.request.method == "POST"
    try:
        response = await page(visit)
    except ApiError:
        if is_form or not visit.api.is_token_outdated:
            raise
    if visit.api.is_token_outdated:
        await renew_session(visit)
        return response if is_form else await page(visit)
    return response


def clear_session(visit: PortalRequestContext) -> None:
    visit.api.token, visit.api.is_token_outdated = None, False
    further_parts = [name for name in (*visit.request.cookies, *visit.cookies) if re.fullmatch("session-[0-9]+", name)]
    visit.cookies.update(dict.fromkeys(("session", *further_parts, "renewal", "name", "sought", "active")))


def _store_tokens(visit: PortalRequestContext, session: SessionTokens) -> None:
    visit.api.token, visit.api.is_token_outdated = session["token"], False
    for name, part in split_cookie("session", session["token"]).items():
        visit.cookies[name] = (part, _cookie_max_age(visit))
    visit.cookies["renewal"] = (session["renewal"], _cookie_max_age(visit))


def _cookie_max_age(visit: PortalRequestContext) -> int | None:
    """Return the cookie lifetime. An official's cookies end when the browser closes, because desks may be shared."""
    return None if visit.is_official else SECONDS_PER_MONTH
