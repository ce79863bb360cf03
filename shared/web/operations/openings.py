"""Who opened whose data, for the auditor: by name, and in words what it was."""

from typing import Annotated
from uuid import UUID

from fastapi import APIRouter, Query, Request
from pydantic import Field

from shared.case.officials import named
from shared.kernel import openings
from shared.pagination import Cursor, Page, PageSize
from shared.texts.languages import Language
from shared.texts.texts import names
from shared.web.language import Spoken
from shared.web.operations.who import Auditor
from shared.web.performing import node_of

MOST = 100


class OpeningShown(openings.Opening):
    """`account` is who looked."""

    name: str | None = Field(description="What they are called, where they held an office", examples=["Ерлан Сағатов"])
    what: str = Field(description="In the caller's language", examples=["өтінім"])


def add_openings(router: APIRouter) -> None:
    router.get("/openings", summary="Who opened whose data")(_openings)


async def _openings(
    request: Request,
    _: Auditor,
    language: Spoken,
    subject: Annotated[list[UUID] | None, Query(max_length=MOST, description="About these alone")] = None,
    cursor: Cursor = None,
    limit: PageSize = 50,
) -> Page[OpeningShown]:
    work = await node_of(request).work()
    page = await openings.listed(work.log.pool, subject, cursor, limit)
    called = await named(work, {opening.account for opening in page.items})
    items = [OpeningShown(**dict(o), name=called[o.account].name, what=in_words(o.route, language)) for o in page.items]
    return Page(items=items, next=page.next)


def in_words(route: str, language: Language) -> str:
    """By the last word of its address that has a name: nobody reads a route."""
    called = names("openings")
    word = next((part for part in reversed(route.split("/")) if part in called), "other")
    return called[word].say(language, {})
