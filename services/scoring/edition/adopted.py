"""Editions as evaluations use them: adopted when the first one opens, read from the service's own log ever after."""

import json
from collections.abc import Iterable

from services.scoring.edition.domain import AdoptedEdition
from services.scoring.refusals import UnknownRow
from services.scoring.sheet.edition import ScaleEdition, parse_edition
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventStore


async def adopt_edition(work: UnitOfWork, edition: ScaleEdition) -> None:
    """Keep the edition with the facts. Adopted before: nothing changes."""
    if await work.find(AdoptedEdition, AdoptedEdition.create_id(edition.digest)) is None:
        work.save(AdoptedEdition(edition.digest, edition.text, work.now))


async def load_edition(work: UnitOfWork, digest: str) -> ScaleEdition:
    return (await work.load(AdoptedEdition, AdoptedEdition.create_id(digest))).edition


async def load_editions(store: EventStore, digests: Iterable[str]) -> dict[str, ScaleEdition]:
    """The editions of these digests, by digest."""
    rows = await store.read_streams(map(AdoptedEdition.create_id, set(digests)))
    editions = [parse_edition(json.loads(row.data)["text"]) for row in rows]
    return {edition.digest: edition for edition in editions}


def require_scored_row(edition: ScaleEdition, part: str, row: str | None) -> None:
    """Raises UnknownRow unless it is a scored row of the part, or none is asked for."""
    numbers = [part_row.number for part_row in edition.rows(part)]
    if row is not None and row not in numbers:
        raise UnknownRow(rows=numbers)
