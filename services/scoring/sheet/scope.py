"""Decide whether an organisation counts in a state body's scores. It may have been closed or sold, or not be state-controlled."""

from typing import Literal, NamedTuple

from services.scoring.sheet.edition import ScoredRowDefinition
from services.scoring.sheet.fact_resolution import ResolvedReportedFactsByKey
from services.scoring.sheet.facts import OrganisationDeparture, ReportedFact, StateControl
from services.scoring.sheet.tally import MissingOrConflictingReportedFact


class OrganisationScope(NamedTuple):
    """The years in which an organisation counts in the scores, and which facts behind that are assumed or contradictory."""

    counts_in: Literal["both-years", "last-year", "neither-year"]
    assumed: tuple[str, ...]
    lacks: tuple[MissingOrConflictingReportedFact, ...]


def does_fact_exclude_organisation(fact: ReportedFact | None) -> bool:
    """Return whether the fact says that the organisation does not count in the evaluated year."""
    if isinstance(fact, StateControl):
        return not fact.controlled
    return isinstance(fact, OrganisationDeparture) and fact.closed_or_sold


def decide_years_organisation_counts_in(
    row: ScoredRowDefinition, facts: ResolvedReportedFactsByKey
) -> OrganisationScope:
    """Return the years (this one and the last) in which an organisation counts in the scores. By default it counts in both.

    A company that the state does not control is no "organisation" of the Rules (§5.5), so its departure is irrelevant.
    """
    answers = {key: facts[key] for key in row.scope_questions if key in facts}
    if does_fact_exclude_organisation(control := answers.get("state-control")):
        return OrganisationScope("neither-year", ("state-control",) if control and control.assumed else (), ())
    return OrganisationScope(
        "last-year" if does_fact_exclude_organisation(answers.get("departure")) else "both-years",
        tuple(key for key, fact in answers.items() if fact and fact.assumed),
        tuple(MissingOrConflictingReportedFact(key, "contradictory") for key, fact in answers.items() if fact is None),
    )
