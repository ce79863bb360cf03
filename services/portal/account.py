"""One's own account: where letters go, the password, and where one is logged in."""

from collections.abc import Awaitable, Callable, Mapping
from typing import Any

from starlette.responses import Response

from services.portal.interface import INTAKE, Problem
from services.portal.visit import Visit

ME = f"{INTAKE}/accounts/me"
Given = Mapping[str, str]


async def account(visit: Visit) -> Response:
    if visit.request.method != "POST":
        return await _shown(visit)
    given = await visit.typed()
    change = CHANGES.get(given.get("change", ""))
    if change is None:
        return await _shown(visit)
    make, button = change
    if make is _password and "old" not in given:
        button = "choose-password"
    try:
        await make(visit, given)
    except Problem as problem:
        if problem.status == 401:
            raise
        return await _shown(visit, problem, given)
    return visit.did(visit.word(button), "/account")


async def _shown(visit: Visit, problem: Problem | None = None, given: Given | None = None) -> Response:
    """`given`: what was typed and not taken."""
    me = await visit.interface.get(ME)
    sessions = await visit.interface.get(f"{INTAKE}/sessions")
    told = visit.told(problem) if problem else None
    return visit.page(
        "account.html", problem.status if problem else 200, me=me, sessions=sessions, problem=told, given=given or {}
    )


async def _contact(visit: Visit, given: Given) -> None:
    asked: dict[str, Any] = {"language": given.get("language"), "email": given.get("email", "").strip() or None}
    await visit.interface.command("POST", f"{ME}/contact", given.get("key", ""), json=asked)


async def _password(visit: Visit, given: Given) -> None:
    asked = {"old": given.get("old", ""), "new": given.get("new", "")}
    await visit.interface.command("POST", f"{ME}/password", given.get("key", ""), json=asked)


async def _end(visit: Visit, given: Given) -> None:
    await visit.interface.sent("POST", f"{INTAKE}/sessions/{given.get('session', 'others')}/end")


CHANGES: dict[str, tuple[Callable[[Visit, Given], Awaitable[None]], str]] = {
    "contact": (_contact, "save"),
    "password": (_password, "change-password"),
    "end": (_end, "end-session"),
}
"""Each with what its button says."""
