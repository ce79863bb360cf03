"""An organisation's result in one row of the evaluation sheet, and the counts of all organisations' results.

Results are stored per organisation, so a row's counts come from a GROUP BY over this year's and last year's result.
"""

from collections import Counter
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Literal, NamedTuple

CriterionResult = Literal["for", "against", "apart", "missing", "outside"]
"""An organisation's result for the criterion of one evaluation sheet row.

- "for": the organisation meets the criterion.
- "against": the organisation fails the criterion.
- "apart": the criterion does not apply, for example because there was no audit or nothing was due.
- "missing": the reported facts are not enough to decide.
- "outside": the organisation does not count in this year, because it was closed or sold, or the state does not control it.
"""
OrganisationCountsByResult = Mapping[tuple[CriterionResult, CriterionResult | None], int]


class MissingOrConflictingReportedFact(NamedTuple):
    """A required fact that cannot be used for scoring, because it was not reported or its reports conflict.

    `before` is True for last year's fact, which is required only when two years are compared.
    """

    fact: str
    why: Literal["not-reported", "contradictory"]
    before: bool = False


class OrganisationVerdict(NamedTuple):
    """Whether an organisation meets the criterion of one evaluation sheet row, or why that cannot be decided.

    - `standing`: this year's result.
    - `before`: last year's result, if the row compares the two years.
    - `lacks`: the missing or contradictory facts of both years.
    - `assumed`: the keys of the facts whose values were assumed instead of reported.
    """

    standing: CriterionResult
    before: CriterionResult | None = None
    lacks: tuple[MissingOrConflictingReportedFact, ...] = ()
    assumed: tuple[str, ...] = ()


class CriterionResultCount(NamedTuple):
    """One row of a GROUP BY query: how many organisations have this pair of results for this year and last year.

    It also counts how many of these results rely on a fact that was assumed instead of reported.
    """

    standing: CriterionResult
    before: CriterionResult | None
    organisations: int
    assumed: int = 0


@dataclass(frozen=True, slots=True)
class RowResultCounts:
    """How many organisations meet the criterion of one evaluation sheet row, miss it, or have another result."""

    counts: OrganisationCountsByResult
    assumed: int = 0

    @classmethod
    def from_counts(cls, lines: Iterable[CriterionResultCount]) -> RowResultCounts:
        counts: Counter[tuple[CriterionResult, CriterionResult | None]] = Counter()
        assumed = 0
        for line in lines:
            counts[line.standing, line.before] += line.organisations
            assumed += line.assumed
        return cls(counts, assumed)

    def replace_verdict(self, old: OrganisationVerdict, new: OrganisationVerdict) -> RowResultCounts:
        """Return the updated counts after one organisation's result changes from `old` to `new`."""
        counts = Counter(self.counts)
        counts[old.standing, old.before] -= 1
        counts[new.standing, new.before] += 1
        return RowResultCounts(+counts, self.assumed + bool(new.assumed) - bool(old.assumed))

    @property
    def organisations(self) -> int:
        """The number of organisations that are included in this year's scores."""
        return sum(self.counts.values()) - self.count_results_this_year("outside")

    def count_results_this_year(self, standing: CriterionResult) -> int:
        return sum(n for (now, _), n in self.counts.items() if now == standing)

    def count_results_last_year(self, standing: CriterionResult) -> int:
        return sum(n for (_, before), n in self.counts.items() if before == standing)

    def count_organisations_with_missing_data(self, last_year_too: bool) -> int:
        """Return how many organisations have not reported the fact that this evaluation sheet row needs for this year.

        With `last_year_too`, also count those that lack last year's.
        """
        return sum(
            n for (now, before), n in self.counts.items() if now == "missing" or (last_year_too and before == "missing")
        )


@dataclass(frozen=True, slots=True)
class SheetRowOutcome:
    """The outcome of an evaluation sheet row, and which organisations caused it, such as those that miss its criterion.

    - `code`: the outcome, such as "not-all".
    - `now`: an organisation caused the outcome if its result this year is in this set.
    - `before`: the same for last year's result.
    """

    code: str
    now: frozenset[CriterionResult]
    before: frozenset[CriterionResult] = frozenset()

    def is_caused_by_organisation_results(self, standing: CriterionResult, before: CriterionResult | None) -> bool:
        """Return True if an organisation with these results (this year's and last year's) contributed to the row's
        outcome.
        """
        return standing in self.now or before in self.before

    def count_organisations_causing_outcome(self, tally: RowResultCounts) -> int:
        """Return how many of the counted organisations contributed to this outcome of an evaluation sheet row."""
        return sum(
            n for (now, before), n in tally.counts.items() if self.is_caused_by_organisation_results(now, before)
        )
