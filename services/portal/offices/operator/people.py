"""The operator's pages for people: the list of officials, the vacant posts, and one person with their roles."""

import asyncio
from itertools import groupby

from starlette.responses import Response

from services.portal.api_client import ApiError
from services.portal.api_types import (
    DecidingBodyResponse,
    PageOfficialListItem,
    PathValue,
    RolePeriodResponse,
    StaffPositionResponse,
)
from services.portal.forms import encode_form_value
from services.portal.identity.logs.security_log import fetch_account_labels
from services.portal.offices.operator.bodies import is_seat_held_on_or_after
from services.portal.outages import none_if_service_down
from services.portal.visit import PortalRequestContext


async def user_accounts_page(visit: PortalRequestContext) -> Response:
    """List officials by name, or search for a person by name or identification number.

    The search text is sent by POST, so it never appears in a URL.
    """
    search_text = (await visit.read_form()).get("who", "").strip()
    try:
        if search_text:
            accounts = await visit.api.post("/api/intake/v1/accounts/searches", json={"who": search_text})
        else:
            accounts = await visit.api.read("/api/intake/v1/accounts", cursor=visit.request.query_params.get("from"))
    except ApiError as problem:
        if problem.status != 422:
            raise
        return await _render_user_accounts_page(visit, {"items": [], "next": None}, search_text, problem)
    if search_text and len(accounts["items"]) == 1:
        return visit.redirect(f"/people/{accounts['items'][0]['account']}")
    return await _render_user_accounts_page(visit, accounts, search_text)


async def _render_user_accounts_page(
    visit: PortalRequestContext, accounts: PageOfficialListItem, search_text: str, problem: ApiError | None = None
) -> Response:
    posts, commands, bodies = await asyncio.gather(
        visit.api.read("/api/intake/v1/posts"),
        visit.api.read("/api/intake/v1/accounts/commands"),
        none_if_service_down(visit.api.read("/api/commission/v1/bodies")),
    )
    status, details = (problem.status, visit.describe_error(problem)) if problem else (200, None)
    values = {
        "found": accounts,
        "who": search_text,
        "vacant": find_roles_with_no_user(posts, bodies or [], visit.api.today),
        "commands": commands,
        "problem": details,
    }
    return visit.render_page("offices/operator/people.html", status, **values)


def find_roles_with_no_user(
    posts: list[StaffPositionResponse], bodies: list[DecidingBodyResponse], today: str
) -> list[tuple[str | None, dict[str, str]]]:
    """Return the vacant roles, grouped by workplace.

    Each role's name maps to the form value with which the operator can grant that role. A commission role is not
    vacant if a member without an account holds its seat in one of the `bodies`.
    """
    seats = ((body["provider"], seat) for body in bodies for seat in body["seats"] if not seat["has_account"])
    filled = {(provider, seat["seat"]) for provider, seat in seats if is_seat_held_on_or_after(seat, today)}
    empty = [post for post in posts if not post["people"] and (post["provider"], post["role"]) not in filled]
    return [
        (place, {p["role_name"]: _encode_role_grant_for_form(p) for p in place_posts})
        for place, place_posts in groupby(empty, lambda post: post["place"])
    ]


def _encode_role_grant_for_form(post: StaffPositionResponse) -> str:
    return str(encode_form_value({"role": post["role"], "provider": post["provider"]}))


async def _fetch_role_history(visit: PortalRequestContext, account: PathValue) -> list[RolePeriodResponse]:
    if "auditor" not in visit.roles:
        return []
    return await visit.api.read("/api/intake/v1/accounts/{account}/role-history", account=account)


async def user_account_details_page(visit: PortalRequestContext) -> Response:
    account = visit.request.path_params["account"]
    account_data, commands, bodies, history = await asyncio.gather(
        visit.api.read("/api/intake/v1/accounts/{account}", account=account),
        visit.api.read("/api/intake/v1/accounts/{account}/commands", account=account),
        visit.api.read("/api/scoring/v1/bodies"),
        _fetch_role_history(visit, account),
    )
    names = {body["id"]: body["name"] for body in bodies}
    past = [period for period in history if period["until"]]
    labels = await fetch_account_labels(
        visit, (by for period in past for by in (period["granted_by"], period["revoked_by"]))
    )
    return visit.render_page(
        "offices/operator/person.html",
        person=account_data,
        commands=commands,
        bodies=names,
        past_roles=past,
        labels=labels,
    )
