"""What-if calculation: change one organisation's results in the existing counts, without recounting the others."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass

from services.scoring.sheet.edition import ScoredRowDefinition, ScoringRulesEdition
from services.scoring.sheet.facts import OrganisationWithReportedData, ReportedFact
from services.scoring.sheet.questions import assess_organisation
from services.scoring.sheet.rules import decide_row_outcome
from services.scoring.sheet.tally import RowResultCounts

RowScore = tuple[str | None, int | None]
"""The outcome code and points of an evaluation sheet row. Both are None if there is not enough data."""


@dataclass(frozen=True, slots=True)
class SimulatedRowScoreChange:
    """An evaluation sheet row whose outcome or points would change in a what-if simulation."""

    row: str
    before: RowScore
    after: RowScore


def replace_reported_fact(
    organisation: OrganisationWithReportedData, fact: ReportedFact
) -> OrganisationWithReportedData:
    """Return a copy of the organisation in which this fact replaces all reported values with the same fact key."""
    other_facts = tuple(existing for existing in organisation.facts if existing.key != fact.key)
    return organisation.model_copy(update={"facts": (*other_facts, fact)})


def find_sheet_rows_with_changed_score(
    edition: ScoringRulesEdition,
    part: str,
    period: int,
    tallies: Mapping[str, RowResultCounts],
    old: OrganisationWithReportedData,
    new: OrganisationWithReportedData,
) -> tuple[SimulatedRowScoreChange, ...]:
    """Return the evaluation sheet rows whose score changes if an organisation's data changes from `old` to `new`.

    The counts in `tallies` must include `old`. Raises SheetPartNotFound.
    """

    def iter_changes() -> Iterator[SimulatedRowScoreChange]:
        for row in edition.get_scored_rows(part):
            tally = tallies[row.number]
            moved = tally.replace_verdict(assess_organisation(row, old, period), assess_organisation(row, new, period))
            change = SimulatedRowScoreChange(row.number, _score_row(row, tally), _score_row(row, moved))
            if change.before != change.after:
                yield change

    return tuple(iter_changes())


def _score_row(row: ScoredRowDefinition, tally: RowResultCounts) -> RowScore:
    row_outcome = decide_row_outcome(row, tally)
    return (row_outcome.code, row.criterion.get_outcome(row_outcome.code).points) if row_outcome else (None, None)
