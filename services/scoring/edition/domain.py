"""AdoptedScoringRulesEdition aggregate: a stored copy of the scoring rules, so that an evaluation can be reproduced
years later.
"""

# ruff: noqa: ARG002 (events carry more fields than the aggregate stores)

from datetime import datetime

from eventsourcing.domain import event

from services.scoring.sheet.edition import ScoringRulesEdition, parse_scoring_rules_edition
from shared.kernel.commands.aggregate import Aggregate, DomainEvent


class AdoptedScoringRulesEdition(Aggregate):
    """An edition of the scoring rules as first used by this installation, identified by its digest."""

    class ScoringRulesAdopted(Aggregate.Created):
        digest: str
        text: str
        at: datetime

    @staticmethod
    def create_id(digest: str) -> str:
        return f"scale:{digest}"

    @event(ScoringRulesAdopted)
    def __init__(self, digest: str, text: str, at: datetime) -> None:
        self.text = text

    @property
    def edition(self) -> ScoringRulesEdition:
        return parse_scoring_rules_edition(self.text)


EVENT_CLASSES_BY_STORED_NAME: dict[str, type[DomainEvent]] = {
    "scale.adopted": AdoptedScoringRulesEdition.ScoringRulesAdopted
}
