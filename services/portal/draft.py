"""An application that is being filled in at home: its parts in any order, and once all is there the whole to read and sign."""

import asyncio

from starlette.responses import Response

from services.portal.account import ME
from services.portal.interface import INTAKE, Problem
from services.portal.visit import Address, Visit


async def draft(visit: Visit) -> Response:
    """Once it is filed, the application has its id."""
    at = _at(visit)
    try:
        found, commands, me = await asyncio.gather(*map(visit.interface.get, (at, f"{at}/commands", ME)))
    except Problem as problem:
        if problem.status != 404:
            raise
        return visit.to(f"/cases/{visit.request.path_params['draft']}", **visit.request.query_params)
    return visit.page("draft.html", found=found, me=me, commands={c["name"]: c for c in commands})


async def scan(visit: Visit) -> Response:
    return await visit.file(f"{_at(visit)}/documents/{visit.request.path_params['digest']}")


PAGES: tuple[Address, ...] = (
    ("/drafts/{draft:uuid}", draft, ()),
    ("/drafts/{draft:uuid}/documents/{digest}", scan, ()),
)


def _at(visit: Visit) -> str:
    return f"{INTAKE}/drafts/{visit.request.path_params['draft']}"
