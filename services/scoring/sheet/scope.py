"""Decide whether an organisation counts in the evaluated year: it may have left, or not be controlled by the state."""

from typing import Literal, NamedTuple

from services.scoring.sheet.edition import ScoredRowDefinition
from services.scoring.sheet.fact_resolution import ResolvedReportedFactsByKey
from services.scoring.sheet.facts import OrganisationDeparture, ReportedFact, StateControl
from services.scoring.sheet.tally import MissingOrConflictingReportedFact


class OrganisationScope(NamedTuple):
    """In which years an organisation counts, and which of the answers behind that are assumed or contradictory."""

    counts_in: Literal["both-years", "last-year", "neither-year"]
    assumed: tuple[str, ...]
    lacks: tuple[MissingOrConflictingReportedFact, ...]


def excludes_organisation(fact: ReportedFact | None) -> bool:
    """Return whether the fact says that the organisation does not count in the evaluated year."""
    if isinstance(fact, StateControl):
        return not fact.controlled
    return isinstance(fact, OrganisationDeparture) and fact.closed_or_sold


def assess_scope(row: ScoredRowDefinition, facts: ResolvedReportedFactsByKey) -> OrganisationScope:
    """Return the years in which the organisation counts. An unanswered question leaves it in both.

    A company that the state does not control is no "organisation" of the Rules (§5.5), so its departure is irrelevant.
    """
    answers = {key: facts[key] for key in row.scope_questions if key in facts}
    if excludes_organisation(control := answers.get("state-control")):
        return OrganisationScope("neither-year", ("state-control",) if control and control.assumed else (), ())
    return OrganisationScope(
        "last-year" if excludes_organisation(answers.get("departure")) else "both-years",
        tuple(key for key, fact in answers.items() if fact and fact.assumed),
        tuple(MissingOrConflictingReportedFact(key, "contradictory") for key, fact in answers.items() if fact is None),
    )
