"""Store and load editions (versions) of the scoring rules.

An edition is copied into the event store when first used.
"""

import json
from collections.abc import Iterable

from services.scoring.edition.domain import AdoptedScoringRulesEdition
from services.scoring.refusals import UnknownEvaluationSheetRow
from services.scoring.sheet.edition import ScoringRulesEdition, parse_scoring_rules_edition
from shared.kernel.commands.unit_of_work import UnitOfWork
from shared.kernel.store.event_store import EventStore


async def store_scoring_rules_edition_if_new(work: UnitOfWork, edition: ScoringRulesEdition) -> None:
    """Save this edition of the scoring rules in the event store, unless it is already there."""
    if (
        await work.find_aggregate(AdoptedScoringRulesEdition, AdoptedScoringRulesEdition.create_id(edition.digest))
        is None
    ):
        work.save_aggregate(AdoptedScoringRulesEdition(edition.digest, edition.text, work.now))


async def load_scoring_rules_edition(work: UnitOfWork, digest: str) -> ScoringRulesEdition:
    return (await work.load_aggregate(AdoptedScoringRulesEdition, AdoptedScoringRulesEdition.create_id(digest))).edition


async def load_scoring_rules_editions(store: EventStore, digests: Iterable[str]) -> dict[str, ScoringRulesEdition]:
    """Load the stored editions of the scoring rules that have these digests, keyed by digest."""
    rows = await store.read_streams(map(AdoptedScoringRulesEdition.create_id, set(digests)))
    editions = [parse_scoring_rules_edition(json.loads(row.data)["text"]) for row in rows]
    return {edition.digest: edition for edition in editions}


def require_scored_sheet_row(edition: ScoringRulesEdition, part: str, row: str | None) -> None:
    """Raise UnknownEvaluationSheetRow if `row` is given, but this part of the evaluation sheet awards no points in that row."""
    numbers = [part_row.number for part_row in edition.get_scored_rows(part)]
    if row is not None and row not in numbers:
        raise UnknownEvaluationSheetRow(rows=numbers)
