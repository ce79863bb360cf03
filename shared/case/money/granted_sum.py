"""The sum that the register shows for a case. `reglament verify` compares the journal with it."""

from decimal import Decimal

from shared.case.case import Case
from shared.case.money.recalculations import get_current_benefit


def has_ended_with_grant(case: Case) -> bool:
    """A case whose contract was declined or never signed has no grant."""
    ended = case.progress.ended
    return ended is not None and ended.outcome != "refused" and not ended.ending_event.body.ends


def get_granted_sum(case: Case) -> str | None:
    """Return the total sum in tenge that the case granted, or None if it grants no money."""
    if not case.procedure.gives:
        return case.awarded or None if case.registered.project.amount else None
    gives = get_current_benefit(case)
    return gives.total if gives and not gives.last else None


def get_sum_per_listed_person(case: Case) -> Decimal | None:
    """Return what a list of recipients grants to each person in all, or None if it grants no money."""
    gives = get_current_benefit(case)
    return Decimal(gives.sum) * gives.payments if gives and not gives.last else None
