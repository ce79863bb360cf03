"""Facts as they stand, and views built anew."""

import re
from collections.abc import Iterable, Mapping
from datetime import datetime
from typing import Annotated, Any
from uuid import UUID

from fastapi import APIRouter, Query, Request
from pydantic import BaseModel, Field, Json
from pydantic_core import from_json

from shared.case.officials import UNKNOWN, named
from shared.contracts.schema_names import published_as
from shared.contracts.topics import READERS
from shared.kernel.log import Row
from shared.kernel.node import Node
from shared.kernel.rebuilding import rebuild
from shared.kernel.told import written_together
from shared.refusal import NotFound
from shared.texts.languages import Language
from shared.texts.texts import name_of
from shared.web.language import Spoken
from shared.web.operations.who import KEYED, Operator, Reader
from shared.web.performing import node_of

IDS = "^(?:[0-9a-f]{2}-)?([0-9a-f]{32})(?:-[0-9a-f]{16}-[0-9a-f]{2})?$|^[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}$"


@published_as("shared__web__operations__facts__FactShown")
class FactShown(BaseModel):
    """A public fact as it stands in this service's log; personal fields stay sealed."""

    id: UUID
    stream: str = Field(examples=["intake:0f8fad5b-d9cb-469f-a165-70867728950e"])
    version: int
    subject: str
    type: str = Field(examples=["ApplicationRegistered"])
    title: str = Field(description="What happened, in the caller's language", examples=["Өтінім тіркелді"])
    readers: list[str] = Field(
        description="Services that read it", examples=[["expertise", "commission", "notification"]]
    )
    recorded_at: datetime
    by: str | None = Field(description="The official who did it", examples=["Ерлан Сағатов"])
    origin: str | None = Field(description="The service that it was copied from; none for an own fact")
    data: Json[Any]
    meta: Json[Any]


class UnknownView(NotFound):
    """The service has no read model of this name."""

    takes = ("known",)


class Rebuilt(BaseModel):
    view: str
    rows: int


def _shown(row: Row, called: Mapping[str, str], language: Language) -> FactShown:
    return FactShown(
        id=row.id,
        stream=row.stream,
        version=row.version,
        subject=row.subject or "",
        type=row.type,
        title=name_of("events", row.type, language),
        readers=list(READERS[row.source]),
        recorded_at=row.at,
        by=called.get(_account(row)),
        origin=row.origin,
        data=row.data,
        meta=row.meta,
    )


async def facts_about(node: Node, subject: str, language: Language) -> list[FactShown]:
    """Every public fact about a subject that this service knows, by stream and version."""
    return await _told(node, await node.log.subjects([subject]), language)


async def _told(node: Node, rows: Iterable[Row], language: Language) -> list[FactShown]:
    """With the names of the officials who did it."""
    rows, work = sorted(rows, key=lambda r: (r.at, r.stream, r.version)), await node.work()
    officials = await named(work, {UUID(account) for row in rows if (account := _account(row))})
    called = {str(one.account): one.name for one in officials.values() if one.name != UNKNOWN}
    return [_shown(row, called, language) for row in rows]


def _account(row: Row) -> str:
    return str(from_json(row.meta).get("account") or "")


def add_facts(router: APIRouter) -> None:
    router.post("/views/{view}/rebuild", summary="Build a read model anew", dependencies=KEYED)(_rebuild)
    router.get("/facts", summary="This service's public facts of one trace, or one correlation id")(_together)
    router.get("/facts/{subject}", summary="Public facts about a subject")(_facts)


async def _rebuild(request: Request, view: str, _: Operator) -> Rebuilt:
    return await _rebuilt(node_of(request), view)


async def _together(
    request: Request,
    _: Reader,
    language: Spoken,
    of: Annotated[
        str, Query(pattern=IDS, description="As a log line, a problem or a span names it; a traceparent too")
    ],
) -> list[FactShown]:
    """The first 200."""
    found = re.fullmatch(IDS, of)
    rows = await written_together(node_of(request).log, (found and found[1]) or of)
    return await _told(node_of(request), rows, language)


async def _facts(request: Request, subject: str, _: Reader, language: Spoken) -> list[FactShown]:
    return await facts_about(node_of(request), subject, language)


async def _rebuilt(node: Node, view: str) -> Rebuilt:
    """Raises UnknownView."""
    known = {projector.view.name: projector for projector in node.projectors}
    if view not in known:
        raise UnknownView(known=sorted(known))
    return Rebuilt(view=view, rows=await rebuild(known[view]))
