"""Finds the contracts for which an earlier release's ranking gave a complainant more than was proposed."""

from decimal import Decimal

from services.commission.payments.journal.sources import Sources
from services.commission.sitting.model.domain import Sitting
from shared.case.case import Case
from shared.contracts.commission import ApplicationDecided


def is_granted_above_proposal(sources: Sources, case: Case) -> bool:
    """A ranking records its own sum as a proposal too, directly after the item's place."""
    decided = case.get_latest_event(ApplicationDecided)
    if not (decided and decided.sum and case.registered.held):
        return False
    proposed = decided.sum
    ranked_version = 0
    for row, event in sources.parse(Sitting, f"proposals:{case.application}"):
        if row.stream != Sitting.create_id(decided.sitting):
            continue
        if row.type == "sitting.ranked":
            ranked_version = row.version
        elif row.version != ranked_version + 1:
            proposed = event.sum
    return Decimal(decided.sum) > Decimal(proposed)
