"""The visitor's session at the interface: kept in cookies that no script reads, renewed before it runs out."""

import time
from typing import Any
from urllib.parse import quote

from starlette.responses import Response

from services.portal.api_client import INTAKE_API, ApiError, none_if_hidden, read_token_claims
from services.portal.visit import Visit

RENEW_BEFORE_EXPIRY_SECONDS = 120
"""Seconds before a token's end in which it is renewed: a page may be built of several calls."""
MONTH_SECONDS = 30 * 86_400


async def render_login(visit: Visit, status: int = 200, **values: Any) -> Response:
    """The page that asks who is there."""
    login_methods = await none_if_hidden(visit.api.get(f"{INTAKE_API}/sessions/ways")) or ["password"]
    return visit.render_page("login.html", status, ways=login_methods, **values)


async def start_session(visit: Visit, session: dict[str, Any]) -> None:
    """From here on the visitor is who this session is of."""
    _store_tokens(visit, session)
    name = (await visit.api.get(f"{INTAKE_API}/accounts/me"))["name"]
    visit.cookies["name"] = (quote(name or ""), _cookie_max_age(visit))


async def renew_session(visit: Visit) -> None:
    """Where it is about to run out. One that is over is forgotten; the page then says whether it needs one."""
    renewal = visit.request.cookies.get("renewal")
    if renewal is None or read_token_claims(visit.api.token).get("exp", 0) > time.time() + RENEW_BEFORE_EXPIRY_SECONDS:
        return
    try:
        response = await visit.api.send("POST", f"{INTAKE_API}/sessions/renewals", json={"renewal": renewal})
    except ApiError as problem:
        if problem.status != 401:
            raise
        clear_session(visit)
    else:
        _store_tokens(visit, response.json())


def clear_session(visit: Visit) -> None:
    visit.api.token = None
    visit.cookies.update(dict.fromkeys(("session", "renewal", "name", "sought")))


def _store_tokens(visit: Visit, session: dict[str, Any]) -> None:
    visit.api.token = session["token"]
    visit.cookies["session"] = (session["token"], _cookie_max_age(visit))
    visit.cookies["renewal"] = (session["renewal"], _cookie_max_age(visit))


def _cookie_max_age(visit: Visit) -> int | None:
    """An official's ends with the browser at the latest: others may sit down at that desk."""
    return None if visit.is_official else MONTH_SECONDS
