"""What a service answers to `reglament verify` and `reglament stuck`: each page bounded, however long the log."""

from collections.abc import Iterable
from typing import Annotated

from fastapi import APIRouter, Query, Request
from pydantic import BaseModel, Field

from shared.contracts.schema_names import published_as
from shared.kernel.checks.chains import Link, chains
from shared.kernel.checks.copies import Fact, Version, section
from shared.kernel.checks.difference import Wrong
from shared.kernel.checks.effects import doubled, undone
from shared.kernel.checks.folds import folds
from shared.kernel.checks.papers import missing
from shared.kernel.checks.waiting import Late, Transaction, late, oldest_transaction
from shared.pagination import Cursor, decode_cursor, encode_cursor
from shared.web.operations.who import Reader
from shared.web.performing import node_of

FACTS, SUBJECTS = 5000, 100
Source = Annotated[str, Query(pattern="^[a-z]{1,40}$", description="The service whose facts they are")]
Limit = Annotated[int, Query(ge=1, le=FACTS)]


class Checked(BaseModel):
    """One page of a check; `next` is where it goes on, none when it is through."""

    differences: list[Wrong]
    next: str | None = None


@published_as("shared__web__operations__checks__Section")
class Section(BaseModel):
    """Public facts of one source in one part of their order. `digest` is over all of them, `facts` where asked for."""

    count: int
    digest: str
    until: str | None = Field(description="The last of them; none when the part goes to the end")
    facts: list[Fact] | None = None


class Lateness(BaseModel):
    late: list[Late]
    oldest_transaction: Transaction | None


def add_checks(router: APIRouter) -> None:
    router.get("/checks/streams", summary="Are all streams whole?")(_streams)
    router.get("/checks/effects", summary="Was anything reacted to twice?")(_effects)
    router.get("/checks/reactions", summary="Has a reaction still something to do?")(_reactions)
    router.get("/checks/views", summary="Are the read models what their facts say?")(_views)
    router.get("/checks/papers", summary="Is every paper there that was signed?")(_papers)
    router.get("/checks/facts", summary="Public facts with a digest, to be compared with a neighbour's")(_facts)
    router.get("/checks/late", summary="What doesn't come or doesn't go on")(_late)


async def _streams(request: Request, _: Reader, cursor: Cursor = None) -> Checked:
    after = Link(*decode_cursor(cursor, tuple[str, int, str, int, int])) if cursor else Link()
    found, last = await chains(node_of(request).log, after, FACTS)
    return _checked(found, encode_cursor(*last) if last else None)


async def _effects(request: Request, _: Reader) -> Checked:
    return _checked(await doubled(node_of(request).log), None)


async def _reactions(request: Request, _: Reader, cursor: Cursor = None) -> Checked:
    """Every reaction is asked again, and nothing of it is written."""
    after = decode_cursor(cursor, tuple[str])[0] if cursor else ""
    found, last = await undone(node_of(request), after, SUBJECTS)
    return _checked(found, encode_cursor(last) if last else None)


async def _views(request: Request, _: Reader, cursor: Cursor = None) -> Checked:
    """One view after the other."""
    projectors = node_of(request).projectors
    which, after = decode_cursor(cursor, tuple[int, str]) if cursor else (0, "")
    if not 0 <= which < len(projectors):
        return Checked(differences=[])
    found, last = await folds(projectors[which], after, SUBJECTS)
    more = last is not None or which + 1 < len(projectors)
    following = (which, last) if last is not None else (which + 1, "")
    return _checked(found, encode_cursor(*following) if more else None)


async def _papers(request: Request, _: Reader, cursor: Cursor = None) -> Checked:
    node, after = node_of(request), decode_cursor(cursor, tuple[str])[0] if cursor else ""
    found, last = await missing(node.log, node.vault, after, FACTS)
    return _checked(found, encode_cursor(last) if last else None)


async def _facts(
    request: Request,
    _: Reader,
    of: Source,
    after: Cursor = None,
    until: Cursor = None,
    limit: Limit = FACTS,
    listed: bool = False,
) -> Section:
    """Behind `after`, up to `until` or else so many; `of` may be a source that this service reads, or itself."""
    found = await section(node_of(request).log, of, _place(after) or Version(), _place(until), limit)
    end = encode_cursor(*found.until) if found.until else None
    facts = found.facts if listed else None
    return Section(count=len(found.facts), digest=found.digest, until=end, facts=facts)


async def _late(request: Request, _: Reader) -> Lateness:
    node = node_of(request)
    readers = [*(view.name for view in node.views), *([node.reactor.name] if node.reactions else [])]
    return Lateness(late=await late(node.log, readers), oldest_transaction=await oldest_transaction(node.log))


def _checked(found: Iterable[Wrong], following: str | None) -> Checked:
    return Checked(differences=list(found), next=following)


def _place(cursor: str | None) -> Version | None:
    return Version(*decode_cursor(cursor, tuple[str, int])) if cursor else None
